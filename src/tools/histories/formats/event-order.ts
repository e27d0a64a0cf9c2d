/** Finds the orders that a file may mean, where its times or indexes give no single one, or contradict each other. */
import type { RecordedEvent } from '../../../engine/internal.ts';
import { backwardSteps } from './recorded-order.ts';

type Stamps = readonly (number | null)[];
type Process = RecordedEvent['process'];

export interface Disorder {
  readonly field: 'time' | 'index';
  /** The first event whose stamp is earlier than that of an event before it. */
  readonly at: number;
  /** True if no time is out of place by more than a thousandth of the history's length. */
  readonly isSlight: boolean;
  /** The events' positions by their stamps. The two differ where stamps are equal: calls first, or returns first. */
  readonly orders: readonly [concurrent: readonly number[], strict: readonly number[]];
}

/** Each process keeps its own order. So an event without a stamp, or with too early a one, follows its predecessor. */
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

export const ordersBy = (events: readonly RecordedEvent[], stamps: Stamps): Disorder['orders'] => [
  sorted(events, stamps, true),
  sorted(events, stamps, false),
];

export interface SeparateClients {
  /** Who made each event. */
  readonly processes: readonly Process[];
  readonly orders: readonly (readonly number[])[];
}

/**
 * Logs that were joined may each number their processes from 0. So a process that calls earlier than it last called is
 * taken for another client. Undefined if none does.
 */
export function separateClients(
  events: readonly RecordedEvent[],
  times: Stamps,
): SeparateClients | undefined {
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
    orders: ordersBy(apart, times),
  };
}

/** Null if the stamps agree with the lines, or only jitter as Jepsen's times do around its indexes. */
export function disorderOf(
  events: readonly RecordedEvent[],
  times: Stamps,
  indexes: Stamps,
): Disorder | null {
  const byTime = backwardSteps(times);
  const byIndex = backwardSteps(indexes);
  const isIndexed = !byIndex && indexes.some((index) => index !== null);
  if (byTime?.isSlight && isIndexed) return null;
  if (byTime) return { field: 'time', ...byTime, orders: ordersBy(events, times) };
  // Indexes that start again for each client say nothing against times that are in order.
  const given = indexes.filter((index) => index !== null);
  const isTimed = times.some((time) => time !== null);
  if (!byIndex || (isTimed && new Set(given).size < given.length)) return null;
  return { field: 'index', at: byIndex.at, isSlight: false, orders: ordersBy(events, indexes) };
}

/** Each log costs a further check. */
const MOST_LOGS = 8;

/**
 * The positions of the events of the longest logs, where a log ends when the index falls. Undefined unless the indexes
 * fail to say how the logs interleave, because two processes share one, or a process's own fall.
 */
export function joinedLogs(events: readonly RecordedEvent[], indexes: Stamps) {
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
  return logs.sort((a, b) => b.length - a.length).slice(0, MOST_LOGS);
}

/**
 * One log's operations in their order. Every other operation may take effect at any time, or never, so a violation in
 * this history is one however the logs interleave.
 */
export function withOthersPending(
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
