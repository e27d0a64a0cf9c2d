/**
 * Stores a replica's hints, the writes that it keeps for unreachable replicas (hinted handoff,
 * Dynamo §4.6). A partition can create thousands of hints, so adding a hint avoids a linear scan.
 */
import { clientOf } from '../../model.ts';
import type { ClientId, ReplicaId, VersionId } from '../../model.ts';
import { isCrdtVersion } from './crdt-versions.ts';
import type { Hint, HintStore, DynamoVersion } from './types.ts';

export const emptyHintStore = (): HintStore => ({ list: [], highestHintedIds: [] });

export const cloneHints = ({ list, highestHintedIds }: HintStore): HintStore => ({
  list: list.slice(),
  highestHintedIds: highestHintedIds.map((byClient) => new Map(byClient)),
});

/**
 * Returns the id by which a replica acknowledges a hint. For a CRDT the id is a hash of the merged
 * state, so that a late acknowledgement of an older state cannot delete a newer hint.
 */
export const hintIdOf = ({ value }: DynamoVersion): number => value.mark ?? value.id;

/**
 * Finds the stored hint for `owner` that `version` would replace. Normally this is a hint for the
 * same write. A newer state of a CRDT includes the older states, so for a CRDT it is any hint for
 * the same key.
 */
export function findMatchingHint(
  hints: HintStore,
  owner: ReplicaId,
  version: DynamoVersion,
): Hint | undefined {
  const { key, value } = version;
  if (isCrdtVersion(version)) {
    return hints.list.find((hint) => hint.owner === owner && hint.version.key === key);
  }
  if (value.id > latestOf(hints, owner, clientOf(value.id))) return undefined;
  return hints.list.findLast((hint) => hint.owner === owner && hint.version.value.id === value.id);
}

/** Adds a hint, replacing any earlier hint for the same write or CRDT key. */
export function putHint(hints: HintStore, hint: Hint): void {
  const { owner, version } = hint;
  const old = findMatchingHint(hints, owner, version);
  if (old) dropHints(hints, owner, [hintIdOf(old.version)]);
  hints.list.push(hint);
  const { id } = version.value;
  const client = clientOf(id);
  if (id > latestOf(hints, owner, client))
    (hints.highestHintedIds[owner] ??= new Map()).set(client, id);
}

const latestOf = ({ highestHintedIds }: HintStore, owner: ReplicaId, client: ClientId): VersionId =>
  highestHintedIds[owner]?.get(client) ?? -Infinity;

/** Removes and returns the hints for `owner` whose ids (see `hintIdOf`) are in `names`. */
export function dropHints(
  hints: HintStore,
  owner: ReplicaId,
  names: readonly number[],
): readonly Hint[] {
  const named = new Set(names);
  const dropped: Hint[] = [];
  const remaining: Hint[] = [];
  for (const hint of hints.list) {
    const isNamed = hint.owner === owner && named.has(hintIdOf(hint.version));
    (isNamed ? dropped : remaining).push(hint);
  }
  hints.list = remaining;
  return dropped;
}
