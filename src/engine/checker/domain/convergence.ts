/**
 * Sets and counters that promise only to converge, as Maelstrom's g-set, broadcast, g-counter and pn-counter
 * do. A read may be stale, but it shows nothing that nobody added, and the final reads show everything. Final
 * are the reads so marked; without marks, those after which no other began, as for Jepsen's set-full. Without
 * marks, a process whose last read is stale after the last addition leaves the verdict unknown: its replica may
 * have caught up later, or never.
 */
import { byKey, firstUnder, operationsOf } from '../../history/recorded.ts';
import type { RecordedHistory, RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import type { Judgement } from '../judgement.ts';
import { nameOf } from '../steps.ts';
import { counterBreaches, SUMS } from './counter.ts';

export interface Divergence {
  /** `unexpected`: a read shows what nobody had added. `diverged`: a final read lacks what was added. */
  readonly kind: 'unexpected' | 'diverged';
  /** Positions among the operations: the read, and the one that had added or shown the element. */
  readonly read: number;
  readonly source: number | null;
  /** Of a set, the element; of a counter, the possible value nearest to the answer, or null for an
   * unexpected answer that lies between possible ones. */
  readonly value: unknown;
}

export interface ConvergenceJudgement extends Judgement {
  /** Why the verdict is unknown: the history ends before the replicas were read at rest, or while one is behind. */
  readonly why?: 'unsettled' | 'behind';
  readonly divergence: Divergence | null;
  /** Acknowledged additions after which there was no final read. */
  readonly unchecked: number;
  /** Processes whose last read, made after the last addition, is behind a later read by another. */
  readonly behind: readonly (number | string)[];
  /** The last reads, made after the last acknowledged addition, disagree. Unanswered additions can cause that. */
  readonly isDiffering: boolean;
}

export const isEventual = (model: RecordedModel): boolean =>
  model === 'eventual-set' || model === 'eventual-counter';

type Operations = readonly RecordedOperation[];

/** What a model says of one object's reads. */
interface Findings {
  readonly unexpected: readonly Divergence[];
  /** Of those reads, the ones that lack an addition that was known before they began. */
  stale(reads: Operations): readonly Divergence[];
}

export function judgeConvergence(history: RecordedHistory): ConvergenceJudgement {
  const { model, init, events } = history;
  const operations = operationsOf(events);
  const isMarked = ({ call, end }: RecordedOperation): boolean =>
    events[call]!.isFinal === true || events[end]!.isFinal === true;
  const found: Divergence[] = [];
  const behind = new Set<number | string>();
  let [unchecked, isRead, isUnsettled, isDiffering] = [0, false, false, false];
  for (const [key, own] of byKey(operations)) {
    const reads = own.filter(({ f, type }) => f === 'read' && type === 'ok');
    const adds = own.filter(({ f, type }) => f !== 'read' && type !== 'fail');
    const first = firstUnder(init, key);
    const findings =
      model === 'eventual-set'
        ? ofSet((first ?? []) as readonly unknown[], adds, reads)
        : ofCounter(Number(first), adds, reads);
    const marked = reads.filter(isMarked);
    const lastCall = (marked.at(-1) ?? reads.at(-1))?.call ?? -1;
    const final = marked.length > 0 ? marked : reads.filter(({ end }) => end > lastCall);
    const acknowledged = adds.filter(({ type }) => type === 'ok');
    const rest = acknowledged.reduce((last, { end }) => Math.max(last, end), -1);
    for (const divergence of findings.unexpected) found.push(divergence);
    for (const divergence of findings.stale(final)) {
      if (marked.length > 0 || operations[divergence.read]!.call > rest) found.push(divergence);
      else isUnsettled = true;
    }
    const last = marked.length > 0 ? marked : reads;
    const lastOfEach = [...new Map(last.map((read) => [read.process, read])).values()];
    const atRest = lastOfEach.filter(({ call }) => call > rest);
    for (const { read } of findings.stale(atRest)) behind.add(operations[read]!.process);
    isDiffering ||= new Set(atRest.map(stateOf)).size > 1;
    unchecked += acknowledged.filter(({ end }) => end > lastCall).length;
    isRead ||= reads.length > 0;
  }
  const endOf = ({ read }: Divergence): number => operations[read]!.end;
  const [divergence = null] = found.sort((a, b) => endOf(a) - endOf(b));
  const why = isUnsettled || !isRead ? 'unsettled' : 'behind';
  const isOpen = !divergence && (why === 'unsettled' || behind.size > 0);
  return {
    model,
    verdict: divergence ? 'violated' : isOpen ? 'unknown' : 'ok',
    ...(isOpen && { why }),
    operations: operations.length,
    firstBad: divergence && endOf(divergence),
    witness: null,
    steps: operations.length,
    divergence,
    unchecked,
    behind: [...behind],
    isDiffering,
  };
}

/** What a read showed, whatever the order of a set's elements. */
function stateOf({ answered }: RecordedOperation): string {
  const parts: readonly unknown[] = Array.isArray(answered) ? answered : [answered];
  return [...new Set(parts.map((part) => JSON.stringify(part)))].sort().join();
}

interface Element {
  readonly value: unknown;
  /** When its first addition began. */
  readonly call: number;
  /** The first operation to acknowledge or show it; null: none did, or it was there from the start. */
  source: RecordedOperation | null;
}

function ofSet(first: readonly unknown[], adds: Operations, reads: Operations): Findings {
  const elements = new Map<unknown, Element>(
    first.map((value) => [nameOf(value), { value, call: -1, source: null }]),
  );
  const shows = (element: Element, by: RecordedOperation): void => {
    if (element.call >= 0 && by.end < (element.source?.end ?? Infinity)) element.source = by;
  };
  for (const add of adds) {
    const { asked: value, call } = add;
    if (!elements.has(nameOf(value))) elements.set(nameOf(value), { value, call, source: null });
    shows(elements.get(nameOf(value))!, add);
  }
  const unexpected: Divergence[] = [];
  for (const read of reads) {
    for (const value of read.answered as readonly unknown[]) {
      const element = elements.get(nameOf(value));
      if (element && element.call < read.end) shows(element, read);
      else unexpected.push({ kind: 'unexpected', read: read.index, source: null, value });
    }
  }
  const stale = (those: Operations): Divergence[] =>
    those.flatMap(({ index: read, answered, call: began }) => {
      const shown = new Set((answered as readonly unknown[]).map(nameOf));
      for (const [name, { value, call, source }] of elements) {
        const isKnown = call < 0 || (source !== null && source.end < began);
        if (isKnown && !shown.has(name)) {
          return [{ kind: 'diverged', read, source: source?.index ?? null, value }];
        }
      }
      return [];
    });
  return { unexpected, stale };
}

/** The subset sums with one more addition. Null: they are too many, or rounding makes them depend on the order. */
function withAddition(sums: Set<number>, amount: number): Set<number> | null {
  if (amount === 0) return sums;
  for (const sum of Array.from(sums)) {
    if (!Number.isSafeInteger(sum + amount)) return null;
    sums.add(sum + amount);
  }
  return sums.size > SUMS ? null : sums;
}

function ofCounter(first: number, adds: Operations, reads: Operations): Findings {
  const unexpected: Divergence[] = [];
  // A replica may have heard of any part of the additions that have begun.
  let [low, high, next] = [first, first, 0];
  let sums = Number.isSafeInteger(first) ? new Set([first]) : null;
  for (const { index: read, answered, end } of reads.toSorted((a, b) => a.end - b.end)) {
    for (; next < adds.length && adds[next]!.call < end; next++) {
      const amount = Number(adds[next]!.asked);
      low += Math.min(0, amount);
      high += Math.max(0, amount);
      sums &&= withAddition(sums, amount);
    }
    const value = Math.min(high, Math.max(low, Number(answered)));
    if (value !== answered) unexpected.push({ kind: 'unexpected', read, source: null, value });
    else if (sums && !sums.has(value)) {
      unexpected.push({ kind: 'unexpected', read, source: null, value: null });
    }
  }
  const stale = (those: Operations): Divergence[] =>
    counterBreaches(first, adds, those).map(({ at: read, expected: value }) => {
      return { kind: 'diverged', read, source: null, value };
    });
  return { unexpected, stale };
}
