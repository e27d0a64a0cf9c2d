/** Lays a timed history out as lanes: for each side or node, what became of its reads and of its writes over time. */
import type { RecordedOperation } from '../history/recorded.ts';
import { MARKS } from './marks.ts';
import type { Mark, Marks } from './marks.ts';

/** What a file says of an event, beyond what the checker needs. */
export interface EventStamp {
  /** In the file's own unit. */
  readonly time: number | null;
  readonly side: string | null;
  readonly node: string | null;
  readonly hasError: boolean;
}

/** The time during which a fault was certainly in place. `to` is Infinity if it never ended. */
export interface FaultSpan {
  readonly from: number;
  readonly to: number;
}

export interface HistoryTiming {
  /** One for each event. Null for an event that the file does not hold, such as an excerpt's first invocations. */
  readonly stamps: readonly (EventStamp | null)[];
  readonly faults: readonly FaultSpan[];
}

/** The axis is divided into this many cells, however long the history is. */
export const LANE_CELLS = 300;

/** In rising order of precedence. `wrong` is stale or dirty, and `violation` is one that no mark explains. */
const LANE_STATES = ['idle', 'silent', 'answered', 'wrong', 'lost', 'violation'] as const;
export type LaneState = (typeof LANE_STATES)[number];

export interface Lane extends Readonly<Record<Mark | 'violation', number>> {
  /** Consecutive cells of one state, from left to right. */
  readonly stretches: readonly (readonly [state: LaneState, cells: number])[];
  readonly asked: number;
  readonly answered: number;
  /** Of the requests that began while a fault was in place, except those that were answered only after it. */
  readonly askedInFault: number;
  readonly answeredInFault: number;
}

export interface LanePair {
  /** The side or node. Null for requests that name none. */
  readonly name: string | null;
  readonly reads: Lane;
  readonly writes: Lane;
  /**
   * The time from the first fault until a write that began after it was confirmed, and 0 if the first such write was.
   * Absent if none ever was, or if the times have no unit.
   */
  readonly outageMs?: number;
}

export interface Lanes {
  readonly pairs: readonly LanePair[];
  /** In cells. */
  readonly faults: readonly FaultSpan[];
  /** The length of the axis. Null if the times are implausible as nanoseconds. */
  readonly durationMs: number | null;
  /** How long the first fault lasted. Null also if there is none, or it never ended. */
  readonly faultMs: number | null;
}

interface Request {
  readonly operation: RecordedOperation;
  readonly from: number;
  readonly to: number;
  readonly stamps: readonly [call: EventStamp, end: EventStamp | null];
  readonly isAnswered: boolean;
  readonly state: LaneState;
}

/** More sides or nodes than this are drawn as one pair. */
const MOST_PAIRS = 12;
const NANOS_PER_MS = 1e6;

/**
 * Null if a request has no time, or no time passes. `firstBad` is the event at which the history stops being valid.
 * Final reads come after a pause, so they are left out unless they are marked.
 */
