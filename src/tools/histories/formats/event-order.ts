/**
 * Finds the possible orders of a history's events when the file leaves the order in doubt. That
 * happens if times or indexes are tied, or if the times, the indexes and the order of the lines
 * disagree. The caller checks the history in each order, and trusts the verdict only if it is
 * always the same.
 *
 * A "stamp" here is an event's time or index. This module never reorders two events of the same
 * client.
 */
import type { RecordedEvent } from '../../../engine/internal.ts';
import { findOutOfOrderStamp } from './recorded-order.ts';

type Stamps = readonly (number | null)[];
type Process = RecordedEvent['process'];

/** A conflict between the order of a file's lines and its events' times or indexes. */
export interface EventOrderConflict {
  readonly field: 'time' | 'index';
  /** The position of the first event whose stamp is lower than that of an earlier event. */
  readonly at: number;
  /**
   * True if the conflict is only jitter: no event's time is too early by more than a thousandth of
   * the history's duration.
   */
  readonly isSlight: boolean;
  /**
   * The events' positions, sorted by stamp in two ways. Among equal stamps, `concurrent` puts
   * invocations first, and `strict` puts completions first.
   */
  readonly orders: readonly [concurrent: readonly number[], strict: readonly number[]];
}

/**
 * Returns the events' positions sorted by stamp, while keeping the order within each process. An
 * event whose stamp is missing or too low is placed directly after its process's previous event.
 */
function sorted(events: readonly RecordedEvent[], stamps: Stamps, areCallsFirst: boolean) {
  type Key = readonly [stamp: number, rank: number];
  const compare = (a: Key, b: Key): number => (a[0] === b[0] ? a[1] - b[1] : a[0] - b[0]);
  const latest = new Map<Process, Key>();
  const keys = events.map(({ process, type }, at) => {
    const own: Key = [stamps[at] ?? -Infinity, Number((type === 'invoke') !== areCallsFirst)];
    const before = latest.get(process);
    const key = before && compare(own, before) < 0 ? before : own;
    latest.set(process, key);
    return key;
  });
  return [...events.keys()].sort((a, b) => compare(keys[a]!, keys[b]!));
}

/**
 * Returns both orders of the events by their stamps: with invocations first among ties, and with
 * completions first.
 */
export const eventOrdersByStamp = (
  events: readonly RecordedEvent[],
  stamps: Stamps,
): EventOrderConflict['orders'] => [sorted(events, stamps, true), sorted(events, stamps, false)];

/**
 * The result of telling apart clients that share a process number, with the possible orders of
 * their events.
 */
export interface ClientAssignment {
  /** The client of each event. */
  readonly processes: readonly Process[];
  readonly orders: readonly (readonly number[])[];
}

/**
 * Detects different clients that share a process number. This happens in concatenated logs, which
 * each number their processes from 0. One client's invocations never go back in time. So if a
 * process's invocation is earlier than its previous one, a new client must have started. Returns
 * undefined if no number is shared.
 */
export function splitSharedProcessNumbers(
  events: readonly RecordedEvent[],
  times: Stamps,
): ClientAssignment | undefined {
  const latest = new Map<Process, { time: number; client: Process }>();
  const apart = events.map((event, at) => {
    const before = latest.get(event.process);
    const time = times[at] ?? null;
    let client = before?.client ?? event.process;
    if (event.type === 'invoke' && time !== null) {
      if (before && time < before.time) client = `${event.process} from event ${at}`;
      latest.set(event.process, { time, client });
    }
    return client === event.process ? event : { ...event, process: client };
  });
  if (apart.every((event, at) => event === events[at])) return undefined;
  return {
    processes: apart.map(({ process }) => process),
    orders: eventOrdersByStamp(apart, times),
  };
}

/**
 * Returns the conflict between the order of the lines and the events' times or indexes, or null if
 * there is none. Slight jitter in the times, which Jepsen's histories have, is not a conflict as
 * long as the indexes are in order.
 */
export function findOrderConflict(
  events: readonly RecordedEvent[],
  times: Stamps,
  indexes: Stamps,
): EventOrderConflict | null {
  const byTime = findOutOfOrderStamp(times);
  const byIndex = findOutOfOrderStamp(indexes);
  const isIndexed = !byIndex && indexes.some((index) => index !== null);
  if (byTime?.isSlight && isIndexed) return null;
  if (byTime) return { field: 'time', ...byTime, orders: eventOrdersByStamp(events, times) };
  // The times, if any, are in order here, so only the indexes can conflict. Repeated indexes mean
  // that each client numbers its own events. A decreasing index is then no conflict, provided that
  // the events have times to order them.
  const given = indexes.filter((index) => index !== null);
  const isTimed = times.some((time) => time !== null);
  if (!byIndex || (isTimed && new Set(given).size < given.length)) return null;
  return {
    field: 'index',
    at: byIndex.at,
    isSlight: false,
    orders: eventOrdersByStamp(events, indexes),
  };
}

/**
 * The maximum number of concatenated logs that are checked separately. Each log needs a full check.
 */
const MAX_LOGS = 8;

/**
 * Splits a file that consists of several concatenated logs. A new log starts wherever the index
 * decreases. Returns the event positions of each log, or of the `MAX_LOGS` longest logs if there
 * are more.
 *
 * Returns undefined if all logs share one sequence of indexes, because the indexes then show how
 * the logs interleave. The logs count as separately numbered if two processes use the same index,
 * or if one process's indexes decrease.
 */
export function splitConcatenatedLogs(events: readonly RecordedEvent[], indexes: Stamps) {
  const logs: number[][] = [];
  const owners = new Map<number, Process>();
  const latest = new Map<Process, number>();
  let previous = Infinity;
  let isInDoubt = false;
  for (const [at, { process }] of events.entries()) {
    const index = indexes[at] ?? null;
    if (index === null) continue;
    isInDoubt ||= (owners.get(index) ?? process) !== process;
    isInDoubt ||= index < (latest.get(process) ?? index);
    owners.set(index, process);
    latest.set(process, index);
    if (index < previous) logs.push([]);
    logs.at(-1)!.push(at);
    previous = index;
  }
  if (!isInDoubt || logs.length < 2) return undefined;
  return logs.sort((a, b) => b.length - a.length).slice(0, MAX_LOGS);
}

/**
 * Returns a history in which one log's operations keep their order, and the operations of all other
 * logs are pending. A pending operation may take effect at any time or never. So a violation in
 * this history is real, no matter how the logs interleave.
 */
export function withOtherLogsUnordered(
  events: readonly RecordedEvent[],
  log: readonly number[],
): RecordedEvent[] {
  const open = new Map<Process, number>();
  const own = new Set<number>();
  for (const at of log) {
    const { process, type } = events[at]!;
    const call = open.get(process);
    if (type === 'invoke') open.set(process, at);
    else if (call !== undefined) own.add(call).add(at);
  }
  const others = events.flatMap((event, at) =>
    event.type === 'invoke' && !own.has(at)
      ? { ...event, process: `${event.process} at event ${at}` }
      : [],
  );
  return [...others, ...log.filter((at) => own.has(at)).map((at) => events[at]!)];
}
