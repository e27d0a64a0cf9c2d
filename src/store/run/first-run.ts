/** Constants of the run that the page starts with. */
import type { Micros } from '../../engine/index.ts';
import type { OpeningStepId } from '../state/state.ts';

/**
 * Chosen so that BKC, in the north, leads before the first intervention and nothing fails before the cut in any
 * mode. Disclosed in "About this run".
 */
export const OPENING_SEED = 7;

/** The leader at `CURTAIN`. The static first frame shows it before anything is simulated. */
export const OPENING_LEADER = 'bkc';

/** Simulated time at which playback starts. The first second is spent electing a leader. */
export const CURTAIN: Micros = 1_000_000;

export const OPENING_SCENARIO = 'mumbai';

/** True for the beats before the first prompt. Only the code they need is in the initial bundle. */
export const isPrelude = (openingStep: OpeningStepId | null): boolean =>
  openingStep === 'hello' || openingStep === 'agree';
