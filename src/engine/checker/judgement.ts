import type { RecordedModel } from '../history/recorded.ts';
import type { EdgeWhy, Verdict } from './verdict.ts';

/** `from` must precede `to`. Both are indices into the history's operations. */
export interface JudgedEdge {
  readonly from: number;
  readonly to: number;
  readonly why: EdgeWhy;
  /** For an edge between writes: the read that forces their order, by running after `from` yet returning `to`'s value. */
  readonly reader?: number;
  /** On an edge from a read to the write that overwrote the value read: the operation that first wrote that value. */
  readonly replaced?: number;
}

/** A minimal non-linearizable set of operations: removing any one, with the reads that depend on it, fixes the rest. */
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
