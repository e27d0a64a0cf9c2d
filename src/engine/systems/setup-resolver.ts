/**
 * Builds and caches a scenario for each configuration (variant, mode and settings) of a case study. Their number is
 * capped, so that validating a share link cannot block the main thread.
 */
import type { Parsed } from '../validation/problem.ts';
import { resolveScenario } from '../scenario/settings.ts';
import type { Run, Scenario } from '../scenario/types.ts';
import { runOf } from './runs.ts';
import type { SystemRecord } from './system.ts';

/**
 * Maximum number of distinct setups per case study. A setup is a combination of variant, mode and settings (including
 * the strategy).
 */
export const SETUPS_MAX = 128;

export class TooManySetups extends Error {}

type RunChoices = Pick<Run, 'mode' | 'settings'>;

/**
 * Caches a case study's resolved scenarios by variant, mode and settings. The cache stays correct even if validation
 * removes invalid parts of the case study.
 */
export class SetupResolver {
  private readonly resolved = new Map<string, Parsed<Scenario>>();

  /** Resolves a run's scenario. Throws `TooManySetups` beyond `SETUPS_MAX` distinct combinations of arguments. */
  resolve(
    system: SystemRecord,
    { mode, settings }: RunChoices,
    variant?: string,
  ): Parsed<Scenario> {
    // Validation may drop invalid entries from the scenario's timeline and then resolve again. Include the timeline's
    // length in the cache key, so that the second attempt does not get the first one's result.
    const key = JSON.stringify([system.scenario.timeline.length, variant, mode, settings]);
    let found = this.resolved.get(key);
    if (!found) {
      if (this.resolved.size === SETUPS_MAX) throw new TooManySetups();
      const run = runOf(system, variant ? { variant } : {}, 1);
      found = resolveScenario({ ...run, ...(mode && { mode }), settings });
      this.resolved.set(key, found);
    }
    return found;
  }
}
