/**
 * Marks the stale reads, dirty reads and lost writes of a recorded history. A verdict names only the first violation;
 * marks show how many there were, and when.
 */
import { bisectLeft } from 'd3-array';
import { byKey, firstUnder, operationsOf } from '../history/recorded.ts';
import type { RecordedHistory, RecordedOperation } from '../history/recorded.ts';

/** A count is absent if the history cannot tell. One read can be both stale and dirty, so never add them up. */
export interface AnomalyCounts {
  /** Reads that lack something which was confirmed before they began, and survived. */
  readonly stale?: number;
  /** Reads that show a write, confirmed or not, which the final read lacks. */
  readonly dirty?: number;
  /** Confirmed writes that the final read lacks. */
  readonly lost?: number;
}

export type Mark = keyof AnomalyCounts;
export const MARKS: readonly Mark[] = ['stale', 'dirty', 'lost'];

export interface Marks {
  readonly operations: readonly RecordedOperation[];
  /** The indices of the operations that certainly deserve each mark, even where its count is absent. */
  readonly marked: Readonly<Record<Mark, ReadonlySet<number>>>;
  readonly counts: AnomalyCounts;
  /** The indices of a set's final reads. */
  readonly finals: ReadonlySet<number>;
}

type Marked = Record<Mark, Set<number>>;
/** Marks the operations of one key, and returns the marks of which it has found every one. */
type Marker = (
  operations: readonly RecordedOperation[],
  history: RecordedHistory,
  marked: Marked,
  finalIndices: Set<number>,
) => readonly Mark[];

export function marksOf(history: RecordedHistory): Marks {
  const operations = operationsOf(history.events);
  const marked: Marked = { stale: new Set(), dirty: new Set(), lost: new Set() };
  const marker = history.isUntimed ? undefined : MARKERS[history.model];
  const finals = new Set<number>();
  let complete = marker && operations.length > 0 ? MARKS : [];
  for (const ofKey of marker ? byKey(operations).values() : []) {
    const found = marker!(ofKey, history, marked, finals);
    complete = complete.filter((mark) => found.includes(mark));
  }
  const counts = Object.fromEntries(complete.map((mark) => [mark, marked[mark].size]));
  return { operations, marked, counts, finals };
}

type Name = number | string;
/** Numbers stand for themselves, which saves a string for each member of each read. */
const nameOf = (value: unknown): Name =>
  typeof value === 'number' ? value : JSON.stringify(value);
const membersOf = ({ answered }: RecordedOperation): Name[] =>
  (answered as readonly unknown[]).map(nameOf);

/**
 * Those of the answered `reads` that are marked as final. If there are none, the last read is final, as in Jepsen, with
 * the reads that overlap it, provided that they began after every write had ended.
 */
function finalReads(
  reads: readonly RecordedOperation[],
  operations: readonly RecordedOperation[],
  { events }: RecordedHistory,
): readonly RecordedOperation[] {
  const isMarked = ({ call, end }: RecordedOperation) =>
    events[call]!.isFinal ?? events[end]?.isFinal;
  const marked = reads.filter(isMarked);
  if (marked.length > 0) return marked;
  // An operation whose outcome is unknown has no end. No read must show it, so only its call counts.
  const rest = operations

    // A read changes nothing. But an unanswered one that is marked as final says that those before it are not.
    .filter((operation) => operation.f !== 'read' || isMarked(operation))
    .reduce((latest, { call, end }) => Math.max(latest, end < Infinity ? end : call), -1);
  return reads.filter(({ call, end }) => call > rest && end > reads.at(-1)!.call);
}

