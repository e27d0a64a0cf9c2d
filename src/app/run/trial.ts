import type { RunChange } from '../state/changes.ts';

/**
 * Returns true for a change of settings or seed. Users try many such changes in a row. To avoid a
 * branch for each one, only the run from before the first change is saved as a branch.
 */
export const isSettingOrSeedChange = (kind?: RunChange['kind']): boolean =>
  kind === 'numbers' || kind === 'seed';
