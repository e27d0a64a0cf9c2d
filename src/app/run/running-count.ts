/**
 * Counts a growing history incrementally, visiting only new and unfinished operations. A full recount would scan up to
 * 300,000 operations five times a second, for only about 100 new ones.
 */
import type { OperationRecord } from '../../engine/internal.ts';

type Operations = readonly OperationRecord[];

export interface HistoryCounter {
  /** Called once per operation, in history order. The operation may still be open. */
  onInvoked?(operation: OperationRecord, position: number): void;
  /** Called once per operation, when it has an outcome. */
  onCompleted?(operation: OperationRecord): void;
}

class CounterCursor<C extends HistoryCounter> {
  readonly counter: C;
  private length = 0;
  private readonly pendingByIndex = new Map<number, OperationRecord>();
  private latest: { readonly operation: OperationRecord; readonly position: number } | null = null;

  constructor(counter: C) {
    this.counter = counter;
  }

  /** True if `operations` continues the history counted so far, so that counting need not start again. */
  isContinuedBy(operations: Operations): boolean {
    const { latest, pendingByIndex } = this;
    if (latest && operations[latest.position] !== latest.operation) return false;
    return [...pendingByIndex].every(([position, { id, invokedAt, byHand }]) => {
      const now = operations[position];
      return now?.id === id && now.invokedAt === invokedAt && now.byHand === byHand;
    });
  }

  feed(operations: Operations): void {
    for (const position of this.pendingByIndex.keys()) {
      const operation = operations[position]!;
      if (operation.outcome !== null && this.pendingByIndex.delete(position))
        this.close(operation, position);
    }
    for (; this.length < operations.length; this.length++) {
      const operation = operations[this.length]!;
      this.counter.onInvoked?.(operation, this.length);
      if (operation.outcome === null) this.pendingByIndex.set(this.length, operation);
      else this.close(operation, this.length);
    }
  }

  private close(operation: OperationRecord, position: number): void {
    if (operation.finishedIndex > (this.latest?.operation.finishedIndex ?? -1))
      this.latest = { operation, position };
    this.counter.onCompleted?.(operation);
  }
}

/**
 * Keeps a `HistoryCounter` for each run, and feeds it only the operations that it has not counted
 * yet.
 */
export class IncrementalCounterCache<C extends HistoryCounter> {
  /** One counter per run. A run is identified by its first operation object, which no other run shares. */
  private readonly cursorsByRun = new WeakMap<OperationRecord, CounterCursor<C>>();

  /**
   * Updates and returns the cached counter for `operations`. Starts a new counter if the history was replaced or
   * rewound.
   */
  counterFor(operations: Operations, create: () => C): C {
    const [first] = operations;
    if (!first) return create();
    let cursor = this.cursorsByRun.get(first);
    if (!cursor?.isContinuedBy(operations))
      this.cursorsByRun.set(first, (cursor = new CounterCursor(create())));
    cursor.feed(operations);
    return cursor.counter;
  }
}
