import type { RunChange } from '../state/changes.ts';

/**
 * Returns true for a change of settings or seed. Users try many such changes in a row, so a series
 * of them saves only one branch: the run from before the series.
 */
export const isSettingOrSeedChange = (kind?: RunChange['kind']): boolean =>
  kind === 'numbers' || kind === 'seed';
