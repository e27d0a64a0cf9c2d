/**
 * Resolves and caches a case study's scenarios. Their number is capped so that validating a share link cannot block the
 * main thread.
 */
import type { Parsed } from '../validation/problem.ts';
import { resolveScenario } from '../scenario/settings.ts';
import type { Run, Scenario } from '../scenario/types.ts';
import { runOf } from './runs.ts';
import type { SystemRecord } from './system.ts';

/** Maximum number of distinct combinations of variant, mode and settings (including the strategy). */
export const SETUPS_MAX = 128;

export class TooManySetups extends Error {}

type RunChoices = Pick<Run, 'mode' | 'settings'>;

/**
 * Caches one case study's resolved scenarios. Entries stay valid when validation removes parts of the case study and
 * retries.
 */
export class SetupResolver {
  private readonly resolved = new Map<string, Parsed<Scenario>>();

  /** Resolves a run's scenario. Throws `TooManySetups` if the cache already holds `SETUPS_MAX` others. */
  resolve(
    system: SystemRecord,
    { mode, settings }: RunChoices,
    variant?: string,
  ): Parsed<Scenario> {
    // Validation may remove timeline entries and retry, so the timeline's length is part of the cache key.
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
