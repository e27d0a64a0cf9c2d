/** Resolves the runs that a system can ask for, within a budget: a link's system is checked on the main thread. */
import type { Parsed } from '../validation/problem.ts';
import { resolveScenario } from '../scenario/settings.ts';
import type { Run, Scenario } from '../scenario/types.ts';
import { runOf } from './runs.ts';
import type { SystemRecord } from './system.ts';

/** Distinct combinations of variant, mode and settings. A strategy is a setting. */
export const SETUPS_MAX = 128;

export class TooManySetups extends Error {}

type RunChoices = Pick<Run, 'mode' | 'settings'>;

/** Serves one system, and what remains of it as broken parts are left out. */
export class SetupResolver {
  private readonly resolved = new Map<string, Parsed<Scenario>>();

  /** Throws `TooManySetups` past the budget. */
  resolve(
    system: SystemRecord,
    { mode, settings }: RunChoices,
    variant?: string,
  ): Parsed<Scenario> {
    // The timeline is the only part of the scenario that can be left out.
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
