/** The library's versions of functions that, inside the app, get only data that a reader has already prepared. */
import { migratedRun } from '../migrations/index.ts';
import * as strict from '../scenario/schema.ts';
import type { Parsed } from '../validation/problem.ts';
import { respelledRun, respelledScenario } from './respell.ts';
import type { Run } from '../scenario/types.ts';
import type { SimulationOptions } from '../simulation/options.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { createSimulation as create } from './create.ts';

const lenient =
  <T>(parse: (data: unknown) => Parsed<T>, respelled: (data: unknown) => unknown) =>
  (data: unknown): Parsed<T> => {
    const parsed = parse(data);
    // Respelling recurses, so it must not get data that nests too deeply.
    return parsed.ok || parsed.problem.kind === 'too-large' ? parsed : parse(respelled(data));
  };

/** Validates a scenario as a file holds it: with or without its defaults, and with new or old names. */
export const parseScenario = lenient(strict.parseScenario, respelledScenario);
export const parseRun = lenient(strict.parseRun, (data) => respelledRun(migratedRun(data)));

/**
 * Creates a simulation at time 0. Throws if the run is invalid, so validate it first with `parseRun` and
 * `resolveScenario`.
 */
export function createSimulation(run: Run, options?: SimulationOptions): Simulation {
  // An old field would be ignored, and the run would silently differ.
  migratedRun(run, ({ writtenPath, from, to }) => {
    throw new Error(`${writtenPath}: ${from} is now called ${to}. parseRun renames it.`);
  });
  return create(run, options);
}