export function lanesOf(
  events: readonly { readonly process: number | string; readonly isFinal?: true }[],
  { stamps, faults }: HistoryTiming,
  marks: Marks,
  firstBad: number | null,
): Lanes | null {
  const completions = completionsOf(events, marks.operations);
  const unexplained = unexplainedViolation(marks, completions, firstBad);
  const requests: Request[] = [];
  let start = Infinity;
  let end = -Infinity;
  for (const operation of marks.operations) {
    const { index, call, type, f } = operation;
    const ended = stamps[completions[index]!] ?? null;
    const begun = stamps[call] ?? ended;
    if (!begun) continue;
    if (begun.time === null) return null;
    const from = begun.time;
    const to = Math.max(begun.time, ended?.time ?? begun.time);
    // A comparison that fails is an answer.
    const isAnswered = type === 'ok' || (type === 'fail' && f === 'cas' && !ended?.hasError);
    const state = index === unexplained ? 'violation' : markedState(marks, index, isAnswered);
    const isFinal =
      events[call]!.isFinal ?? events[completions[index]!]?.isFinal ?? marks.finals.has(index);
    if (isFinal && (state === 'answered' || state === 'silent')) continue;
    requests.push({ operation, from, to, stamps: [begun, ended], isAnswered, state });
    if (!isFinal) [start, end] = [Math.min(start, from), Math.max(end, isAnswered ? to : from)];
  }
  if (!(start < end && Number.isFinite(end - start))) return null;
  requests.sort((a, b) => a.from - b.from);
  const cellAt = (time: number): number =>
    Math.max(0, Math.min(LANE_CELLS, ((time - start) / (end - start)) * LANE_CELLS));
  const hasUnit = areNanoseconds(requests, end - start);
  const [first] = faults;
  const pairs = [...grouped(requests)].map(([name, own]): LanePair => {
    const writes = own.filter(({ operation }) => !isRead(operation));
    const reads = own.filter(({ operation }) => isRead(operation));
    const outage = first && hasUnit ? outageAfter(first.from, writes) : Infinity;
    return {
      name,
      reads: laneOf(reads, faults, marks, cellAt),
      writes: laneOf(writes, faults, marks, cellAt),
      ...(outage < Infinity && { outageMs: Math.round(outage / NANOS_PER_MS) }),
    };
  });
  const hasLength = hasUnit && first && first.to < Infinity;
  return {
    pairs,
    faults: faultCells(faults, cellAt),
    durationMs: hasUnit ? Math.round((end - start) / NANOS_PER_MS) : null,
    faultMs: hasLength ? Math.round((first.to - first.from) / NANOS_PER_MS) : null,
  };
}

/** The event that completes each operation, or -1. An operation does not keep it if its outcome is unknown. */
function completionsOf(
  events: readonly { readonly process: number | string }[],
  operations: readonly RecordedOperation[],
): Int32Array {
  const completions = new Int32Array(operations.length).fill(-1);
  const open = new Map<number | string, number>();
  let next = 0;
  events.forEach(({ process }, at) => {
    if (operations[next]?.call === at) open.set(process, next++);
    else completions[open.get(process)!] = at;
  });
  return completions;
}

/** The operation of the first violation, unless one on its key had been marked by then. */
function unexplainedViolation(
  { operations, marked }: Marks,
  completions: Int32Array,
  firstBad: number | null,
): number | null {
  if (firstBad === null) return null;
  const bad = operations.find(
    ({ index, call }) => call === firstBad || completions[index] === firstBad,
  );
  if (!bad) return null;
  const explains = (index: number): boolean =>
    operations[index]!.key === bad.key && operations[index]!.end <= firstBad;
  return MARKS.some((mark) => [...marked[mark]].some(explains)) ? null : bad.index;
}

function markedState({ marked }: Marks, index: number, isAnswered: boolean): LaneState {
  if (marked.lost.has(index)) return 'lost';
  if (marked.stale.has(index) || marked.dirty.has(index)) return 'wrong';
  return isAnswered ? 'answered' : 'silent';
}

function isRead({ f, asked }: RecordedOperation): boolean {
  if (f !== 'txn') return f === 'read' || f === 'get';
  return (asked as readonly (readonly unknown[])[]).every(
    ([does]) => does === 'r' || does === 'read',
  );
}

const median = (values: readonly number[]): number | undefined =>
  Float64Array.from(values).sort()[values.length >> 1];

/** As nanoseconds, a history should last between a second and a month, and a request at least 10 µs. */
function areNanoseconds(requests: readonly Request[], span: number): boolean {
  const latency = median(requests.map(({ from, to }) => to - from).filter((took) => took > 0));
  return span >= 1e9 && span <= 2.6e15 && (latency ?? Infinity) >= 1e4;
}

function grouped(requests: readonly Request[]): Map<string | null, readonly Request[]> {
  for (const field of ['side', 'node'] as const) {
    const groups = new Map<string | null, Request[]>();
    for (const request of requests) {
      const name = request.stamps[0][field] ?? request.stamps[1]?.[field] ?? null;
      if (groups.has(name)) groups.get(name)!.push(request);
      else groups.set(name, [request]);
    }
    const isNamed = groups.size > 1 || !groups.has(null);
    if (isNamed && groups.size <= MOST_PAIRS)
      return new Map([...groups].sort(([a], [b]) => (sortKey(a) < sortKey(b) ? -1 : 1)));
  }
  return new Map([[null, requests]]);
}

