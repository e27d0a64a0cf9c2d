import type { RecordedModel } from '../history/recorded.ts';
import type { EdgeWhy, Verdict } from './verdict.ts';

/** `from` must precede `to`. Both are indices into the history's operations. */
export interface JudgedEdge {
  readonly from: number;
  readonly to: number;
  readonly why: EdgeWhy;
  /**
   * Set on an edge between two writes. It is the read that forces their order: it ran after the write `from`, yet
   * returned the value of the write `to`.
   */
  readonly reader?: number;
  /**
   * Set on an edge from a read (`from`) to the write (`to`) that overwrote the value that it read. This is the
   * operation that originally wrote that value.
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
  /** `unknown` means that the search ran out of budget; never treat it as `ok`. */
  readonly verdict: Verdict;
  readonly operations: number;
  /** Index of the first event that breaks linearizability. Null if there is none or the search gave up. */
  readonly firstBad: number | null;
  /** A minimal counterexample. Null if there is no violation, or it was not requested or is too large. */
  readonly witness: Witness | null;
  /** How much of the search budget was used. */
  readonly steps: number;
}
