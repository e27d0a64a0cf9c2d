import { EMPTY_VERSION_VECTOR, advanceVector } from '../../causality/version-vector.ts';
import type { HeldVersion, Micros, ReplicaId } from '../../model.ts';
import { hashVersionVector } from './crdt-versions.ts';
import { ringForConfig } from './placement.ts';
import { preferenceListOf } from './ring.ts';
import type { DynamoConfig, DynamoJournalRecord, DynamoVersion } from './types.ts';

/**
 * Converts a version held by Raft into a Dynamo version, when a service switches protocol. A Dynamo
 * version needs a version vector, which normally has one entry per replica. The Raft log is treated
 * as one more writer, and gets an extra entry after those of the replicas.
 */
function versionOf(
  held: HeldVersion,
  { members, kindOf }: DynamoConfig,
  self: ReplicaId,
  at: Micros,
): DynamoVersion {
  const { key, value, stamp } = held;
  if (kindOf(key).join) {
    // Record the CRDT's value as a new change by this replica, so that it spreads to the other replicas after the mode
    // switch.
    const before = held.merged ?? EMPTY_VERSION_VECTOR;
    const time = Math.max(at, (before[self] ?? 0) + 1);
    const merged = advanceVector(before, self, time);
    const content = { ...value, mark: hashVersionVector(merged) };
    return { key, value: content, stamp: [time, self], vector: merged, seen: null, merged };
  }
  const vector = advanceVector(EMPTY_VERSION_VECTOR, members.length, stamp[1]);
  return { vector, seen: null, ...held, key, value, stamp };
}

/**
 * Builds a replica's initial journal after its service switches to Dynamo. The replica stores the
 * keys that it owns, and keeps the other keys as hints for their owners.
 *
 * Some CRDTs rewrite their value when the protocol changes (see their `move` function). If hinted
 * handoff is on, a rewritten value is also stored as a hint, so that it reaches the peers sooner.
 */
export function journalAfterSwitchToDynamo(
  self: ReplicaId,
  config: DynamoConfig,
  versions: readonly HeldVersion[],
  storedAt: Micros,
): DynamoJournalRecord[] {
  const ring = ringForConfig(config);
  return versions.flatMap((held): DynamoJournalRecord[] => {
    const version = versionOf(held, config, self, storedAt);
    const { owners } = preferenceListOf(ring, held.key);
    const own = owners.includes(self);
    const isNews = config.hintedHandoff && config.kindOf(held.key).move !== undefined;
    const others = own && !isNews ? [] : owners.filter((owner) => owner !== self);
    return [
      ...(own ? [{ kind: 'applied', version } as const] : []),
      ...others.map((owner): DynamoJournalRecord => ({
        kind: 'hint-stored',
        hint: { owner, version, storedAt },
      })),
    ];
  });
}
