/**
 * Annotates the operations in a violation's explanation with their event numbers and times, as the
 * file gives them. The positions that the checker reports can differ from the file's, because
 * events may have been reordered or added.
 */
import type { BuiltHistory } from './built-history.ts';
import type { HistoryExplanation } from '../../../formats/history/explain.ts';

/** Adds to each operation the event numbers and times that it has in the imported file. */
export function withFilePositions(
  explanation: HistoryExplanation,
  { eventNumbers, timing }: BuiltHistory,
): HistoryExplanation {
  const placeOf = (at: number) => ({
    event: eventNumbers[at] ?? null,
    time: timing?.stamps[at]?.writtenTime ?? null,
  });
  return {
    ...explanation,
    operations: explanation.operations.map((operation) =>
      operation.at
        ? {
            ...operation,
            inFile: { call: placeOf(operation.at.call), end: placeOf(operation.at.end) },
          }
        : operation,
    ),
  };
}
