/** What an offline check says of a recorded history: kind and parameters, never a sentence. */
import type { RecordedModel } from '../history/recorded.ts';
import type { EdgeWhy, Verdict } from './verdict.ts';

/** `from` must come before `to`; both are positions among the history's operations. */
export interface JudgedEdge {
  readonly from: number;
  readonly to: number;
  readonly why: EdgeWhy;
  /** `overwrite`, either: who had to see `from` and still read what `to` had written, */
  readonly reader?: number;
  /** or: who had written what `from` still saw and `to` replaced. */
  readonly replaced?: number;
}

/**
 * A smallest set of operations that no order explains: take one away, with whoever could have seen only
 * it, and some order does.
 */
export interface Witness {
  readonly operations: readonly number[];
  /** The order they force upon each other, where it can be said in edges; a cycle. */
  readonly edges: readonly JudgedEdge[];
  /** The operation that is at odds with the rest, and what it might have returned instead. */
  readonly blame: number;
  readonly fine: readonly unknown[];
}

export interface Judgement {
  readonly model: RecordedModel;
  /** Unknown: the budget ended first. It is never a yes. */
  readonly verdict: Verdict;
  /** Operations of the history. */
  readonly operations: number;
  /**
   * Position of the completion that made the history inexplicable. Null where
   * nothing is violated, or the budget ended before it was found.
   */
  readonly firstBad: number | null;
  /** Null also where the smallest proof is of hundreds of operations, or was not asked for. */
  readonly witness: Witness | null;
  /** Work done, in steps of the search; what the budget is counted in. */
  readonly steps: number;
}
