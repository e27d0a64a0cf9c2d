/** Checks bounded staleness, which limits how far a read may lag behind the latest write. */

import type { HistoryEvent, OperationRecord } from '../../history/history.ts';
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { Micros, OperationId } from '../../model.ts';
import { StalenessMeter } from '../staleness.ts';
import type { Staleness } from '../staleness.ts';
import type { ModelProof } from './proof.ts';

/**
 * The staleness limits for a read. The read may miss at most `k` writes. It must also begin at most
 * `t` after the first missed write was acknowledged.
 */
export interface StalenessBounds {
  readonly k: number;
  readonly t: Micros;
}

export interface StalenessReport {
  readonly readCount: number;
  readonly worstStaleness: Staleness;
  /** The first read that exceeded the bounds, or null if none did. */
  readonly first: OperationId | null;
}

type Lookup = (id: OperationId) => OperationRecord | undefined;

export function checkBoundedStaleness(
  events: readonly HistoryEvent[],
  lookup: Lookup,
  bounds: StalenessBounds,
): StalenessReport {
  const meter = new StalenessMeter();
  let readCount = 0;
  let worstStaleness: Staleness = { k: 0, t: 0 };
  let first: OperationId | null = null;
  for (const event of events) {
    const stale = meter.push(event, lookup(event.operation)!, lookup);
    if (!stale) continue;
    readCount++;
    worstStaleness = {
      k: Math.max(worstStaleness.k, stale.k),
      t: Math.max(worstStaleness.t, stale.t),
    };
    if (stale.k > bounds.k || stale.t > bounds.t) first ??= event.operation;
  }
  return { readCount, worstStaleness, first };
}

/**
 * Builds the proof that a read was stale. The proof consists of the read, the write whose value it
 * returned, and the earliest write that it missed.
 */
export function proofOfStaleRead(records: readonly OperationRecord[], read: number): ModelProof {
  const { seen, op, service, invokedIndex } = records[read]!;
  const writer = records.findIndex(({ id }) => id === seen!.id);
  const since =
    seen!.id === INITIAL_VERSION_ID ? -Infinity : (records[writer]?.finishedIndex ?? Infinity);
  const missed = records
    .map((record, position) => ({ record, position }))
    .filter(({ record }) => record.op.f !== 'read' && record.outcome === 'ok')
    .filter(({ record }) => record.service === service && record.op.key === op.key)
    .filter(({ record }) => record.invokedIndex > since && record.finishedIndex < invokedIndex)
    .reduce((a, b) => (b.record.finishedIndex < a.record.finishedIndex ? b : a)).position;
  return {
    kind: 'cycle',
    operations: [...new Set([writer, missed, read])].filter((at) => at >= 0),
    blame: read,
    cycle: [
      { from: missed, to: read, why: 'real-time' },
      { from: read, to: missed, why: 'overwrite', replaced: writer },
    ],
    support:
      writer < 0
        ? []
        : [
            { from: writer, to: missed, why: 'real-time' },
            { from: writer, to: read, why: 'reads-from' },
          ],
  };
}

/**
 * Counts the pairs of operations that overlap in time, use the same key, and include at least one
 * write.
 */
export function countConcurrentPairs(records: readonly OperationRecord[]): number {
  const open = new Map<string, { readonly end: number; readonly writes: boolean }[]>();
  let pairs = 0;
  for (const { service, op, invokedIndex, finishedIndex } of records) {
    const key = `${service}/${op.key}`;
    const others = (open.get(key) ?? []).filter(({ end }) => end > invokedIndex);
    const writes = op.f !== 'read';
    pairs += others.filter((other) => writes || other.writes).length;
    others.push({ end: finishedIndex < 0 ? Infinity : finishedIndex, writes });
    open.set(key, others);
  }
  return pairs;
}
