import { NO_HISTORY, advanceVector } from '../../causality/version-vector.ts';
import type { HeldVersion, Micros, ReplicaId } from '../../model.ts';
import { mergeHashOf } from './crdt-versions.ts';
import { ringUnder } from './placement.ts';
import { walkOf } from './ring.ts';
import type { DynamoConfig, DynamoRecord, DynamoVersion } from './types.ts';

/**
 * Converts a version from the Raft log when a service switches to Dynamo. Log versions are totally ordered, so
 * they all share one extra version vector entry.
 */
function versionOf(
  held: HeldVersion,
  { members, kindOf }: DynamoConfig,
  self: ReplicaId,
  at: Micros,
): DynamoVersion {
  const { key, value, stamp } = held;
  if (kindOf(key).join) {
    // For a CRDT, treat the content as a local change: other replicas are not known to hold it.
    const before = held.merged ?? NO_HISTORY;
    const time = Math.max(at, (before[self] ?? 0) + 1);
    const merged = advanceVector(before, self, time);
    const content = { ...value, mark: mergeHashOf(merged) };
    return { key, value: content, stamp: [time, self], vector: merged, seen: null, merged };
  }
  const vector = advanceVector(NO_HISTORY, members.length, stamp[1]);
  return { vector, seen: null, ...held, key, value, stamp };
}

/**
 * Builds a replica's journal on a switch to Dynamo: records for the versions that it owns, and hints for the rest.
 * If a data type converts its content at the switch (`move`), all other owners get hints too, so that they need
 * not wait for anti-entropy.
 */
export function inherit(
  self: ReplicaId,
  config: DynamoConfig,
  versions: readonly HeldVersion[],
  storedAt: Micros,
): DynamoRecord[] {
  const ring = ringUnder(config);
  return versions.flatMap((held): DynamoRecord[] => {
    const version = versionOf(held, config, self, storedAt);
    const { owners } = walkOf(ring, held.key);
    const own = owners.includes(self);
    const isNews = config.hintedHandoff && config.kindOf(held.key).move !== undefined;
    const others = own && !isNews ? [] : owners.filter((owner) => owner !== self);
    return [
      ...(own ? [{ kind: 'applied', version } as const] : []),
      ...others.map((owner): DynamoRecord => ({
        kind: 'hint-stored',
        hint: { owner, version, storedAt },
      })),
    ];
  });
}
