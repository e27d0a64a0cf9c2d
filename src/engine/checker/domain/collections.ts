/**
 * Checks grow-only sets and unique ids. Once an element of a set is acknowledged or read, every
 * later read must contain it. The violations are named as in Jepsen's set-full checker. A missing
 * element is "stale" if it reappears, and "lost" if it does not. An element that nobody tried to
 * add is "unexpected".
 */
import { initialValueFor } from '../../history/recorded.ts';
import type { RecordedOperation } from '../../history/recorded.ts';
import { successfulOperations, summariseBreaches } from './invariant.ts';
import type { InvariantBreach, InvariantJudgement } from './invariant.ts';

type SetBreach = 'lost' | 'duplicate' | 'unexpected';

export interface SetJudgement extends InvariantJudgement<SetBreach> {
  /** The number of elements that had been acknowledged or read, but were temporarily missing from later reads. */
  readonly stale: number;
  /**
   * The number of acknowledged elements that could not be checked, because no read came after they
   * were added.
   */
  readonly neverRead: number;
}

interface CollectionElement {
  readonly id: string;
  /** The element's value as JSON. */
  readonly valueJson: string;
  /** The key of the set that contains the element. */
  readonly key: string | null;
  /** The index of the first event that showed the element to be in the set. */
  readonly firstSeenIndex: number;
  /** The index of the operation that produced the event at `firstSeenIndex`. */
  readonly firstSeenBy: number;
}

interface ReadResult {
  readonly read: RecordedOperation;
  readonly returnedElements: ReadonlySet<CollectionElement>;
}

const idOf = ({ key }: RecordedOperation, value: unknown): string => JSON.stringify([key, value]);

/** Checks that no element of a set is lost, or is read without having been added. */
export function judgeSet(
  operations: readonly RecordedOperation[],
  init: unknown = [],
): SetJudgement {
  const answers = successfulOperations(operations);
  const { elements, duplicates } = elementsOf(answers);
  const reads = new Map<string | null, ReadResult[]>();
  for (const read of answers.filter(({ f }) => f === 'read').toSorted((a, b) => a.call - b.call)) {
    const returnedElements = new Set(
      valuesIn(read).map((value) => elements.get(idOf(read, value))!),
    );
    const same = reads.get(read.key);
    if (same) same.push({ read, returnedElements });
    else reads.set(read.key, [{ read, returnedElements }]);
  }
  // Collect the elements that any operation tried to remove. The remove may have taken effect, so a
  // read is allowed to omit these elements.
  const removed = new Set(
    operations.filter(({ f }) => f === 'remove').map((remove) => idOf(remove, remove.asked)),
  );
  const known = new Set(
    operations.flatMap((operation) =>
      operation.f === 'add' ? idOf(operation, operation.asked) : [],
    ),
  );
  for (const [key, [first]] of reads)
    for (const value of [initialValueFor(init, key) ?? []].flat())
      known.add(idOf(first!.read, value));
  const unexpected = [...elements.values()]
    .filter(({ id }) => !known.has(id))
    .map((element) => breachOf('unexpected', element, element.firstSeenBy));
  const required = [...elements.values()].filter(({ id }) => known.has(id) && !removed.has(id));
  const lost: InvariantBreach<SetBreach>[] = [];
  let checked = 0;
  let stale = 0;
  for (const element of required) {
    let missed: RecordedOperation | null = null;
    let last: RecordedOperation | null = null;
    for (const { read, returnedElements } of reads.get(element.key) ?? []) {
      const there = returnedElements.has(element);
      if (!there && read.call <= element.firstSeenIndex) continue;
      last = read;
      if (!there) missed = read;
    }
    if (last) checked++;
    if (!missed) continue;
    if (missed === last) lost.push(breachOf('lost', element, missed.index));
    else stale++;
  }
  const neverRead = required.length - checked;
  return {
    ...summariseBreaches(checked + unexpected.length, [...unexpected, ...lost, ...duplicates]),
    stale,
    neverRead,
  };
}

function elementsOf(answers: readonly RecordedOperation[]) {
  const elements = new Map<string, CollectionElement>();
  const duplicates: InvariantBreach<SetBreach>[] = [];
  for (const answer of answers) {
    const { key, end, index } = answer;
    const shown = new Set<string>();
    for (const value of valuesIn(answer)) {
      const id = idOf(answer, value);
      let element = elements.get(id);
      if (!element) {
        element = {
          id,
          valueJson: JSON.stringify(value),
          key,
          firstSeenIndex: end,
          firstSeenBy: index,
        };
        elements.set(id, element);
      }
      if (shown.has(id)) duplicates.push(breachOf('duplicate', element, index));
      shown.add(id);
    }
  }
  return { elements, duplicates };
}

function valuesIn({ f, asked, answered }: RecordedOperation): readonly unknown[] {
  if (f === 'read') return answered as readonly unknown[];
  return f === 'add' ? [asked] : [];
}

function breachOf(
  kind: SetBreach,
  { valueJson, firstSeenBy }: CollectionElement,
  at: number,
): InvariantBreach<SetBreach> {
  return {
    kind,
    at,
    blame: firstSeenBy === at ? [] : [firstSeenBy],
    of: valueJson,
    found: null,
    expected: null,
  };
}

/** Checks that no two `generate` operations returned the same id. */
export function judgeUniqueIds(
  operations: readonly RecordedOperation[],
): InvariantJudgement<'twice'> {
  const first = new Map<string, number>();
  const breaches: InvariantBreach<'twice'>[] = [];
  let checked = 0;
  for (const { f, answered, index } of successfulOperations(operations)) {
    if (f !== 'generate') continue;
    checked++;
    const of = JSON.stringify(answered);
    const before = first.get(of);
    if (before === undefined) first.set(of, index);
    else breaches.push({ kind: 'twice', at: index, blame: [before], of, found: 2, expected: 1 });
  }
  return summariseBreaches(checked, breaches);
}
