/**
 * Sorts a file's events into the order in which they happened, and removes duplicates.
 *
 * Events are sorted by index if every client event has its own index. Otherwise they are sorted by
 * time, but only if each process's invocations and completions then still alternate. If neither
 * works, they keep the order of the lines, and `event-order.ts` later finds the other possible
 * orders. A "stamp" is an event's index or time.
 */
import { withSortedKeys } from './raw-event.ts';
import type { RawEvent } from './raw-event.ts';
import { isTimeOfDay, eventTimeField } from './timing.ts';

export interface FileEvent {
  readonly raw: RawEvent;
  readonly line: number;
  /** The event's position among the file's client events. */
  readonly number: number;
}

export interface RecordedOrder {
  readonly events: readonly FileEvent[];
  /** The field by which the events were sorted. Present only if sorting changed their order. */
  readonly sortedBy?: 'index' | 'time';
  /**
   * True if the order of some events is ambiguous: one process's invocation has the same time as
   * another's completion, and the order of the lines does not settle which came first.
   */
  readonly hasTies?: boolean;
  /** The number of duplicate events that were removed. */
  readonly duplicates?: number;
}

const SLIGHT = 0.001;
const HALF_A_DAY = 12 * 3600e9;

/** Returns true for an event of the nemesis, which is Jepsen's fault injector. */
export const isNemesisEvent = ({ process }: RawEvent): boolean => process === 'nemesis';
/** Returns the time by which an event is sorted: that of its log line, or else its `time` field. */
export const eventSortTime = (raw: RawEvent): number | null => raw.loggedAt ?? eventTimeField(raw);

/** Returns the event's `index` field, or null if it has no usable one. */
export function eventIndexField({ otherFields }: RawEvent): number | null {
  const index = otherFields?.['index'];
  return typeof index === 'number' ? index : null;
}

/**
 * Finds the first stamp that is lower than an earlier stamp, and returns its position. Returns null
 * if the stamps never decrease. In the result, `isSlight` is true if every decrease is small: at
 * most a thousandth of the range from the lowest stamp to the highest.
 */
export function findOutOfOrderStamp(stamps: readonly (number | null)[]) {
  let earliest = Infinity;
  let latest = -Infinity;
  let largest = 0;
  let at = -1;
  for (const [position, stamp] of stamps.entries()) {
    if (stamp === null) continue;
    if (stamp < latest && at < 0) at = position;
    largest = Math.max(largest, latest - stamp);
    earliest = Math.min(earliest, stamp);
    latest = Math.max(latest, stamp);
  }
  return at < 0 ? null : { at, isSlight: largest <= SLIGHT * (latest - earliest) };
}

const clientsOf = (events: readonly FileEvent[]): RawEvent[] =>
  events.flatMap(({ raw }) => (isNemesisEvent(raw) ? [] : raw));
const areDistinct = (indexes: readonly (number | null)[]): boolean =>
  !indexes.includes(null) && new Set(indexes).size === indexes.length;

export function sortIntoRecordedOrder(events: readonly FileEvent[]): RecordedOrder {
  const once = withoutCopies(events);
  const duplicates = events.length - once.length;
  return { ...byStamps(once), ...(duplicates > 0 && { duplicates }) };
}

/**
 * Removes duplicate events, which occur when rotated log files overlap. But two different events
 * can look identical too, if each log starts its indexes at 0 or the clock is coarse. So identical
 * events are removed only if the remaining events then have a single consistent order.
 */
function withoutCopies(events: readonly FileEvent[]): readonly FileEvent[] {
  const byIndex = withoutIdentical(events, eventIndexField);
  if (areDistinct(clientsOf(byIndex).map(eventIndexField))) return byIndex;
  const times = clientsOf(events).map(eventSortTime);
  if (times.includes(null)) return events;
  const isNewestFirst = times[0]! > times.at(-1)! && !findOutOfOrderStamp(times.toReversed());
  const hasOrder = (some: readonly FileEvent[]): boolean =>
    takeTurns(clientsOf(sortedBy(isNewestFirst ? some.toReversed() : some, eventSortTime)));
  if (hasOrder(events)) return events;
  const once = withoutIdentical(events, eventSortTime);
  return hasOrder(once) ? once : events;
}

