/** Says where a proof's operations stand in the file. The checker may have seen events in another order, or more of them. */
import type { BuiltHistory } from './builder.ts';
import type { Explanation } from '../../../formats/history/explain.ts';

export function withFilePlaces(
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
