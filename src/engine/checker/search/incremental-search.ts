/**
 * A search for a linearization that can be paused and resumed, so that it can run a limited number
 * of steps at a time.
 */
export interface IncrementalSearch {
  readonly steps: number;
  /**
   * If the search finds no linearization, the first violating event probably lies between
   * `furthestEventIndex` and `failureUpperBound`.
   */
  readonly furthestEventIndex: number;
  readonly failureUpperBound: number;
  /** Runs about `steps` more steps. Returns whether the history is linearizable, or null if unfinished. */
  run(steps: number): boolean | null;
}

/**
 * A `SearchFreeCheck` does no searching, but its work is still charged to the search budget, at one
 * step for this many operations.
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
