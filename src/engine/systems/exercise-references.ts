import { checkRunReferences } from '../scenario/references/check.ts';
import { fieldConflictFailure } from '../validation/checks.ts';
import { checkIdIsKnown, failureAtPath, idsOf, checkUniqueIds } from './reference-checks.ts';
import type { CheckResults } from './reference-checks.ts';
import { runOfSystem } from './runs.ts';
import type { SetupResolver } from './setup-resolver.ts';
import type { SystemRecord } from './system.ts';

/**
 * Checks that each option of a system's exercise produces a valid run. `variants` lists the
 * variants that the page can play.
 */
export function* checkExercise(
  system: SystemRecord,
  resolver: SetupResolver,
  variants: readonly string[],
): CheckResults {
  const { exercise, demos = [], readings } = system;
  if (!exercise) return;
  const { options, price, timeline = [] } = exercise;
  const strategies = Object.keys(system.scenario.strategies ?? {});
  yield demos.length === 0 && fieldConflictFailure('exercise', 'together', 'demos');
  yield checkIdIsKnown('reading', price, Object.keys(readings), 'exercise.price');
  yield* checkUniqueIds(idsOf(options), (i) => `exercise.options.${i}.id`);
  for (const [i, intervention] of timeline.entries())
    yield (
      intervention.at > exercise.at &&
      fieldConflictFailure(`exercise.timeline.${i}.at`, 'above', 'exercise.at')
    );
  for (const [i, option] of options.entries()) {
    const path = `exercise.options.${i}`;
    const unknown =
      checkIdIsKnown('variant', option.variant, variants, `${path}.variant`) ||
      checkIdIsKnown('strategy', option.strategy, strategies, `${path}.strategy`);
    yield unknown;
    if (unknown) continue;
    const run = runOfSystem(system, option, 1);
    const settings = [...run.settings, ...(option.settings ?? [])];
    const scenario = resolver.resolve(system, { settings }, option.variant);
    yield failureAtPath(`${path}.settings`, scenario);
    if (!scenario.ok) continue;
    yield (
      exercise.at > scenario.value.duration &&
      fieldConflictFailure('exercise.at', 'above', 'scenario.duration')
    );
    const found = checkRunReferences({ ...run, interventions: [...timeline] }, scenario.value);
    yield (
      found &&
      failureAtPath(found.problem.path.replace('interventions', 'exercise.timeline'), found)
    );
  }
}
