/**
 * Checks eventually consistent sets and counters, as the Maelstrom test tool does. No read may show
 * a value that was never added, and the final reads must show every add.
 *
 * A history can flag its final reads. If it flags none, a read counts as final if no other read
 * starts after it ends (as in Jepsen's set-full checker).
 *
 * A process may stop reading before the others do, so that its last read is not a final read. If
 * that read is stale, the verdict is unknown, because the replica that answered may have caught up
 * later.
 *
 * The replicas count as converged only if all final reads come after every acknowledged add, get an
 * answer, and agree.
 */
import { groupByKey, initialValueFor, recordedOperationsOf } from '../../history/recorded.ts';
import type { RecordedHistory, RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import type { Judgement } from '../judgement.ts';
import { toMapKey } from '../steps.ts';
import { findCounterBreaches, MAX_TRACKED_SUMS } from './counter.ts';

export interface ConvergenceBreach {
  /** `unexpected`: a read shows a value that was never added. `diverged`: a final read misses an add. */
  readonly kind: 'unexpected' | 'diverged';
  /** The index of the faulty read. */
  readonly read: number;
  /**
   * The index of an operation that proves `value` was added, such as an acknowledged add. Of
   * several such operations, it is the one that completed first. It is null if there is none.
   */
  readonly source: number | null;
  /**
   * For a set, this is the unexpected or missing element.
   *
   * For a counter, it is the possible total that is nearest to the value read. It is null if the
   * value read falls in a gap between possible totals, such as 3 when only 0 and 5 are possible.
   */
  readonly value: unknown;
}

export interface ConvergenceJudgement extends Judgement {
  /**
   * Why the check is undecided: no read came after the last add (`unsettled`), a final read got no answer
   * (`final-unanswered`), or a replica lags (`behind`).
   */
  readonly why?: 'unsettled' | 'final-unanswered' | 'behind';
  readonly divergence: ConvergenceBreach | null;
  /** The number of acknowledged adds that could not be checked, because no final read came after them. */
  readonly unchecked: number;
  /** The processes whose final read returned a stale value even though it began after the last add. */
  readonly behind: readonly (number | string)[];
  /**
   * True if reads made after the last acknowledged add returned different values. An add that got no reply can cause
   * this, by taking effect between the reads.
   */
  readonly isDiffering: boolean;
}

export const isEventuallyConsistentModel = (model: RecordedModel): boolean =>
  model === 'eventual-set' || model === 'eventual-counter';

type Operations = readonly RecordedOperation[];

interface ConvergenceFindings {
  readonly unexpected: readonly ConvergenceBreach[];
  /**
   * Returns a violation for each stale read in `reads`. A read is stale if it lacks an element that
   * was acknowledged or seen before the read began.
   */
  staleReadBreaches(reads: Operations): readonly ConvergenceBreach[];
}

/**
 * Checks that the final reads of a set or a counter show every acknowledged add, and that no read
 * shows a value that was never added.
 */
export function judgeConvergence(history: RecordedHistory): ConvergenceJudgement {
  const { model, init, events } = history;
  const operations = recordedOperationsOf(events);
  const markedCalls = finalCallsIn(events);
  const isMarked = ({ call }: RecordedOperation): boolean => markedCalls.has(call);
  const found: ConvergenceBreach[] = [];
  const behind = new Set<number | string>();
  let unchecked = 0;
  let isRead = false;
  let isUnsettled = false;
  let isDiffering = false;
  let isUnanswered = false;
  for (const [key, own] of groupByKey(operations)) {
    const reads = own.filter(({ f, type }) => f === 'read' && type === 'ok');
    const adds = own.filter(({ f, type }) => f !== 'read' && type !== 'fail');
    const first = initialValueFor(init, key);
    const findings =
      model === 'eventual-set'
        ? checkSet((first ?? []) as readonly unknown[], adds, reads)
        : checkCounter(Number(first), adds, reads);
    const marked = reads.filter(isMarked);
    const lastCall = (marked.at(-1) ?? reads.at(-1))?.call ?? -1;
    const final = marked.length > 0 ? marked : reads.filter(({ end }) => end > lastCall);
    const acknowledged = adds.filter(({ type }) => type === 'ok');
    const lastAddEnd = acknowledged.reduce((last, { end }) => Math.max(last, end), -1);
    for (const divergence of findings.unexpected) found.push(divergence);
    for (const divergence of findings.staleReadBreaches(final)) {
      if (marked.length > 0 || operations[divergence.read]!.call > lastAddEnd)
        found.push(divergence);
      else isUnsettled = true;
    }
    const asked = own.filter(({ f }) => f === 'read');
    const askedLast = asked.some(isMarked)
      ? asked.filter(isMarked)
      : asked.filter(({ call }) => call > lastAddEnd);
    isUnanswered ||= lastReadPerProcess(askedLast).some(({ type }) => type !== 'ok');
    const readsAfterAdds = (marked.length > 0 ? marked : lastReadPerProcess(reads)).filter(
      ({ call }) => call > lastAddEnd,
    );
    for (const { read } of findings.staleReadBreaches(readsAfterAdds))
      behind.add(operations[read]!.process);
    isDiffering ||= new Set(readsAfterAdds.map(stateOf)).size > 1;
    unchecked += acknowledged.filter(({ end }) => end > lastCall).length;
    isRead ||= reads.length > 0;
  }
  const endOf = ({ read }: ConvergenceBreach): number => operations[read]!.end;
  const [divergence = null] = found.sort((a, b) => endOf(a) - endOf(b));
  const doubts = [
    ['final-unanswered', isUnanswered],
    ['unsettled', isUnsettled || !isRead || unchecked > 0],
    ['behind', behind.size > 0 || isDiffering],
  ] as const;
  const why = divergence ? undefined : doubts.find(([, applies]) => applies)?.[0];
  return {
    model,
    verdict: divergence ? 'violated' : why ? 'unknown' : 'ok',
    ...(why && { why }),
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

/**
 * Returns the invocation index of each operation that is marked as final, whether the mark is on
 * its invocation or on its completion.
 */
function finalCallsIn(events: RecordedHistory['events']): ReadonlySet<number> {
  const calls = new Set<number>();
  const latestCall = new Map<number | string, number>();
  events.forEach(({ process, type, isFinal }, at) => {
    if (type === 'invoke') latestCall.set(process, at);
    if (isFinal) calls.add(latestCall.get(process)!);
  });
  return calls;
}

const lastReadPerProcess = (reads: Operations): Operations => [
  ...new Map(reads.map((read) => [read.process, read])).values(),
];

function stateOf({ answered }: RecordedOperation): string {
  const parts: readonly unknown[] = Array.isArray(answered) ? answered : [answered];
  return [...new Set(parts.map((part) => JSON.stringify(part)))].sort().join();
}

interface ObservedSetElement {
  readonly value: unknown;
  /**
   * The index of the event that invoked the first add of this element, or -1 for an initial
   * element.
   */
  readonly firstAddIndex: number;
  /**
   * The operation that first proved that the element is in the set: an acknowledged add, or a read
   * that returned the element, whichever completed first. It is null if there is no such operation,
   * or if the element was there from the start.
   */
  earliestWitness: RecordedOperation | null;
}

function checkSet(
  first: readonly unknown[],
  adds: Operations,
  reads: Operations,
): ConvergenceFindings {
  const elements = new Map<unknown, ObservedSetElement>(
    first.map((value) => [toMapKey(value), { value, firstAddIndex: -1, earliestWitness: null }]),
  );
  const recordWitness = (element: ObservedSetElement, by: RecordedOperation): void => {
    if (element.firstAddIndex >= 0 && by.end < (element.earliestWitness?.end ?? Infinity))
      element.earliestWitness = by;
  };
  for (const add of adds) {
    const { asked: value, call: firstAddIndex } = add;
    if (!elements.has(toMapKey(value)))
      elements.set(toMapKey(value), { value, firstAddIndex, earliestWitness: null });
    recordWitness(elements.get(toMapKey(value))!, add);
  }
  const unexpected: ConvergenceBreach[] = [];
  for (const read of reads) {
    for (const value of read.answered as readonly unknown[]) {
      const element = elements.get(toMapKey(value));
      if (element && element.firstAddIndex < read.end) recordWitness(element, read);
      else unexpected.push({ kind: 'unexpected', read: read.index, source: null, value });
    }
  }
  const staleReadBreaches = (readsToCheck: Operations): ConvergenceBreach[] =>
    readsToCheck.flatMap(({ index: read, answered, call: began }) => {
      const shown = new Set((answered as readonly unknown[]).map(toMapKey));
      for (const [name, { value, firstAddIndex, earliestWitness }] of elements) {
        const isKnown =
          firstAddIndex < 0 || (earliestWitness !== null && earliestWitness.end < began);
        if (isKnown && !shown.has(name)) {
          return [{ kind: 'diverged', read, source: earliestWitness?.index ?? null, value }];
        }
      }
      return [];
    });
  return { unexpected, staleReadBreaches };
}

/**
 * Updates a counter's possible values (`sums`) for an add that may or may not have taken effect. Returns null on
 * overflow or if there are too many values.
 */
function withAddition(sums: Set<number>, amount: number): Set<number> | null {
  if (amount === 0) return sums;
  for (const sum of Array.from(sums)) {
    if (!Number.isSafeInteger(sum + amount)) return null;
    sums.add(sum + amount);
  }
  return sums.size > MAX_TRACKED_SUMS ? null : sums;
}

function checkCounter(first: number, adds: Operations, reads: Operations): ConvergenceFindings {
  const unexpected: ConvergenceBreach[] = [];
  // Track the values that a read may return: the initial value plus any subset of the adds invoked
  // so far. `sums` lists these values, and `low` and `high` are their bounds.
  let low = first;
  let high = first;
  let next = 0;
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
  const staleReadBreaches = (readsToCheck: Operations): ConvergenceBreach[] =>
    findCounterBreaches(first, adds, readsToCheck).map(({ at: read, expected: value }) => {
      return { kind: 'diverged', read, source: null, value };
    });
  return { unexpected, staleReadBreaches };
}