const markSet: Marker = (operations, history, marked, finalIndices) => {
  if (operations.some(({ f }) => f === 'remove')) return [];
  const reads = operations.filter(({ f, type }) => f === 'read' && type === 'ok');
  const additions = operations.filter(({ f }) => f !== 'read');
  const confirmedAt = new Map<Name, number>();
  for (const { asked, type, end } of additions) {
    const name = nameOf(asked);
    const earliest = confirmedAt.get(name) ?? Infinity;
    confirmedAt.set(name, type === 'ok' ? Math.min(earliest, end) : earliest);
  }
  const finals = finalReads(reads, operations, history);
  for (const { index } of finals) finalIndices.add(index);
  if (finals.length === 0) {
    // Without a final read, a member is known to have survived only until the last read that shows it.
    const lastShownAt = new Map<Name, number>();
    for (const { answered, call } of reads)
      for (const member of answered as readonly unknown[]) lastShownAt.set(nameOf(member), call);
    // Only a read that lacks something confirmed can be stale, which spares the others a second pass.
    const lacking = readsLacking(reads, confirmedAt, () => Infinity);
    const stale = readsLacking(lacking, confirmedAt, (name) => lastShownAt.get(name) ?? -1);
    for (const { index } of stale) marked.stale.add(index);
    return lacking.length > stale.length ? [] : ['stale'];
  }
  // Each node may make a final read. What one of them shows is not lost.
  const survivors = new Set(finals.flatMap(membersOf));
  const finalCall = finals.at(-1)!.call;
  const survivesUntil = (name: Name): number => (survivors.has(name) ? Infinity : -1);
  for (const { index } of readsLacking(reads, confirmedAt, survivesUntil)) marked.stale.add(index);
  const gone = new Set([...confirmedAt.keys()].filter((name) => !survivors.has(name)));
  const isGone = (value: unknown): boolean => gone.has(nameOf(value));
  for (const { index, answered, end } of gone.size > 0 ? reads : [])
    if (end < finalCall && (answered as readonly unknown[]).some(isGone)) marked.dirty.add(index);
  for (const { index, asked, type, end } of additions)
    if (type === 'ok' && end < finalCall && isGone(asked)) marked.lost.add(index);
  return MARKS;
};

/**
 * The reads that lack a member which was confirmed before they began, and which survived until then. It compares how
 * many such members there are with how many a read shows, so its cost is the size of the reads.
 */
function readsLacking(
  reads: readonly RecordedOperation[],
  confirmedAt: ReadonlyMap<Name, number>,
  survivesUntil: (name: Name) => number,
): RecordedOperation[] {
  const owed = new Map<Name, { from: number; until: number; lastCountedIn: number }>();
  for (const [name, from] of confirmedAt) {
    const until = survivesUntil(name);
    if (from < until) owed.set(name, { from, until, lastCountedIn: -1 });
  }
  const starts = Float64Array.from(owed.values(), ({ from }) => from).sort();
  const ends = Float64Array.from(owed.values(), ({ until }) => until).sort();
  return reads.filter(({ call, answered }) => {
    let shown = 0;
    for (const member of answered as readonly unknown[]) {
      const span = owed.get(nameOf(member));
      if (!span || span.from > call || span.until < call || span.lastCountedIn === call) continue;
      span.lastCountedIn = call;
      shown++;
    }
    return shown < bisectLeft(starts, call) - bisectLeft(ends, call);
  });
}

/**
 * A register's read is stale if its value was in place before another write began, and that write was confirmed before
 * the read began. An overwrite looks like a loss, so nothing is called lost or dirty.
 */
const markRegister: Marker = (operations, { model, init }, marked) => {
  if (operations.some(({ f }) => f === 'append')) return [];
  const isRead = ({ f }: RecordedOperation): boolean => f === 'read' || f === 'get';
  const writes = operations.filter((operation) => !isRead(operation) && operation.type !== 'fail');
  const inPlaceBy = new Map([[nameOf(firstUnder(init, operations[0]!.key)), -1]]);
  for (const { f, asked, end } of writes) {
    const name = nameOf(f === 'cas' ? (asked as readonly unknown[])[1] : asked);
    if (inPlaceBy.has(name)) return [];
    inPlaceBy.set(name, end);
  }
  const reads = operations.filter(
    (operation) =>
      isRead(operation) &&
      operation.type === 'ok' &&
      (operation.answered !== null || model !== 'cas-jepsen'),
  );
  for (const { answered, end } of reads) {
    const name = nameOf(answered);
    if (end < (inPlaceBy.get(name) ?? -1)) inPlaceBy.set(name, end);
  }
  const confirmed = writes.filter(({ type }) => type === 'ok').sort((a, b) => a.end - b.end);
  const ends = confirmed.map(({ end }) => end);
  const latestCalls = [-1];
  for (const { call } of confirmed) latestCalls.push(Math.max(latestCalls.at(-1)!, call));
  for (const { index, answered, call } of reads) {
    const since = inPlaceBy.get(nameOf(answered)) ?? Infinity;
    if (since < latestCalls[bisectLeft(ends, call)]!) marked.stale.add(index);
  }
  return ['stale'];
};

const MARKERS: Partial<Record<RecordedHistory['model'], Marker>> = {
  set: markSet,
  'eventual-set': markSet,
  register: markRegister,
  'update-register': markRegister,
  'cas-register': markRegister,
  'cas-jepsen': markRegister,
  'cas-strict': markRegister,
  'kv-append': markRegister,
};
