/**
 * Checks the linearizability of a queue with unique values. The check is about as fast as a sort,
 * whereas the general search would try every order of concurrent enqueues. According to Henzinger,
 * Sezgin & Vafeiadis (CONCUR 2013), the history is linearizable unless:
 * - an item was dequeued twice or never enqueued,
 * - two items were certainly dequeued in the opposite order of their enqueues, or
 * - a dequeue found the queue empty while it certainly held an item.
 *
 * A dequeue with an unknown outcome may have removed any item that no other dequeue returned. Each
 * such item has a deadline, which is the time by which FIFO order requires it to be gone. The check
 * assigns these dequeues to the items with the earliest deadlines first.
 */
import type { RecordedOperation } from '../../history/recorded.ts';
import { SearchFreeCheck } from './incremental-search.ts';
import type { IncrementalSearch } from './incremental-search.ts';

/** The event indices between which an operation took effect. */
interface OperationSpan {
  readonly call: number;
  readonly end: number;
}

interface QueueElement {
  readonly enqueue: OperationSpan;
  /** The dequeue that returned this element; null if none is known. */
  dequeue: OperationSpan | null;
}

interface QueueHistory {
  readonly elements: readonly QueueElement[];
  /** The dequeues that found the queue empty. */
  readonly emptyDequeues: readonly OperationSpan[];
  /** The invocation indices, in ascending order, of the dequeues whose outcome is unknown. */
  readonly pendingDequeues: readonly number[];
}

/**
 * Returns a fast linearizability check for a queue of unique values. Returns null if a value
 * repeats, in which case the general search is needed.
 */
export function createUniqueQueueCheck(
  init: unknown,
  known: readonly RecordedOperation[],
): IncrementalSearch | null {
  const elements = new Map<string, QueueElement>();
  const putIn = (value: unknown, enqueue: OperationSpan): boolean => {
    const name = JSON.stringify(value);
    const isNew = !elements.has(name);
    elements.set(name, { enqueue, dequeue: null });
    return isNew;
  };
  const first = init as readonly unknown[];
  const before = (at: number): OperationSpan => ({
    call: at - first.length,
    end: at - first.length,
  });
  const happened = known.filter(({ type }) => type !== 'fail');
  const once =
    first.every((value, at) => putIn(value, before(at))) &&
    happened.every((operation) => operation.f !== 'enqueue' || putIn(operation.asked, operation));
  if (!once || elements.has('null')) return null;
  return new SearchFreeCheck(known.length, () => {
    const queue = queueOf(elements, happened);
    return queue !== null && hasOrder(queue);
  });
}

/** Matches dequeues to elements. Returns null if a dequeue returned an element that was not available. */
function queueOf(
  elements: ReadonlyMap<string, QueueElement>,
  happened: readonly RecordedOperation[],
): QueueHistory | null {
  for (const element of elements.values()) element.dequeue = null;
  const dequeues = happened.filter(({ f }) => f === 'dequeue');
  const succeeded = dequeues.filter(({ type }) => type === 'ok');
  for (const taken of succeeded) {
    if (taken.answered === null) continue;
    const element = elements.get(JSON.stringify(taken.answered));
    if (!element || element.dequeue || element.enqueue.call > taken.end) return null;
    element.dequeue = taken;
  }
  return {
    elements: [...elements.values()],
    emptyDequeues: succeeded.filter(({ answered }) => answered === null),
    pendingDequeues: dequeues.filter(({ type }) => type === 'info').map(({ call }) => call),
  };
}

function hasOrder({ elements, emptyDequeues, pendingDequeues }: QueueHistory): boolean {
  const due = deadlines(elements);
  if (elements.some(({ dequeue }, at) => dequeue && due[at]! < dequeue.call)) return false;
  const left = elements.flatMap(({ enqueue, dequeue }, at) =>
    dequeue ? [] : [{ since: enqueue.end, due: due[at]! }],
  );
  /**
   * A leftover is an element that no dequeue is known to have returned. It must have left the queue
   * by its FIFO deadline (`due`). If it was enqueued before `emptyAt`, a time at which the queue is
   * assumed empty, it must also have left by then. Returns true if the dequeues with an unknown
   * outcome could have removed every leftover in time.
   */
  const canRemoveLeftovers = (emptyAt: number): boolean => {
    const gone = left
      .map(({ since, due: by }) => (since < emptyAt ? Math.min(by, emptyAt) : by))
      .filter((by) => by < Infinity);
    return gone.sort((a, b) => a - b).every((by, at) => (pendingDequeues[at] ?? Infinity) < by);
  };
  if (!canRemoveLeftovers(-Infinity)) return false;
  const full = fullTimes(elements);
  return emptyDequeues.every(({ call, end }) =>
    // If a dequeue found the queue empty, the queue must have been empty at some time during that
    // call. Look for such a time, starting at the call's invocation. A dequeue with an unknown
    // outcome may have removed the last element, so also start at each of the `pendingDequeues`
    // that began during the call.
    [call, ...pendingDequeues.filter((other) => other > call && other < end)].some((at) => {
      const over = full.find((time) => time.call <= at && at < time.end)?.end ?? at;
      return over < end && canRemoveLeftovers(over + 0.5);
    }),
  );
}

/**
 * Returns each element's deadline, the time by which FIFO order requires it to be gone. An element
 * must be gone once any element that was enqueued after it has been dequeued.
 */
function deadlines(elements: readonly QueueElement[]): readonly number[] {
  const due = elements.map(() => Infinity);
  const late = [...elements.keys()].sort(
    (a, b) => elements[b]!.enqueue.end - elements[a]!.enqueue.end,
  );
  const later = elements.toSorted((a, b) => b.enqueue.call - a.enqueue.call);
  let next = 0;
  let first = Infinity;
  for (const at of late) {
    for (; next < later.length && later[next]!.enqueue.call > elements[at]!.enqueue.end; next++) {
      first = Math.min(first, later[next]!.dequeue?.end ?? Infinity);
    }
    due[at] = first;
  }
  return due;
}

/** Returns the intervals in which the queue certainly held an element that was later dequeued. */
function fullTimes(elements: readonly QueueElement[]): readonly OperationSpan[] {
  const full: { call: number; end: number }[] = [];
  const times = elements.flatMap(({ enqueue, dequeue }) => {
    if (!dequeue) return [];
    // The element is certainly in the queue from the end of its enqueue to the start of its dequeue. The interval is
    // empty if the two calls overlap.
    const time = {
      call: Math.min(enqueue.end, dequeue.end),
      end: Math.max(enqueue.call, dequeue.call),
    };
    return time.call < time.end ? [time] : [];
  });
  for (const time of times.sort((a, b) => a.call - b.call)) {
    const last = full.at(-1);
    if (last && time.call <= last.end) last.end = Math.max(last.end, time.end);
    else full.push(time);
  }
  return full;
}
