/**
 * Checks eventual and strong eventual consistency. The check uses the state of the replicas if it
 * is available, and otherwise the final reads of each key. If the final reads differ, the verdict
 * is `unknown` rather than `violated`, because the replicas may still converge later.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { OperationId } from '../../model.ts';
import type { Verdict } from '../verdict.ts';

export interface ReplicaConvergence {
  /**
   * True if the replicas ought to have converged by now: the run is over, they have had time to
   * catch up, and no fault is active. The faults are cut fibres (connections between sites),
   * delayed messages, and nodes that are paused or down.
   */
  readonly due: boolean;
  /** True if, for every key, every live replica holds the newest version or a descendant of it. */
  readonly converged: boolean;
  /**
   * The lost writes: they were acknowledged and never overwritten, yet no replica has them. They
   * violate strong eventual consistency.
   */
  readonly forgotten: readonly OperationId[];
}

export interface ConvergenceResult {
  readonly verdict: Verdict;
  /**
   * The number of operations that were checked. These are the acknowledged writes or, for
   * `judgeConvergenceFromReads`, the final reads.
   */
  readonly checkedCount: number;
  /** Indices of the operations that prove a violation: the lost writes, or two final reads that disagree. */
  readonly operations: readonly number[];
}

/** Checks eventual and strong eventual consistency from the observed state of the replicas. */
export function judgeConvergenceFromReplicas(
  records: readonly OperationRecord[],
  { due, converged, forgotten }: ReplicaConvergence,
): Readonly<Record<'eventual' | 'strong-eventual', ConvergenceResult>> {
  const checkedCount = records.filter(
    ({ op, outcome }) => op.f !== 'read' && outcome === 'ok',
  ).length;
  const eventual: ConvergenceResult = {
    verdict: converged ? 'ok' : due ? 'violated' : 'unknown',
    checkedCount,
    operations: [],
  };
  const lost = new Set(forgotten);
  const operations = records.flatMap(({ id }, at) => (lost.has(id) ? [at] : []));
  return {
    eventual,
    'strong-eventual':
      operations.length > 0 ? { verdict: 'violated', checkedCount, operations } : eventual,
  };
}

/**
 * Checks convergence from reads alone. Once all writes to a key have ended, the sessions must agree
 * on the key's value in their last reads. Reports the first two reads that differ.
 */
export function judgeConvergenceFromReads(records: readonly OperationRecord[]): ConvergenceResult {
  const written = new Map<string, number>();
  for (const { service, op, outcome, finishedIndex } of records) {
    if (op.f === 'read' || outcome === 'failed') continue;
    const key = `${service}/${op.key}`;
    // A write of unknown outcome may take effect at any later time, so treat it as never ending.
    const end = outcome === 'ok' || outcome === 'declined' ? finishedIndex : Infinity;
    written.set(key, Math.max(written.get(key) ?? -Infinity, end));
  }
  const last = new Map<string, Map<number, number>>();
  records.forEach(({ service, client, op, outcome, seen, invokedIndex }, at) => {
    const key = `${service}/${op.key}`;
    // Compare only reads that began after the key's last write completed.
    if (!seen || outcome === 'failed' || invokedIndex < (written.get(key) ?? -Infinity)) return;
    const sessions = last.get(key) ?? new Map<number, number>();
    last.set(key, sessions.set(client, at));
  });
  let checkedCount = 0;
  for (const sessions of last.values()) {
    const [first, ...others] = sessions.values();
    if (others.length === 0) continue;
    checkedCount += others.length + 1;
    const other = others.find((at) => records[at]!.seen!.id !== records[first!]!.seen!.id);
    if (other !== undefined) {
      const operations = [first!, other].toSorted((a, b) => a - b);
      return { verdict: 'unknown', checkedCount, operations };
    }
  }
  return { verdict: checkedCount > 0 ? 'ok' : 'unknown', checkedCount, operations: [] };
}
