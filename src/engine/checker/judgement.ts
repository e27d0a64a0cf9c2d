import type { RecordedModel } from '../history/recorded.ts';
import type { EdgeWhy, Verdict } from './verdict.ts';

/** `from` must precede `to`. Both are indices into the history's operations. */
export interface JudgedEdge {
  readonly from: number;
  readonly to: number;
  readonly why: EdgeWhy;
  /**
   * For an edge that orders two writes: the operation that proves the order, by running after `from` yet reading the
   * value of `to`.
   */
  readonly reader?: number;
  /**
   * For an edge from a read to a later write: the operation that wrote the value which `from` read and `to` overwrote.
   */
  readonly replaced?: number;
}

/**
 * A minimal non-linearizable set of operations: removing any one, along with the reads that depend on it, makes
 * the rest linearizable.
 */
export interface Witness {
  readonly operations: readonly number[];
  /** The ordering cycle among the operations; empty if the conflict cannot be expressed as edges. */
  readonly edges: readonly JudgedEdge[];
  /** The operation that conflicts with the rest, and the results that would have been valid for it. */
  readonly blame: number;
  readonly fine: readonly unknown[];
}

export interface Judgement {
  readonly model: RecordedModel;
  /** `unknown` means that the step budget ran out; it must not be treated as `ok`. */
  readonly verdict: Verdict;
  readonly operations: number;
  /**
   * Index of the first event that makes the history non-linearizable. Null if there is no violation or the budget
   * ran out before the event was found.
   */
  readonly firstBad: number | null;
  /** Null if there is no violation, no witness was requested, or it would take hundreds of operations. */
  readonly witness: Witness | null;
  /** Search steps used, the unit of the budget. */
  readonly steps: number;
}
