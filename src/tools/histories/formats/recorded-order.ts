/** Puts a file's events in the order in which they happened, where their indexes or times say what that is. */
import { ordered } from './raw-event.ts';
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
  /** How many events were left out as copies of others. */
  readonly duplicates?: number;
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
  let earliest = Infinity;
  let latest = -Infinity;
  let largest = 0;
  let at = -1;
  for (const [position, stamp] of stamps.entries()) {
    if (stamp === null) continue;
    if (stamp < latest && at < 0) at = position;
    largest = Math.max(largest, latest - stamp);
    [earliest, latest] = [Math.min(earliest, stamp), Math.max(latest, stamp)];
  }
  return at < 0 ? null : { at, isSlight: largest <= SLIGHT * (latest - earliest) };
}

const clientsOf = (events: readonly FileEvent[]): RawEvent[] =>
  events.flatMap(({ raw }) => (isNemesis(raw) ? [] : raw));
const areDistinct = (indexes: readonly (number | null)[]): boolean =>
  !indexes.includes(null) && new Set(indexes).size === indexes.length;

export function inRecordedOrder(events: readonly FileEvent[]): RecordedOrder {
  const once = withoutCopies(events);
  const duplicates = events.length - once.length;
  return { ...byStamps(once), ...(duplicates > 0 && { duplicates }) };
}

/**
 * Rotated logs may overlap. But logs that each count from 0 may hold identical events by chance, and so may one tick of a
 * clock. So identical events are taken for copies only if the history has a single order without them.
 */
function withoutCopies(events: readonly FileEvent[]): readonly FileEvent[] {
  const byIndex = withoutIdentical(events, indexOf);
  if (areDistinct(clientsOf(byIndex).map(indexOf))) return byIndex;
  const times = clientsOf(events).map(momentOf);
  if (times.includes(null)) return events;
  const isNewestFirst = times[0]! > times.at(-1)! && !backwardSteps(times.toReversed());
  const hasOrder = (some: readonly FileEvent[]): boolean =>
    takeTurns(clientsOf(sortedBy(isNewestFirst ? some.toReversed() : some, momentOf)));
  if (hasOrder(events)) return events;
  const once = withoutIdentical(events, momentOf);
  return hasOrder(once) ? once : events;
}

function withoutIdentical(events: readonly FileEvent[], stampOf: (raw: RawEvent) => number | null) {
  const counts = new Map<number | null, number>();
  for (const { raw } of events) counts.set(stampOf(raw), (counts.get(stampOf(raw)) ?? 0) + 1);
  const seen = new Set<string>();
  return events.filter(({ raw }) => {
    if (stampOf(raw) === null || counts.get(stampOf(raw)) === 1) return true;
    const { size } = seen;
    return seen.add(JSON.stringify(ordered(raw))).size > size;
  });
}

function byStamps(events: readonly FileEvent[]): RecordedOrder {
  const clients = clientsOf(events);
  const indexes = clients.map(indexOf);
  if (!areDistinct(indexes)) return byTime(events, clients) ?? { events };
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
  const own = clientsOf(sorted);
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
    if (tied[0] && momentOf(tied[0]) !== momentOf(event)) {
      if (isOpen()) return true;
      tied = [];
    }
    tied.push(event);
  }
  return isOpen();
}
