/** All systems, each a folder of its own. */
import { MERGING } from './merging/index.ts';
import { PAYTM } from './paytm/index.ts';
import type { System } from './system.ts';
import { TRAINS } from './trains/index.ts';
import { UPI, UPI_EVENING } from './upi/index.ts';

export const BUILT_IN_SYSTEMS: readonly System[] = [TRAINS, MERGING, UPI, UPI_EVENING, PAYTM];
