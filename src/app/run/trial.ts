import type { RunChange } from '../state/changes.ts';

/**
 * Returns true for a change of settings (`numbers`) or seed. Users try many such changes in a row,
 * so callers save a branch only before the first one.
 */
export const isSettingOrSeedChange = (kind?: RunChange['kind']): boolean =>
  kind === 'numbers' || kind === 'seed';
