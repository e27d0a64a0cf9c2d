/**
 * Proves a violation in a set by the few elements that clash. A read depends on every addition that it shows, so a proof
 * over whole reads lists them all. If a set is linearizable, so is its restriction to any of its elements.
 */
import { judgeLinearizable, operationsOf } from '../../../engine/internal.ts';
import type { JudgeOptions, RecordedEvent, RecordedHistory } from '../../../engine/internal.ts';
import { explainHistory, operationDescriber } from '../../../formats/history/explain.ts';
import type { Explanation } from '../../../formats/history/explain.ts';

const nameOf = (element: unknown): string => JSON.stringify(element);

const elementsOf = ({ f, value }: RecordedEvent): readonly unknown[] =>
  f !== 'read' ? [value] : Array.isArray(value) ? value : [];

interface Restriction {
  readonly history: RecordedHistory;
  /** Each event's position in the whole history. */
  readonly positions: readonly number[];
}

function restricted(
  { history, positions }: Restriction,
  elements: readonly unknown[],
): Restriction {
  const names = new Set(elements.map(nameOf));
  const only = (list: unknown): unknown =>
    Array.isArray(list) ? list.filter((one) => names.has(nameOf(one))) : list;
  const isKeptByProcess = new Map<RecordedEvent['process'], boolean>();
  const retained = [...history.events.entries()].filter(([, { process, type, f, value }]) => {
    if (type === 'invoke') isKeptByProcess.set(process, f === 'read' || names.has(nameOf(value)));
    return isKeptByProcess.get(process);
  });
  const events = retained.map(([, one]) =>
    one.f === 'read' ? { ...one, value: only(one.value) } : one,
  );
  return {
    history: { ...history, init: only(history.init), events },
    positions: retained.map(([at]) => positions[at]!),
  };
}

/** A search for a shorter proof must not cost more than the verdict did. */
const STEPS_PER_TRY = 200_000;
const MOST_TRIES = 120;

/** Drops elements by halves, for as long as the violation remains. */
function clashOf(whole: Restriction) {
  const all = whole.history.events.flatMap(elementsOf);
  let elements = [...new Map(all.map((one) => [nameOf(one), one])).values()];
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

/** Null if no shorter proof was found. */
export function setProof(
  history: RecordedHistory,
  firstBad: number,
  options: JudgeOptions,
): Explanation | null {
  if (!Array.isArray(history.init)) return null;
  const events = history.events.slice(0, firstBad + 1);
  const clash = clashOf({ history: { ...history, events }, positions: [...events.keys()] });
  const { witness } = judgeLinearizable(clash.history, {
    maxSteps: options.maxSteps ?? 4 * STEPS_PER_TRY,
  });
  if (!witness) return null;
  const proof = explainHistory(witness, operationsOf(clash.history.events));
  const operations = operationsOf(history.events);
  const indexByCall = new Map(operations.map(({ call }, index) => [call, index]));
  const describe = operationDescriber(operations);
  return {
    ...proof,
    operations: proof.operations.map(({ at }) =>
      describe(indexByCall.get(clash.positions[at!.call]!)!),
    ),
    // They would be answers of the restricted set.
    validResults: [],
    elements: clash.elements,
  };
}
