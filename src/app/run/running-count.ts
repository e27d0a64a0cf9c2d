/**
 * Counts a growing history incrementally, visiting only new and unfinished operations. A full recount would scan up to
 * 300,000 operations five times a second, for only about 100 new ones.
 */
import type { OperationRecord } from '../../engine/index.ts';

type Operations = readonly OperationRecord[];

export interface HistoryCounter {
  /** Called once per operation, in history order. The operation may still be open. */
  began?(one: OperationRecord, position: number): void;
  /** Called once per operation, when it has an outcome. */
  closed?(one: OperationRecord, position: number): void;
}

class CounterCursor<C extends HistoryCounter> {
  readonly counter: C;
  private length = 0;
  /** Open operations, by history index. */
  private readonly open = new Map<number, OperationRecord>();
  private latest: { readonly one: OperationRecord; readonly position: number } | null = null;

  constructor(counter: C) {
    this.counter = counter;
  }

  /** True if `operations` continues the history counted so far, so that counting need not start again. */
  isContinuedBy(operations: Operations): boolean {
    const { latest, open } = this;
    if (latest && operations[latest.position] !== latest.one) return false;
    return [...open].every(([position, { id, invokedAt, byHand }]) => {
      const now = operations[position];
      return now?.id === id && now.invokedAt === invokedAt && now.byHand === byHand;
    });
  }

  feed(operations: Operations): void {
    for (const position of this.open.keys()) {
      const one = operations[position]!;
      if (one.outcome !== null && this.open.delete(position)) this.close(one, position);
    }
    for (; this.length < operations.length; this.length++) {
      const one = operations[this.length]!;
      this.counter.began?.(one, this.length);
      if (one.outcome === null) this.open.set(this.length, one);
      else this.close(one, this.length);
    }
  }

  private close(one: OperationRecord, position: number): void {
    if (one.finishedIndex > (this.latest?.one.finishedIndex ?? -1)) this.latest = { one, position };
    this.counter.closed?.(one, position);
  }
}

export class RunningCount<C extends HistoryCounter> {
  /** One counter per run. A run is identified by its first operation object, which no other run shares. */
  private readonly known = new WeakMap<OperationRecord, CounterCursor<C>>();

  /**
   * Updates and returns the cached counter for `operations`. Starts a new counter if the history was replaced or
   * rewound, or if `fits` rejects the cached one.
   */
  of(operations: Operations, create: () => C, fits: (counter: C) => boolean = () => true): C {
    const [first] = operations;
    if (!first) return create();
    let cursor = this.known.get(first);
    if (!cursor?.isContinuedBy(operations) || !fits(cursor.counter))
      this.known.set(first, (cursor = new CounterCursor(create())));
    cursor.feed(operations);
    return cursor.counter;
  }
}
