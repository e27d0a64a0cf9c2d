/**
 * Checks linearizability of a queue with unique values in about sorting time; the general search would try every
 * order of concurrent enqueues. The history is linearizable unless (Henzinger, Sezgin & Vafeiadis, CONCUR 2013):
 * - an item was dequeued twice or never enqueued,
 * - two items were certainly dequeued in the opposite order of their enqueues, or
 * - a dequeue found the queue empty while it certainly held an item.
 * A dequeue of unknown outcome may have removed any unclaimed item, earliest deadline first.
 */
import type { RecordedOperation } from '../../history/recorded.ts';
import { DirectCheck } from './incremental-search.ts';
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
  /**
   * `emptyDequeues` lists the dequeues that found the queue empty. `pendingDequeues` lists the invocation indices,
   * ascending, of the dequeues whose outcome is unknown.
   */
  readonly emptyDequeues: readonly OperationSpan[];
  readonly pendingDequeues: readonly number[];
}

/**
 * A fast linearizability check for a queue of unique values. Returns null if a value repeats, in which case the general
 * search is needed.
 */
export function uniqueQueue(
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
    happened.every((each) => each.f !== 'enqueue' || putIn(each.asked, each));
  if (!once || elements.has('null')) return null;
  return new DirectCheck(known.length, () => {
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
   * Whether dequeues of unknown outcome can account for the elements that must have left the queue but that no dequeue
   * returned. Each must leave by its own deadline, and by `emptyAt` if it was enqueued before then.
   */
  const canGo = (emptyAt: number): boolean => {
    const gone = left
      .map(({ since, due: by }) => (since < emptyAt ? Math.min(by, emptyAt) : by))
      .filter((by) => by < Infinity);
    return gone.sort((a, b) => a - b).every((by, at) => (pendingDequeues[at] ?? Infinity) < by);
  };
  if (!canGo(-Infinity)) return false;
  const full = fullTimes(elements);
  return emptyDequeues.every(({ call, end }) =>
    // If a dequeue found the queue empty, find a moment during that call when it could have been. Search from the start
    // of the call, and again from the start of each dequeue of unknown outcome within it.
    [call, ...pendingDequeues.filter((other) => other > call && other < end)].some((at) => {
      const over = full.find((time) => time.call <= at && at < time.end)?.end ?? at;
      return over < end && canGo(over + 0.5);
    }),
  );
}

/** For each element, the time by which FIFO requires it to be gone: the first dequeue of a later element. */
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

/** Intervals in which the queue certainly held an element that was later dequeued. */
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
