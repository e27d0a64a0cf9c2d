/**
 * Improves the explanation of a violation in which an operation read a value that no successful
 * write stored. It looks for a failed write of that value.
 */
import { initialValueFor } from '../../../engine/internal.ts';
import type { RecordedOperation } from '../../../engine/internal.ts';
import { createOperationDescriber } from '../../../formats/history/explain.ts';
import type { ExplainedOperation, HistoryExplanation } from '../../../formats/history/explain.ts';
import { isTransaction } from '../../../formats/history/transaction-steps.ts';

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Returns the [key, value] pairs of a transaction's reads (`r`) or writes (`w`). */
const stepsOf = (value: unknown, kind: 'r' | 'w'): readonly unknown[] =>
  (isTransaction(value) ? value : []).flatMap(([f, ...rest]) =>
    String(f).startsWith(kind) ? [rest] : [],
  );

function valuesWritten({ f, asked }: RecordedOperation): readonly unknown[] {
  if (f === 'txn') return stepsOf(asked, 'w');
  if (f === 'cas') return itemsOf(asked).slice(1);
  return ['write', 'put', 'append', 'update', 'add', 'broadcast', 'enqueue'].includes(f)
    ? [asked]
    : [];
}

function hasSeen({ f, invokedValue, returnedValue }: ExplainedOperation, value: unknown): boolean {
  if (f === 'get') return value !== '' && String(returnedValue).includes(String(value));
  if (f === 'txn') return stepsOf(returnedValue, 'r').some((step) => isSame(step, value));
  if (f === 'cas' || f === 'update')
    return isSame(itemsOf(returnedValue ?? invokedValue)[0], value);
  return [returnedValue, ...itemsOf(returnedValue)].some((seen) => isSame(seen, value));
}

const UNEXPLAINED: readonly HistoryExplanation['flaw'][] = [
  null,
  'thin-air',
  'unexpected-element',
  'unproven',
];

/**
 * If the offending operation read a value that only a failed write tried to store, returns an
 * explanation that names that write. Otherwise returns `explanation` unchanged.
 */
export function traceToFailedWrite(
  explanation: HistoryExplanation,
  operations: readonly RecordedOperation[],
  init: unknown,
): HistoryExplanation {
  const reader = explanation.operations[explanation.offendingIndex];
  if (
    !reader?.at ||
    reader.type !== 'ok' ||
    explanation.contradiction ||
    !UNEXPLAINED.includes(explanation.flaw)
  )
    return explanation;
  const { end } = reader.at;
  const begun = operations.filter(({ key, call }) => key === reader.key && call < end);
  const first = initialValueFor(init, reader.key);
  const explained = new Set(
    [
      first,
      ...itemsOf(first),
      ...begun.filter(({ type }) => type !== 'fail').flatMap(valuesWritten),
    ].map((value) => JSON.stringify(value)),
  );
  // Do not blame a failed write if the read's value is valid anyway. For example, a valid string
  // may contain the failed write's value by chance.
  const isRight = (value: unknown): boolean =>
    explained.has(JSON.stringify(value)) ||
    (reader.f === 'txn' &&
      isSame(initialValueFor(init, String(itemsOf(value)[0])), itemsOf(value)[1])) ||
    explanation.validResults.some((returnedValue) => hasSeen({ ...reader, returnedValue }, value));
  const failed = begun.findLast(
    (operation) =>
      operation.type === 'fail' &&
      valuesWritten(operation).some((value) => hasSeen(reader, value) && !isRight(value)),
  );
  if (!failed) return explanation;
  const pair = [reader, createOperationDescriber(operations)(failed.index)];
  return { ...explanation, operations: pair, offendingIndex: 0, flaw: 'refused' };
}
