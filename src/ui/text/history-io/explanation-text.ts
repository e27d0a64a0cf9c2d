import { formatHistoryValue } from '../../../engine/internal.ts';
import { list } from '../format.ts';
import type { HistoryIoMessages } from './en.ts';

export interface ExplainedOperationLike {
  readonly process: number | string;
  readonly f: string;
  readonly key: string | null;
  readonly invokedValue: unknown;
  readonly returnedValue: unknown;
  readonly type: 'ok' | 'fail' | 'info';
  /** Indexes of the invoke and completion events (`end` is Infinity if unknown). Null if the history is untimed. */
  readonly at: { readonly call: number; readonly end: number } | null;
  /**
   * The numbers and times that the imported file gives to the operation's invocation and completion
   * events. Undefined if the file gives none.
   */
  readonly inFile?: Readonly<
    Record<'call' | 'end', { readonly event: number | null; readonly time: string | number | null }>
  >;
}

/** An ordering constraint between two operations, by index: `from` must come before `to`. */
interface OrderingEdge {
  readonly from: number;
  readonly to: number;
  readonly why: keyof HistoryIoMessages['explanation']['because'];
  /**
   * Set if `why` is `overwrite`: the index of the read that proves this order. That read came after
   * the write `from`, yet returned the value that `to` wrote, so `to` must have overwritten `from`.
   */
  readonly reader?: number;
  /**
   * Set if `from` is a stale read that missed the write `to`: the index of the older write whose
   * value the read returned instead.
   */
  readonly replaced?: number;
}

export interface ExplanationLike {
  readonly operations: readonly ExplainedOperationLike[];
  /** Why `operations[0]` must come both after and before `operations[1]`. Null if there is no such cycle. */
  readonly contradiction: {
    readonly after: readonly OrderingEdge[];
    readonly before: readonly OrderingEdge[];
  } | null;
  /** The kind of anomaly, if a read returned something that no ordering of the operations can explain. */
  readonly flaw: keyof HistoryIoMessages['explanation']['flaws'] | null;
  /**
   * The index of the operation with the invalid result. `validResults` lists the results that would
   * have been valid.
   */
  readonly offendingIndex: number;
  readonly validResults: readonly unknown[];
  /** The value that the anomaly `flaw` is about, such as a list element or a total. */
  readonly value?: unknown;
  /** The elements of a set that the proof is restricted to, if it concerns only some of them. */
  readonly elements?: readonly unknown[];
}

/** Returns the label of the operation at index `at` in a proof: A to Z, then A1, B1 and so on. */
export function operationLetter(at: number): string {
  const name = String.fromCharCode(65 + (at % 26));
  return at < 26 ? name : `${name}${Math.floor(at / 26)}`;
}

export function explanationSentences(words: HistoryIoMessages, result: ExplanationLike): string[] {
  return [
    ...operationSentences(words, result.operations, result.elements),
    ...reasonSentences(words, result),
  ];
}

export function operationSentences(
  words: HistoryIoMessages,
  operations: readonly ExplainedOperationLike[],
  elements?: readonly unknown[],
): string[] {
  return operations.map((operation, at) => {
    const { process, inFile } = operation;
    const who = {
      operationLabel: operationLetter(at),
      description: operationNotation(words, operation, elements),
      process: String(process).trim() === '' ? formatHistoryValue(process) : String(process),
    };
    const [call, end] = operationEventNumbers(operation) ?? [null, null];
    if (call === null)
      return end === null
        ? words.operation.ofSession(who)
        : words.operation.endsAt({ ...who, endEvent: String(end) });
    const times = [inFile?.call.time ?? [], inFile?.end.time ?? []].flat();
    return words.operation.is({
      ...who,
      startEvent: String(call),
      endEvent: end === null ? null : String(end),
      times: times.length > 0 ? ` (time ${times.join('–')})` : '',
    });
  });
}

/**
 * Returns the event numbers of an operation's invocation and completion. A number is null if the
 * file does not have that event.
 */
export function operationEventNumbers({ at, inFile }: ExplainedOperationLike) {
  if (inFile) return [inFile.call.event, inFile.end.event] as const;
  return at && ([at.call, at.end === Infinity ? null : at.end] as const);
}

const MOST_RESULTS = 4;

/**
 * Lists a few of the results that would have been valid, and says how many more there are. Values
 * that were written by other operations in the proof are listed first.
 */
