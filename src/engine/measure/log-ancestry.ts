/**
 * Works out the ancestry of a Raft service's versions at a mode switch. A write descends from the version that it read
 * and from all writes acknowledged before it began, on its own branch if the log has forked.
 */
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { Key, VersionId } from '../model.ts';
import type { Ancestry } from './ancestry.ts';
import { byStamp } from './stamps.ts';
import type { Stamps } from './stamps.ts';

/** The position of each operation in each replica's log. Empty unless the log has forked. */
export type ForkedLogs = readonly ReadonlyMap<VersionId, number>[];

/**
 * Tests whether another version comes earlier in the log that has `version`; any may, if none of `logs` has it.
 * Timestamps cannot tell, since a compacted entry takes a later term, which may be the winning branch's.
 */
function mayPrecede(version: VersionId, logs: ForkedLogs): (other: VersionId) => boolean {
  const log = logs.find((one) => one.has(version));
  return (other) => !log || (log.get(other) ?? Infinity) < log.get(version)!;
}

export function learnLog(
  ancestry: Ancestry,
  history: History,
  isOfLog: (write: OperationRecord) => boolean,
  logs: ForkedLogs,
): void {
  const confirmed = new Map<Key, OperationRecord[]>();
  const learn = (write: OperationRecord): void => {
    const { id, op, outcome } = write;
    if (op.f === 'read' || (outcome !== 'ok' && outcome !== 'unknown')) return;
    if (ancestry.hasAppeared(id)) return;
    const seen = write.seen && history.operation(write.seen.id);
    if (seen) {
      // First process the write that this one read (`seen`). If the two overlapped, it may come later in the history.
      learn(seen);
      ancestry.addParent(id, seen.id);
    }
    const others = confirmed.get(op.key) ?? [];
    const isEarlier = mayPrecede(id, logs);
    const before = others.findLast(
      (one) => one.finishedIndex < write.invokedIndex && isEarlier(one.id),
    );
    if (before) ancestry.addParent(id, before.id);
    ancestry.recordAppearance(id);
    if (outcome !== 'ok') return;
    others.push(write);
    confirmed.set(op.key, others);
  };
  for (let i = 0; i < history.length; i++) {
    const write = history.at(i)!;
    if (isOfLog(write)) learn(write);
  }
}

/**
 * Adds the versions that Raft replicas hold to `ancestry`. Each version of a key descends from the one with the next
 * lower timestamp on its branch.
 */
export function learnHeld(
  ancestry: Ancestry,
  stamps: Stamps,
  replicas: readonly ReplicaView[],
  logs: ForkedLogs,
): void {
  const held = replicas.flatMap(({ state, protocol }) => (state ? protocol.versions(state) : []));
  const earlier = new Map<Key, VersionId[]>();
  for (const { key, value, stamp } of held.toSorted((a, b) => byStamp(a.stamp, b.stamp))) {
    const others = earlier.get(key) ?? [];
    const before = others.findLast(mayPrecede(value.id, logs));
    if (before !== undefined) ancestry.addParent(value.id, before);
    ancestry.recordAppearance(value.id);
    stamps.set(value.id, stamp);
    earlier.set(key, [...others, value.id]);
  }
}

/** The last acknowledged write of each key on a crashed Raft replica's disk. */
export function versionsOnDisk(replica: ReplicaView, history: History): Map<Key, VersionId> {
  const versions = new Map<Key, VersionId>();
  // A retried operation takes effect only where it first occurs.
  for (const id of new Set(replica.protocol.branches?.operations(replica, 0))) {
    const write = history.operation(id);
    if (write?.outcome === 'ok' && write.op.f !== 'read') versions.set(write.op.key, id);
  }
  return versions;
}
