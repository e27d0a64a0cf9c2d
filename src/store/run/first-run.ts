/** The run that a page begins with. */
import type { Micros } from '../../engine/index.ts';
import type { Beat } from '../state/state.ts';

/**
 * Chosen so that the leader sits at BKC, in the north, before the first act, and nothing goes wrong
 * before the cut under any rule. Said in "About this run".
 */
export const OPENING_SEED = 7;

/** Who leads when its curtain rises: the first still shows it before anything was simulated. */
export const OPENING_LEADER = 'bkc';

/** The curtain rises once a leader is there; the first second elects it. */
export const CURTAIN: Micros = 1_000_000;

export const OPENING_SCENARIO = 'mumbai';

/** The beats that play before a hand is asked for: what they do without is no part of the first load. */
export const isPrelude = (beat: Beat | null): boolean => beat === 'hello' || beat === 'agree';