function resultsText({ explanation: say }: HistoryIoMessages, result: ExplanationLike): string {
  const all = result.validResults.map(formatHistoryValue);
  if (all.length <= MOST_RESULTS) return list(all, say.or);
  const written = new Set(
    result.operations.map(({ invokedValue }) => formatHistoryValue(invokedValue)),
  );
  const few = all
    .toSorted((a, b) => Number(written.has(b)) - Number(written.has(a)))
    .slice(0, MOST_RESULTS - 1);
  return list([...few, say.more({ moreCount: String(all.length - few.length) })], say.or);
}

/** Returns the sentences that explain why a proof's operations cannot be put into a valid order. */
export function reasonSentences(words: HistoryIoMessages, result: ExplanationLike): string[] {
  const { validResults, offendingIndex } = result;
  const say = words.explanation;
  const why = reason(words, result);
  if (validResults.length === 0) return [why];
  return [
    why,
    say.fine({
      operation: operationLetter(offendingIndex),
      validResults: resultsText(words, result),
    }),
  ];
}

function reason(words: HistoryIoMessages, result: ExplanationLike): string {
  const { operations, contradiction, flaw } = result;
  const say = words.explanation;
  if (flaw)
    return say.flaws[flaw]({
      operation: operationLetter(0),
      otherOperation: operationLetter(1),
      evidenceValue: formatHistoryValue(result.value),
    });
  if (contradiction) {
    const because = (edges: readonly OrderingEdge[]): string =>
      list(
        edges.map((edge) => becauseText(words, edge)),
        say.and,
      );
    const { after, before } = contradiction;
    const operation = operationLetter(0);
    const otherOperation = operationLetter(1);
    return say.contradiction({
      operation,
      otherOperation,
      afterReason: because(after),
      beforeReason: because(before),
    });
  }
  const all = operations.map((_, at) => operationLetter(at));
  if (all.length === 1) return say.alone({ operation: all[0]! });
  return say.together({ operationNames: list(all, say.and) });
}

function becauseText({ explanation }: HistoryIoMessages, because: OrderingEdge): string {
  const { from, to, why, reader, replaced } = because;
  const edge = { earlierOperation: operationLetter(from), laterOperation: operationLetter(to) };
  if (reader !== undefined) return explanation.missed({ ...edge, reader: operationLetter(reader) });
  if (replaced !== undefined)
    return explanation.replaced({ ...edge, writer: operationLetter(replaced) });
  return explanation.because[why](edge);
}

const ASKS = new Set(['read', 'r', 'get', 'dequeue']);

/** Formats an operation in history notation: `read x → 3`, `cas [0,1] (refused)`. */
export function operationNotation(
  words: HistoryIoMessages,
  operation: ExplainedOperationLike,
  elements?: readonly unknown[],
): string {
  const { f, key, invokedValue, returnedValue, type } = operation;
  if (
    elements &&
    f === 'read' &&
    Array.isArray(returnedValue) &&
    returnedValue.length > MOST_RESULTS
  )
    return `${actText(f, key, null, false)} → ${setText(words, returnedValue, elements)}`;
  const value = type === 'ok' ? (returnedValue ?? invokedValue ?? null) : (invokedValue ?? null);
  const text =
    f === 'txn' && isSteps(value)
      ? `[${value.map(([step, of, result]) => actText(step, of, result, type === 'ok')).join(', ')}]`
      : actText(f, key, value, type === 'ok');
  if (type === 'ok') return text;
  return `${text} (${type === 'fail' ? words.operation.refused : words.operation.unanswered})`;
}

/**
 * Summarizes a large set by its size and by which of `elements` it contains, e.g. `16 elements,
 * without 1075`.
 */
function setText(words: HistoryIoMessages, set: readonly unknown[], elements: readonly unknown[]) {
  const held = new Set(set.map(formatHistoryValue));
  const listOf = (isHeld: boolean): string =>
    elements
      .map(formatHistoryValue)
      .filter((element) => held.has(element) === isHeld)
      .join(', ');
  return words.operation.set({
    size: String(set.length),
    present: listOf(true),
    absent: listOf(false),
  });
}

type Step = readonly [f: string, key: string, value: unknown];

const isSteps = (value: unknown): value is readonly Step[] =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((step) => Array.isArray(step) && step.length === 3);

function actText(f: string, key: string | null, value: unknown, result: boolean): string {
  const name = key === null ? f : `${f} ${key}`;
  if (ASKS.has(f)) return result ? `${name} → ${formatHistoryValue(value)}` : name;
  return value === null ? name : `${name} ${formatHistoryValue(value)}`;
}
