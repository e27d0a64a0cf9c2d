/** Works out the ancestry of a Raft service's versions across a switch to or from another protocol. */
import type { History } from '../history/recorder.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { Key, Micros, OperationId, VersionId } from '../model.ts';
import type { Ancestry } from './ancestry.ts';
import type { Stamps } from './stamps.ts';

/** The operations in each replica's log, in order. */
export type Logs = readonly (readonly OperationId[])[];

/** A retried operation takes effect only where it first occurs. */
const operationsOf = (replica: ReplicaView): OperationId[] => [
  ...new Set(replica.protocol.branches?.operations(replica, 0)),
];

/**
 * A retry can put one operation at different places in two logs, and then the first log counts. Crashed replicas come
 * last, since a disk still has the entries that a later leader overwrote.
 */
export const logsOf = (replicas: readonly ReplicaView[]): Logs =>
  [replicas.filter(({ up }) => up), replicas.filter(({ up }) => !up)].flatMap((group) =>
    group.map(operationsOf).toSorted((a, b) => b.length - a.length),
  );

/** Makes each write descend from the previous write of its key in the log. Returns the writes, parents first. */
export function learnLogs(ancestry: Ancestry, history: History, logs: Logs): Set<VersionId> {
  const writes = new Set<VersionId>();
  for (const log of logs) {
    const latest = new Map<Key, VersionId>();
    for (const id of log) {
      const { op, outcome, seen } = history.operation(id) ?? {};
      if (!op || op.f === 'read' || outcome === 'declined' || outcome === 'failed') continue;
      const before = latest.get(op.key);
      latest.set(op.key, id);
      if (writes.has(id)) continue;
      writes.add(id);
      const parent = seen?.id ?? before;
      if (parent === undefined) continue;
      if (op.f === 'write') ancestry.addParent(id, parent);
      else ancestry.setBase(id, parent);
    }
  }
  return writes;
}

/** Skips a paused replica: it has yet to convert its timestamps, so they are not comparable with the others'. */
export function learnStamps(stamps: Stamps, replicas: readonly ReplicaView[]): void {
  for (const { state, protocol, outdated } of replicas) {
    if (!state || outdated) continue;
    for (const { value, stamp } of protocol.versions(state)) stamps.set(value.id, stamp);
  }
}

/**
 * The version that a Raft replica's next one builds on. That is the one it held, unless that dates from before the
 * switch to Raft: then it is the winner of the merge.
 */
export function baseInLog(
  { protocol, state }: ReplicaView,
  key: Key,
  held: VersionId,
  switchedAt: Micros,
  history: History,
): VersionId {
  if ((history.operation(held)?.invokedAt ?? 0) >= switchedAt) return held;
  return protocol.inherited?.(state!, key) ?? held;
}

/** The last acknowledged write of each key on a crashed Raft replica's disk. */
export function versionsOnDisk(replica: ReplicaView, history: History): Map<Key, VersionId> {
  const versions = new Map<Key, VersionId>();
  for (const id of operationsOf(replica)) {
    const write = history.operation(id);
    if (write?.outcome === 'ok' && write.op.f !== 'read') versions.set(write.op.key, id);
  }
  return versions;
}
