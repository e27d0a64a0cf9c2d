/**
 * Checks a system's readings (named numbers measured from a run), and the conditions and scoreboard
 * columns that refer to them.
 */
import { fieldConflictFailure } from '../validation/checks.ts';
import { validationFailure } from '../validation/problem.ts';
import { OUTCOME_LITERALS } from '../reading/conditions.ts';
import type { ReadingCondition } from '../reading/conditions.ts';
import { needsRerun, measurementsIn } from '../reading/definitions.ts';
import { MAX_MEASUREMENTS_PER_READING, checkFilterNames } from '../reading/schema.ts';
import type { Scenario } from '../scenario/types.ts';
import type { ScoreboardColumn } from './controls.ts';
import { knownIdsByKind } from './known-ids.ts';
import { checkIdIsKnown } from './reference-checks.ts';
import type { CheckResults } from './reference-checks.ts';
import type { PolledCondition, SystemRecord } from './system.ts';

/** Checks that the system defines a reading called `name`. */
export function checkReading(system: SystemRecord, name: string, path: string) {
  return checkIdIsKnown('reading', name, Object.keys(system.readings), path);
}

export function checkCondition(system: SystemRecord, [name, , to]: ReadingCondition, path: string) {
  const problem = checkReading(system, name, `${path}.0`);
  if (problem || typeof to !== 'string') return problem;
  // If a condition compares with a string, that string must name a reading. Reject outcome names
  // such as `ok`, which would be ambiguous here.
  if (OUTCOME_LITERALS.includes(to))
    return validationFailure('out-of-range', `${path}.2`, {
      expected: 'operand',
      received: `"${to}"`,
    });
  return checkReading(system, to, `${path}.2`);
}

export function* checkColumns(
  system: SystemRecord,
  columns: readonly ScoreboardColumn[],
  path: string,
): CheckResults {
  for (const [i, { reading, must, goal, related = [] }] of columns.entries()) {
    const column = `${path}.${i}`;
    yield (
      checkReading(system, reading, `${column}.reading`) ||
      (must && checkCondition(system, must, `${column}.must`)) ||
      (goal && checkCondition(system, goal, `${column}.goal`))
    );
    yield* related.map((id, j) => checkReading(system, id, `${column}.related.${j}`));
  }
}

/**
 * Checks a condition that is polled until it holds. Its reading must not be measured under another
 * mode or strategy, because each poll would then have to simulate a second run.
 */
export function checkPolledCondition(
  system: SystemRecord,
  { reading }: PolledCondition,
  path: string,
) {
  const problem = checkReading(system, reading, `${path}.reading`);
  if (problem) return problem;
  const other = measurementsIn(system.readings[reading]!).find(needsRerun);
  const field = other?.strategy === undefined ? 'mode' : 'strategy';
  return other && fieldConflictFailure(path, 'either', `readings.${reading}.${field}`);
}

export function* checkReadings(system: SystemRecord, scenarios: Scenario[]): CheckResults {
  const all = Object.entries(system.readings);
  const priced = all.flatMap(([name, { price }]) => (price === undefined ? [] : name));
  const ids = new Map([...knownIdsByKind(scenarios), ['priceOf', priced]]);
  for (const [name, reading] of all) {
    yield measurementsIn(reading).length > MAX_MEASUREMENTS_PER_READING
      ? validationFailure('too-large', `readings.${name}`, {
          limit: MAX_MEASUREMENTS_PER_READING,
          of: 'items',
        })
      : checkFilterNames(reading, ids, `readings.${name}`);
  }
}
