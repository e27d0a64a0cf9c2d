/**
 * Wraps engine functions for the public library. Inside the app, the engine receives only data that
 * has already been migrated and normalised. The library's callers may pass raw data, so these
 * wrappers take care of that.
 */
import { migrateRun } from '../migrations/index.ts';
import * as strict from '../scenario/schema.ts';
import type { Parsed } from '../validation/problem.ts';
import { normalizeRunSpelling, respelledScenario } from './respell.ts';
import type { Run } from '../scenario/types.ts';
import type { SimulationOptions } from '../simulation/options.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { createSimulation as create } from './create.ts';

const lenient =
  <T>(parse: (data: unknown) => Parsed<T>, respelled: (data: unknown) => unknown) =>
  (data: unknown): Parsed<T> => {
    const parsed = parse(data);
    // If parsing fails, normalise the spelling and try again. Do not try again if the data is too
    // large. The normaliser is recursive, so deeply nested data could overflow the stack.
    return parsed.ok || parsed.problem.kind === 'too-large' ? parsed : parse(respelled(data));
  };

/**
 * Validates a scenario in the form in which a file may hold it: with or without its defaults, and
 * with current or old field names.
 */
export const parseScenario = lenient(strict.parseScenario, respelledScenario);
export const parseRun = lenient(strict.parseRun, (data) => normalizeRunSpelling(migrateRun(data)));

/**
 * Creates a simulation at time 0. Throws if the run is invalid, so validate it first with `parseRun` and
 * `resolveScenario`.
 */
export function createSimulation(run: Run, options?: SimulationOptions): Simulation {
  // Throw if the run has an old field name. The field would otherwise be ignored, and the results
  // would silently differ.
  migrateRun(run, ({ writtenPath, from, to }) => {
    throw new Error(`${writtenPath}: ${from} is now called ${to}. parseRun renames it.`);
  });
  return create(run, options);
}
