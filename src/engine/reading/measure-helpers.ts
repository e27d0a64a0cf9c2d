/**
 * The types and helpers that measures share. A measure is a function that computes one number from
 * a run, and a reading is built from one or more measures.
 */
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { selectOperations, resolveSymbolicTime } from './select.ts';
import type { OperationFilter, MeasureName, SymbolicTime } from './types.ts';
import type { MeasureParameters, ReadingResult } from './types.ts';

export type Operations = readonly OperationRecord[];

/**
 * The signature of each measure's function, which measures `run` with the `given` parameters. `own`
 * is the user's run, and is normally the same as `run`. If the reading asks about another mode or
 * configuration, `run` is a rerun with that change.
 */
export type MeasureFunctions = {
  readonly [M in MeasureName]: (
    run: Simulation,
    given: MeasureParameters[M],
    own: Simulation,
  ) => ReadingResult;
};

/** Creates a measure's result from its value and the operations behind that value. */
export const toReadingResult = (
  value: number | null,
  operations: Operations = [],
): ReadingResult => ({
  value,
  operations: operations.map(({ id }) => id),
});
/** Creates a measure's result whose value is the number of `operations`. */
export const toCountResult = (operations: Operations): ReadingResult =>
  toReadingResult(operations.length, operations);

/**
 * Returns the longest time among the operations, in milliseconds, and the operation that took it.
 */
export function longestTimeResult(
  all: Operations,
  timeOfOne: (record: OperationRecord) => Micros,
): ReadingResult {
  if (all.length === 0) return toReadingResult(null);
  const worst = all.reduce((a, b) => (timeOfOne(b) > timeOfOne(a) ? b : a));
  return toReadingResult(timeOfOne(worst) / 1000, [worst]);
}

/**
 * Returns the milliseconds from the moment `since` to `time`. Returns null if `time` is null, or if
 * the run has not reached that moment yet.
 */
export function msSince(run: Simulation, since: SymbolicTime, time: Micros | null): number | null {
  const start = resolveSymbolicTime(since, run);
  return time === null || start > run.now ? null : (time - start) / 1000;
}

export const selectFinishedOperations = (run: Simulation, filter: OperationFilter): Operations =>
  selectOperations(run, filter).filter(({ outcome }) => outcome !== null);

/** Returns the operations that match `filter` and have one of the `ids`. */
export const selectOperationsWithIds = (
  run: Simulation,
  filter: OperationFilter,
  ids: readonly number[],
): Operations => {
  const wanted = new Set(ids);
  return selectOperations(run, filter).filter(({ id }) => wanted.has(id));
};
