/**
 * Counts that go on with a history. A slice comes five times a second and may hold 300,000 operations, of which
 * a hundred are new: only those are looked at, and those that were open.
 */
import type { OperationRecord } from '../../engine/index.ts';

type Operations = readonly OperationRecord[];

export interface Counter {
  /** Each operation once, in the order of the history; it may be open. */
  began?(one: OperationRecord, position: number): void;
  /** Each operation once it has an outcome. */
  closed?(one: OperationRecord, position: number): void;
}

/** A counter, and how far it has been told. */
class Told<C extends Counter> {
  readonly counter: C;
  private length = 0;
  /** By position. */
  private readonly open = new Map<number, OperationRecord>();
  /** The one that ended last. */
  private latest: { readonly one: OperationRecord; readonly position: number } | null = null;

  constructor(counter: C) {
    this.counter = counter;
  }

  /** A record travels to the page once: where the very same is still there, so is all that ended before it. */
  goesOnWith(operations: Operations): boolean {
    const { latest, open } = this;
    if (latest && operations[latest.position] !== latest.one) return false;
    return [...open].every(([position, { id, invokedAt, byHand }]) => {
      const now = operations[position];
      return now?.id === id && now.invokedAt === invokedAt && now.byHand === byHand;
    });
  }

  tell(operations: Operations): void {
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

/** One counter for each history on the page. */
export class RunningCount<C extends Counter> {
  /** By the first operation, which runs side by side do not share. */
  private readonly known = new WeakMap<OperationRecord, Told<C>>();

  /**
   * The counter that has been told these operations: read it at once, as the next call changes it. `create`
   * makes one when the history is another or has gone back, or when the one before no longer `fits`.
   */
  of(operations: Operations, create: () => C, fits: (counter: C) => boolean = () => true): C {
    const [first] = operations;
    if (!first) return create();
    let told = this.known.get(first);
    if (!told?.goesOnWith(operations) || !fits(told.counter))
      this.known.set(first, (told = new Told(create())));
    told.tell(operations);
    return told.counter;
  }
}
