/**
 * A search for a linearization that can be paused and resumed, so that it can run a limited number
 * of steps at a time.
 */
export interface IncrementalSearch {
  readonly steps: number;
  /**
   * `furthestEventIndex` and `failureUpperBound` locate a failure. After a failed search, the event
   * that breaks linearizability is probably between these two indices.
   */
  readonly furthestEventIndex: number;
  readonly failureUpperBound: number;
  /** Runs about `steps` more steps. Returns whether the history is linearizable, or null if unfinished. */
  run(steps: number): boolean | null;
}

/**
 * A check that needs no search still uses up some of the search budget. This many operations count
 * as one step.
 */
const OPERATIONS_PER_STEP = 100;

/** Wraps a fast check that needs no search as an `IncrementalSearch` that finishes in one call. */
export class SearchFreeCheck implements IncrementalSearch {
  steps = 0;
  readonly furthestEventIndex = 0;
  readonly failureUpperBound = Infinity;
  private readonly operations: number;
  private readonly hasOrder: () => boolean;

  constructor(operations: number, hasOrder: () => boolean) {
    this.operations = operations;
    this.hasOrder = hasOrder;
  }

  run(): boolean {
    this.steps = Math.ceil(this.operations / OPERATIONS_PER_STEP);
    return this.hasOrder();
  }
}