function withoutIdentical(events: readonly FileEvent[], stampOf: (raw: RawEvent) => number | null) {
  const counts = new Map<number | null, number>();
  for (const { raw } of events) counts.set(stampOf(raw), (counts.get(stampOf(raw)) ?? 0) + 1);
  const seen = new Set<string>();
  return events.filter(({ raw }) => {
    if (stampOf(raw) === null || counts.get(stampOf(raw)) === 1) return true;
    const { size } = seen;
    return seen.add(JSON.stringify(withSortedKeys(raw))).size > size;
  });
}

function byStamps(events: readonly FileEvent[]): RecordedOrder {
  const clients = clientsOf(events);
  const indexes = clients.map(eventIndexField);
  if (!areDistinct(indexes)) return byTime(events, clients) ?? { events };
  return {
    events: sortedBy(events, eventIndexField),
    ...(findOutOfOrderStamp(indexes) && { sortedBy: 'index' }),
  };
}

/**
 * Sorts the events by time. Returns null if they are already in time order, or if their times do
 * not give a consistent order.
 */
function byTime(events: readonly FileEvent[], clients: readonly RawEvent[]): RecordedOrder | null {
  const times = clients.map(eventSortTime);
  const disorder = times.includes(null) ? null : findOutOfOrderStamp(times);
  if (!disorder) return null;
  const isNewestFirst = findOutOfOrderStamp(times.toReversed())?.isSlight ?? true;
  const sorted = sortedBy(isNewestFirst ? events.toReversed() : events, eventSortTime);
  const own = clientsOf(sorted);
  const mayCrossMidnight =
    clients.some(isTimeOfDay) && eventSortTime(own.at(-1)!)! - eventSortTime(own[0]!)! > HALF_A_DAY;
  if (mayCrossMidnight || !takeTurns(own)) return null;
  // Equal times leave the order in doubt only if several logs were joined. In a single log, whether
  // oldest or newest first, the order of the lines settles it.
  const isOneLog = isNewestFirst || disorder.isSlight;
  return { events: sorted, sortedBy: 'time', hasTies: !isOneLog && hasTies(own) };
}

/** Sorts events by their stamps. A fault event without a stamp is placed last. */
function sortedBy(events: readonly FileEvent[], stampOf: (raw: RawEvent) => number | null) {
  const stamps = events.map(({ raw }) => stampOf(raw) ?? Number.MAX_VALUE);
  return [...events.keys()].sort((a, b) => stamps[a]! - stamps[b]!).map((at) => events[at]!);
}

const isCall = ({ type }: RawEvent): boolean => String(type).trim().toLowerCase() === 'invoke';

/**
 * Returns true if each process's invocations and completions alternate. They do not if two logs use
 * the same process numbers for different clients.
 */
function takeTurns(events: readonly RawEvent[]): boolean {
  const isOpen = new Map<unknown, boolean>();
  return events.every((event) => {
    const was = isOpen.get(event.process);
    const calls = isCall(event);
    if (was !== undefined || calls) isOpen.set(event.process, calls);
    return was !== calls;
  });
}

function hasTies(events: readonly RawEvent[]): boolean {
  let tied: RawEvent[] = [];
  const isOpen = (): boolean =>
    new Set(tied.map(isCall)).size > 1 && new Set(tied.map(({ process }) => process)).size > 1;
  for (const event of events) {
    if (tied[0] && eventSortTime(tied[0]) !== eventSortTime(event)) {
      if (isOpen()) return true;
      tied = [];
    }
    tied.push(event);
  }
  return isOpen();
}
