import type { RecordedModel } from '../history/recorded.ts';
import type { EdgeReason, Verdict } from './verdict.ts';

/**
 * An ordering constraint: the operation `from` must precede the operation `to`. Both are indices
 * into the history's operations.
 */
export interface OrderingEdge {
  readonly from: number;
  readonly to: number;
  readonly why: EdgeReason;
  /**
   * Set on an edge between two writes. It is the read that proves their order: the read ran after
   * `from`, but returned the value that `to` wrote.
   */
  readonly reader?: number;
  /**
   * Set only if the edge is an anti-dependency, which means that `from` read a value and `to`
   * overwrote it. This field is the index of the operation that originally wrote the value.
   */
  readonly replaced?: number;
}

/**
 * A witness is a minimal set of operations that is not linearizable. Removing any one of them,
 * together with the reads that depend on it, leaves a linearizable history.
 */
export interface ViolationWitness {
  readonly operations: readonly number[];
  /** The ordering constraints that form a cycle among the operations. Empty if no cycle was found. */
  readonly edges: readonly OrderingEdge[];
  /** The index of the operation whose result breaks linearizability. */
  readonly blame: number;
  /** The results that would have been valid for the blamed operation. */
  readonly fine: readonly unknown[];
}

/** The result of checking an imported history. */
export interface Judgement {
  readonly model: RecordedModel;
  /**
   * The verdict. `unknown` means that the search ran out of budget, and must never be treated as
   * `ok`.
   */
  readonly verdict: Verdict;
  readonly operations: number;
  /**
   * The index of the first event that breaks linearizability. It is null if there is no such event,
   * or if the search gave up.
   */
  readonly firstBad: number | null;
  /**
   * A minimal counterexample. It is null if there is no violation, or if the counterexample was not
   * requested or is too large.
   */
  readonly witness: ViolationWitness | null;
  /** How much of the search budget was used. */
  readonly steps: number;
}
