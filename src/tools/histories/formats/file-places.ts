/**
 * Adds to each operation in an explanation its event numbers and times in the file. The checker's
 * own positions can differ from these, because events may have been reordered or added.
 */
import type { BuiltHistory } from './built-history.ts';
import type { Explanation } from '../../../formats/history/explain.ts';

export function withFilePositions(
  explanation: Explanation,
  { eventNumbers, timing }: BuiltHistory,
): Explanation {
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
