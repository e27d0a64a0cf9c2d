import type { Micros } from '../../engine/internal.ts';

/**
 * The seed of the opening, the introduction for new users. The seed is chosen so that host `bkc` is
 * the first leader and no request fails before the partition.
 */
export const OPENING_SEED = 7;

/** The Raft leader when the opening starts. It is a constant so that the prerendered first frame can show it. */
export const OPENING_LEADER = 'bkc';

/**
 * The simulated time at which playback starts. The first second is skipped, because it is spent
 * electing a leader.
 */
export const DEFAULT_PLAYBACK_START_TIME: Micros = 1_000_000;

export const OPENING_SCENARIO = 'mumbai';

/**
 * The simulated time at which playback starts in built-in scenarios other than `OPENING_SCENARIO`.
 * Each of them has elected a leader by then.
 */
export const SCENARIO_START_TIME = 2_000_000;
