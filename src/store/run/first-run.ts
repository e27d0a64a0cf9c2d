import type { Micros } from '../../engine/index.ts';
import type { OpeningStepId } from '../state/state.ts';

/** The guided intro's seed, chosen so that host `bkc` leads first and no request fails before the partition. */
export const OPENING_SEED = 7;

/** The leader when playback starts. The prerendered first frame shows it before anything is simulated. */
export const OPENING_LEADER = 'bkc';

/** Simulated time at which playback starts. The first second is spent electing a leader. */
export const CURTAIN: Micros = 1_000_000;

export const OPENING_SCENARIO = 'mumbai';

/** True for the guided intro's steps before its first prompt, the only ones that the initial bundle covers. */
export const isPrelude = (openingStep: OpeningStepId | null): boolean =>
  openingStep === 'hello' || openingStep === 'agree';
