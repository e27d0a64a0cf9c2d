/**
 * Finds a short proof that a set's history is not linearizable.
 *
 * A read of a set depends on the addition of every element that it returns, so a direct proof would
 * list all those additions. Most of them can be left out, however. Ignoring elements never makes a
 * linearizable history non-linearizable. So if a violation remains when elements are ignored, the
 * whole history has a violation too.
 *
 * This module removes elements for as long as the violation remains, and explains the violation on
 * those that are left.
 */
import { judgeLinearizable, recordedOperationsOf } from '../../../engine/internal.ts';
import type { JudgeOptions, RecordedEvent, RecordedHistory } from '../../../engine/internal.ts';
import {
  explainViolationFromWitness,
  createOperationDescriber,
} from '../../../formats/history/explain.ts';
import type { HistoryExplanation } from '../../../formats/history/explain.ts';

const nameOf = (element: unknown): string => JSON.stringify(element);

const elementsOf = ({ f, value }: RecordedEvent): readonly unknown[] =>
  f !== 'read' ? [value] : Array.isArray(value) ? value : [];

interface Restriction {
  readonly history: RecordedHistory;
  /** For each event that was kept, its position in the whole history. */
  readonly positions: readonly number[];
}

function restricted(
  { history, positions }: Restriction,
  elements: readonly unknown[],
): Restriction {
  const names = new Set(elements.map(nameOf));
  const only = (list: unknown): unknown =>
    Array.isArray(list) ? list.filter((element) => names.has(nameOf(element))) : list;
  const isKeptByProcess = new Map<RecordedEvent['process'], boolean>();
  const retained = [...history.events.entries()].filter(([, { process, type, f, value }]) => {
    if (type === 'invoke') isKeptByProcess.set(process, f === 'read' || names.has(nameOf(value)));
    return isKeptByProcess.get(process);
  });
  const events = retained.map(([, event]) =>
    event.f === 'read' ? { ...event, value: only(event.value) } : event,
  );
  return {
    history: { ...history, init: only(history.init), events },
    positions: retained.map(([at]) => positions[at]!),
  };
}

/**
 * The limits on each check and on the number of checks, so that shortening the proof does not take
 * longer than finding the verdict.
 */
const STEPS_PER_TRY = 200_000;
const MOST_TRIES = 120;

/**
 * Returns the history restricted to a small set of elements on which it still has a violation. It
 * tries to remove chunks of elements, and halves the chunk size after each pass.
 */
function shrinkToConflictingElements(whole: Restriction) {
  const all = whole.history.events.flatMap(elementsOf);
  let elements = [...new Map(all.map((element) => [nameOf(element), element])).values()];
  let part = whole;
  let tries = 0;
  for (
    let piece = Math.ceil(elements.length / 2);
    piece > 0;
    piece = piece > 1 ? Math.ceil(piece / 2) : 0
  ) {
    for (let at = 0; at < elements.length && elements.length > 1 && tries++ < MOST_TRIES;) {
      const rest = elements.toSpliced(at, piece);
      const smaller = restricted(part, rest);
      const { verdict } = judgeLinearizable(smaller.history, {
        explained: false,
        maxSteps: STEPS_PER_TRY,
      });
      if (verdict === 'violated') {
        part = smaller;
        elements = rest;
      } else at += piece;
    }
  }
  return { ...part, elements };
}

/**
 * Explains a violation in a set's history with as few elements as possible. Returns null if no such
 * proof is found.
 */
export function findShortSetProof(
  history: RecordedHistory,
  firstBad: number,
  options: JudgeOptions,
): HistoryExplanation | null {
  if (!Array.isArray(history.init)) return null;
  const events = history.events.slice(0, firstBad + 1);
  const clash = shrinkToConflictingElements({
    history: { ...history, events },
    positions: [...events.keys()],
  });
  const { witness } = judgeLinearizable(clash.history, {
    maxSteps: options.maxSteps ?? 4 * STEPS_PER_TRY,
  });
  if (!witness) return null;
  const proof = explainViolationFromWitness(witness, recordedOperationsOf(clash.history.events));
  const operations = recordedOperationsOf(history.events);
  const indexByCall = new Map(operations.map(({ call }, index) => [call, index]));
  const describe = createOperationDescriber(operations);
  return {
    ...proof,
    operations: proof.operations.map(({ at }) =>
      describe(indexByCall.get(clash.positions[at!.call]!)!),
    ),
    // Leave out the results that the read could validly have returned. They were computed from only
    // a few of the set's elements, and would be wrong for the whole set.
    validResults: [],
    elements: clash.elements,
  };
}
