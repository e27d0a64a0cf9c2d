/**
 * Result types for application invariants, such as "no balance is negative". A violation of an
 * invariant is called a breach. Invariants are checked from the history alone, whatever the
 * consistency model. Results refer to operations by history index and contain no display text.
 */
import { greatest } from 'd3-array';
import type { RecordedOperation } from '../../history/recorded.ts';
import type { Verdict } from '../verdict.ts';

/** One violation of an application invariant. */
export interface InvariantBreach<Kind extends string> {
  readonly kind: Kind;
  /** The history index of the operation whose result shows that the invariant is broken. */
  readonly at: number;
  /** The other operations involved; empty if they cannot be determined. */
  readonly blame: readonly number[];
  /** The affected account, wallet or element. */
  readonly of: string | null;
  readonly found: number | null;
  readonly expected: number | null;
}

export interface InvariantJudgement<Kind extends string> {
  /** The verdict is `unknown` if there has been nothing to check yet. */
  readonly verdict: Verdict;
  readonly checked: number;
  readonly breaches: number;
  readonly first: InvariantBreach<Kind> | null;
  /**
   * The breach with the largest difference between `found` and `expected`. If several tie, it is
   * the earliest of them.
   */
  readonly worst: InvariantBreach<Kind> | null;
}

/** Summarises `breaches`, which must be in order of occurrence. */
export function summariseBreaches<Kind extends string>(
  checked: number,
  breaches: readonly InvariantBreach<Kind>[],
): InvariantJudgement<Kind> {
  const discrepancy = ({ found, expected }: InvariantBreach<Kind>): number =>
    Math.abs((found ?? 0) - (expected ?? 0));
  return {
    verdict: breaches.length > 0 ? 'violated' : checked > 0 ? 'ok' : 'unknown',
    checked,
    breaches: breaches.length,
    first: breaches[0] ?? null,
    worst: greatest(breaches, (breach) => discrepancy(breach)) ?? null,
  };
}

/**
 * Returns the successful operations in order of completion, without the reads that returned null.
 */
export function successfulOperations(
  operations: readonly RecordedOperation[],
): readonly RecordedOperation[] {
  return operations
    .filter(({ f, type, answered }) => type === 'ok' && (f !== 'read' || answered !== null))
    .toSorted((a, b) => a.end - b.end);
}
