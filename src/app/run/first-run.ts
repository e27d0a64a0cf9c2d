import type { Micros } from '../../engine/index.ts';
import type { OpeningStepId } from '../state/state.ts';

/** The guided intro's seed, chosen so that host `bkc` is the first leader and no request fails before the partition. */
export const OPENING_SEED = 7;

/** The Raft leader when the guided intro starts. It is a constant so that the prerendered first frame can show it. */
export const OPENING_LEADER = 'bkc';

/** Simulated time at which playback starts. The first second is spent electing a leader. */
export const CURTAIN: Micros = 1_000_000;

export const OPENING_SCENARIO = 'mumbai';

/** True for the guided intro's first two steps, the only ones that can be shown without lazy-loaded code. */
export const isPrelude = (openingStep: OpeningStepId | null): boolean =>
  openingStep === 'hello' || openingStep === 'agree';

/** By this time every built-in scenario has elected a leader. */
export const SCENARIO_OPENS_AT = 2_000_000;
