/**
 * Builds and caches a scenario for each configuration (variant, mode and settings) of a system. Caps the number of
 * configurations, so that validating a share link cannot block the main thread.
 */
import type { Parsed } from '../validation/problem.ts';
import { resolveScenario } from '../run/resolve.ts';
import type { Run, Scenario } from '../scenario/types.ts';
import { runOfSystem } from './runs.ts';
import type { SystemRecord } from './system.ts';

/** The maximum number of distinct combinations of variant, mode and settings in one system. */
export const MAX_SETUPS = 128;

export class TooManySetupsError extends Error {}

type RunChoices = Pick<Run, 'mode' | 'settings'>;

/** Caches a system's resolved scenarios by variant, mode and settings. */
export class SetupResolver {
  private readonly resolved = new Map<string, Parsed<Scenario>>();

  /** Resolves a run's scenario. Throws `TooManySetupsError` if the cache would exceed `MAX_SETUPS` entries. */
  resolve(
    system: SystemRecord,
    { mode, settings }: RunChoices,
    variant?: string,
  ): Parsed<Scenario> {
    // Include the timeline's length in the cache key. Validation may drop invalid timeline entries
    // and then resolve again, and must not get the old result.
    const key = JSON.stringify([system.scenario.timeline.length, variant, mode, settings]);
    let found = this.resolved.get(key);
    if (!found) {
      if (this.resolved.size === MAX_SETUPS) throw new TooManySetupsError();
      const run = runOfSystem(system, variant ? { variant } : {}, 1);
      found = resolveScenario({ ...run, ...(mode && { mode }), settings });
      this.resolved.set(key, found);
    }
    return found;
  }
}
