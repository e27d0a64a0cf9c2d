/** All systems, each a folder of its own. */
import { MERGING } from './merging/index.ts';
import { PAYTM } from './paytm/index.ts';
import type { Claimed, System } from './system.ts';
import { TRAINS } from './trains/index.ts';
import { UPI, UPI_EVENING } from './upi/index.ts';

export const SYSTEMS: readonly System[] = [TRAINS, MERGING, UPI, UPI_EVENING];

/** With those that the page does not show. */
export const MEASURED: readonly Claimed[] = [...SYSTEMS, PAYTM];