/** The minority comes first, n2 before n10, and requests without a name last. */
function sortKey(name: string | null): string {
  if (name === null) return '2';
  return name === 'minority'
    ? '0'
    : `1${name.replace(/\d+/g, (digits) => digits.padStart(20, '0'))}`;
}

/** Infinity if no write was confirmed. */
function outageAfter(cut: number, writes: readonly Request[]): number {
  const later = writes.filter(({ from }) => from >= cut);
  if (later[0]?.isAnswered) return 0;
  return (
    later.reduce((least, one) => (one.isAnswered ? Math.min(least, one.to) : least), Infinity) - cut
  );
}

/** Faults that touch one cell are joined, so that their number is bounded. */
function faultCells(faults: readonly FaultSpan[], cellAt: (time: number) => number): FaultSpan[] {
  const spans: { from: number; to: number }[] = [];
  for (const fault of faults) {
    const from = Math.floor(cellAt(fault.from));
    const to = Math.ceil(cellAt(fault.to));
    const last = spans.at(-1);
    if (last && from <= last.to) last.to = Math.max(last.to, to);
    else if (from < to) spans.push({ from, to });
  }
  return spans;
}

function laneOf(
  requests: readonly Request[],
  faults: readonly FaultSpan[],
  { marked }: Marks,
  cellAt: (time: number) => number,
): Lane {
  let fault = 0;
  const inFault = requests.filter(({ from, to, isAnswered }) => {
    while (fault < faults.length && faults[fault]!.to <= from) fault++;
    const span = faults[fault];
    return span !== undefined && span.from <= from && !(isAnswered && to > span.to);
  });
  const countOf = (mark: Mark): number =>
    requests.filter(({ operation }) => marked[mark].has(operation.index)).length;
  return {
    stretches: stretchesOf(cellsOf(requests, cellAt)),
    asked: requests.length,
    answered: requests.filter(({ isAnswered }) => isAnswered).length,
    askedInFault: inFault.length,
    answeredInFault: inFault.filter(({ isAnswered }) => isAnswered).length,
    stale: countOf('stale'),
    dirty: countOf('dirty'),
    lost: countOf('lost'),
    violation: requests.filter(({ state }) => state === 'violation').length,
  };
}

/**
 * A cell shows the worst mark among the requests that began in it; without a mark, what most of them met. A request
 * also colours the empty cells after it, while it is open or for three of the lane's usual gaps.
 */
function cellsOf(requests: readonly Request[], cellAt: (time: number) => number): LaneState[] {
  const gaps = requests.slice(1).map(({ from }, at) => cellAt(from) - cellAt(requests[at]!.from));
  const reach = Math.min(3 * (median(gaps) ?? 1), LANE_CELLS / 20);
  const begunIn = Array.from({ length: LANE_CELLS }, (): Request[] => []);
  for (const request of requests)
    begunIn[Math.min(LANE_CELLS - 1, Math.floor(cellAt(request.from)))]!.push(request);
  // Clients take turns, so a lane's first request may come a little after the history's.
  const isPrompt = requests.length > 0 && cellAt(requests[0]!.from) <= reach;
  let state: LaneState = isPrompt && requests[0]!.state === 'answered' ? 'answered' : 'idle';
  let until = reach;
  return begunIn.map((begun, cell) => {
    if (begun.length === 0) return cell < until ? state : 'idle';
    const worst = LANE_STATES.findLast((one) => begun.some((each) => each.state === one))!;
    const silent = begun.filter(({ isAnswered }) => !isAnswered).length;
    state = worst === 'answered' && 2 * silent > begun.length ? 'silent' : worst;
    until = begun.reduce((last, { to }) => Math.max(last, cellAt(to)), cell + 1 + reach);
    return state;
  });
}

function stretchesOf(cells: readonly LaneState[]): Lane['stretches'] {
  const stretches: [LaneState, number][] = [];
  for (const state of cells) {
    const last = stretches.at(-1);
    if (last?.[0] === state) last[1]++;
    else stretches.push([state, 1]);
  }
  return stretches;
}
