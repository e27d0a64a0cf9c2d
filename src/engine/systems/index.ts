/** All systems, each a folder of its own. */
import { COMMON_READINGS } from '../reading/evaluate.ts';
import type { Readings } from '../reading/types.ts';
import { MERGING } from './merging/index.ts';
import { PAYTM } from './paytm/index.ts';
import type { System } from './system.ts';
import { TRAINS } from './trains/index.ts';
import { UPI, UPI_EVENING } from './upi/index.ts';

export const BUILT_IN_SYSTEMS: readonly System[] = [TRAINS, MERGING, UPI, UPI_EVENING, PAYTM];

/** The readings of the scenario with this name: the common ones, and those of its system. */
export const namedReadings = (name: string): Readings => ({
  ...COMMON_READINGS,
  ...BUILT_IN_SYSTEMS.find(({ scenario }) => scenario.name === name)?.readings,
});
