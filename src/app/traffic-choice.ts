import type { Run } from '../engine/internal.ts';
import { wasTrafficSwitchedOff } from './persistence/saved.ts';
import { OPENING_SEED } from './run/first-run.ts';
import { STANDARD_PLAYGROUND_SETTINGS, blankRun } from './run/initial.ts';
import { withTraffic } from './run/traffic.ts';
import { isPlayground } from './state/destinations.ts';
import type { Storage } from './state/storage.ts';

/**
 * Returns a new run of a built-in scenario with the standard settings. A playground run gets the
 * relatives, unless the user turned traffic off in this tab.
 */
export function newPlaygroundRun(scenario: string, tab: Storage): Run {
  const blank = blankRun(scenario, OPENING_SEED);
  const run = isPlayground(blank) ? { ...blank, settings: STANDARD_PLAYGROUND_SETTINGS } : blank;
  return withTraffic(run, wasTrafficSwitchedOff(tab) ? 'off' : 'relatives');
}
