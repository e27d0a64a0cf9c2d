/**
 * The hints that a replica keeps for others (§4.6), oldest first. A cut leaves thousands of them, so storing
 * one looks at none of the others unless it may be there already.
 */
import { clientOf } from '../../model.ts';
import type { ClientId, ReplicaId, VersionId } from '../../model.ts';
import { merges } from './joining.ts';
import type { Hint, Hints, Version } from './types.ts';

export const noHints = (): Hints => ({ list: [], latest: [] });

export const cloneHints = ({ list, latest }: Hints): Hints => ({
  list: list.slice(),
  latest: latest.map((byClient) => new Map(byClient)),
});

/** By what a hint is acknowledged: what has been joined to it since is still owed. */
export const nameOf = ({ value }: Version): number => value.mark ?? value.id;

/** The hint that this version would take the place of. What merges needs one for a key; else one for a write. */
export function hintLike(hints: Hints, owner: ReplicaId, version: Version): Hint | undefined {
  const { key, value } = version;
  if (merges(version)) {
    return hints.list.find((hint) => hint.owner === owner && hint.version.key === key);
  }
  if (value.id > latestOf(hints, owner, clientOf(value.id))) return undefined;
  return hints.list.findLast((hint) => hint.owner === owner && hint.version.value.id === value.id);
}

/** In place of the one it stands for, if any: an older stamp of it, or what it was joined with. */
export function putHint(hints: Hints, hint: Hint): void {
  const { owner, version } = hint;
  const old = hintLike(hints, owner, version);
  if (old) dropHints(hints, owner, [nameOf(old.version)]);
  hints.list.push(hint);
  const { id } = version.value;
  const client = clientOf(id);
  if (id > latestOf(hints, owner, client)) (hints.latest[owner] ??= new Map()).set(client, id);
}

const latestOf = ({ latest }: Hints, owner: ReplicaId, client: ClientId): VersionId =>
  latest[owner]?.get(client) ?? -Infinity;

/** Drops the hints of these names, and returns them. */
export function dropHints(
  hints: Hints,
  owner: ReplicaId,
  names: readonly number[],
): readonly Hint[] {
  const named = new Set(names);
  const dropped: Hint[] = [];
  const kept: Hint[] = [];
  for (const hint of hints.list) {
    const isNamed = hint.owner === owner && named.has(nameOf(hint.version));
    (isNamed ? dropped : kept).push(hint);
  }
  hints.list = kept;
  return dropped;
}
