/** Finds the operations counted by a metric, using the flag bits (`OPERATION_FLAG`) that the engine set on them. */
import { OPERATION_FLAG } from '../../engine/internal.ts';
import type { State } from '../../app/state/state.ts';

type Summary = Pick<State['summary'], 'operations' | 'meters'>;

/** Returns the ids of the operations that have the flag `mark`. */
export function flaggedOperationIds(
  { operations, meters }: Summary,
  mark: keyof typeof OPERATION_FLAG,
): number[] {
  const bit = OPERATION_FLAG[mark];
  return operations.flatMap(({ id }, at) => (((meters.marks[at] ?? 0) & bit) === 0 ? [] : [id]));
}
