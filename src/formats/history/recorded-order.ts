/** Puts a file's events in the order in which they happened, where their indexes or times say what that is. */
import type { RawEvent } from './raw-event.ts';
import { isTimeOfDay, timeOf } from './timing.ts';

export interface FileEvent {
  readonly raw: RawEvent;
  readonly line: number;
  /** Its position among the file's client events. */
  readonly number: number;
}

export interface RecordedOrder {
  readonly events: readonly FileEvent[];
  /** Set if the events were moved. */
  readonly sortedBy?: 'index' | 'time';
  /** True if a call and another process's return share a time, and the lines cannot say which came first. */
  readonly hasTies?: boolean;
}

const SLIGHT = 0.001;
const HALF_A_DAY = 12 * 3600e9;

export const isNemesis = ({ process }: RawEvent): boolean => process === 'nemesis';
export const momentOf = (raw: RawEvent): number | null => raw.loggedAt ?? timeOf(raw);

export function indexOf({ otherFields }: RawEvent): number | null {
  const index = otherFields?.['index'];
  return typeof index === 'number' ? index : null;
}

/**
 * Null if the stamps never fall. Otherwise the position of the first that does, and whether none is out of place by
 * more than a thousandth of their range.
 */
export function backwardSteps(stamps: readonly (number | null)[]) {
  let [earliest, latest, largest, at] = [Infinity, -Infinity, 0, -1];
  for (const [position, stamp] of stamps.entries()) {
    if (stamp === null) continue;
    if (stamp < latest && at < 0) at = position;
    largest = Math.max(largest, latest - stamp);
    [earliest, latest] = [Math.min(earliest, stamp), Math.max(latest, stamp)];
  }
  return at < 0 ? null : { at, isSlight: largest <= SLIGHT * (latest - earliest) };
}

export function inRecordedOrder(events: readonly FileEvent[]): RecordedOrder {
  const clients = events.flatMap(({ raw }) => (isNemesis(raw) ? [] : raw));
  const indexes = clients.map(indexOf);
  if (indexes.includes(null) || new Set(indexes).size < indexes.length)
    return byTime(events, clients) ?? { events };
  return {
    events: sortedBy(events, indexOf),
    ...(backwardSteps(indexes) && { sortedBy: 'index' }),
  };
}

/** Null if the lines are in the order of time already, or the times do not give an order. */
function byTime(events: readonly FileEvent[], clients: readonly RawEvent[]): RecordedOrder | null {
  const times = clients.map(momentOf);
  const disorder = times.includes(null) ? null : backwardSteps(times);
  if (!disorder) return null;
  const isNewestFirst = backwardSteps(times.toReversed())?.isSlight ?? true;
  const sorted = sortedBy(isNewestFirst ? events.toReversed() : events, momentOf);
  const own = sorted.flatMap(({ raw }) => (isNemesis(raw) ? [] : raw));
  const mayCrossMidnight =
    clients.some(isTimeOfDay) && momentOf(own.at(-1)!)! - momentOf(own[0]!)! > HALF_A_DAY;
  if (mayCrossMidnight || !takeTurns(own)) return null;
  // The lines of a single log, read in either direction, give the order of events that share a time.
  const isOneLog = isNewestFirst || disorder.isSlight;
  return { events: sorted, sortedBy: 'time', hasTies: !isOneLog && hasTies(own) };
}

/** A fault without a stamp goes last. */
function sortedBy(events: readonly FileEvent[], stampOf: (raw: RawEvent) => number | null) {
  const stamps = events.map(({ raw }) => stampOf(raw) ?? Number.MAX_VALUE);
  return [...events.keys()].sort((a, b) => stamps[a]! - stamps[b]!).map((at) => events[at]!);
}

const isCall = ({ type }: RawEvent): boolean => String(type).trim().toLowerCase() === 'invoke';

/** True if each process's calls and returns alternate. They do not if two logs give their clients the same numbers. */
function takeTurns(events: readonly RawEvent[]): boolean {
  const isOpen = new Map<unknown, boolean>();
  return events.every((event) => {
    const [was, calls] = [isOpen.get(event.process), isCall(event)];
    if (was !== undefined || calls) isOpen.set(event.process, calls);
    return was !== calls;
  });
}

function hasTies(events: readonly RawEvent[]): boolean {
  let tied: RawEvent[] = [];
  const isOpen = (): boolean =>
    new Set(tied.map(isCall)).size > 1 && new Set(tied.map(({ process }) => process)).size > 1;
  for (const event of events) {
    if (tied[0] && momentOf(tied[0]) !== momentOf(event)) {
      if (isOpen()) return true;
      tied = [];
    }
    tied.push(event);
  }
  return isOpen();
}
