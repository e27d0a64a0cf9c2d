import type { RecordedModel } from '../history/recorded.ts';
import type { EdgeWhy, Verdict } from './verdict.ts';

/** `from` must precede `to`. Both are indices into the history's operations. */
export interface JudgedEdge {
  readonly from: number;
  readonly to: number;
  readonly why: EdgeWhy;
  /**
   * For an edge between two writes: the read that proves their order. It ran after `from` but returned the value that
   * `to` wrote.
   */
  readonly reader?: number;
  /** On an anti-dependency edge: the operation that wrote the value that `from` read and `to` overwrote. */
  readonly replaced?: number;
}

/**
 * A minimal counterexample to linearizability. Removing any one operation, together with the reads that depend on it,
 * leaves a linearizable history.
 */
export interface Witness {
  readonly operations: readonly number[];
  /** The ordering constraints that form a cycle among the operations. Empty if no cycle was found. */
  readonly edges: readonly JudgedEdge[];
  /** The operation whose result breaks linearizability. `fine` lists results that would have been valid. */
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
