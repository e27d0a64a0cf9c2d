/**
 * Works out the ancestry of a Raft service's versions at a mode switch. A write descends from the version that it read
 * and from all writes acknowledged before it began.
 */
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { HeldVersion, Key, VersionId } from '../model.ts';
import type { Ancestry } from './ancestry.ts';
import { byStamp } from './stamps.ts';
import type { Stamps } from './stamps.ts';

export function learnLog(
  ancestry: Ancestry,
  history: History,
  isOfLog: (write: OperationRecord) => boolean,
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
    const before = others.findLast(({ finishedIndex }) => finishedIndex < write.invokedIndex);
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
 * Adds the versions that Raft replicas hold to `ancestry`. The replicas share one log, so each version of a key
 * descends from the one with the next lower timestamp.
 */
export function learnHeld(ancestry: Ancestry, stamps: Stamps, held: readonly HeldVersion[]): void {
  const latest = new Map<Key, VersionId>();
  for (const { key, value, stamp } of held.toSorted((a, b) => byStamp(a.stamp, b.stamp))) {
    const before = latest.get(key);
    if (before !== undefined) ancestry.addParent(value.id, before);
    ancestry.recordAppearance(value.id);
    stamps.set(value.id, stamp);
    latest.set(key, value.id);
  }
}
