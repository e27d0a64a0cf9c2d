/**
 * Recognizes a board: a run that the user steps through by hand on the whiteboard. Links and files
 * can thus be routed to the whiteboard without loading its code.
 */
import type { Micros } from '../model.ts';
import type { Run } from './types.ts';

export const BOARD_SCENARIO_NAME = 'whiteboard';

/**
 * The time at which manual stepping begins. Until then the run is simulated normally, so that Raft
 * elects its first leader.
 */
export const BOARD_START_MICROS: Micros = 1000;

/** Returns true if the run is a whiteboard run, which the user steps through by hand. */
export const isBoardRun = ({ scenario }: Pick<Run, 'scenario'>): boolean =>
  typeof scenario === 'object' &&
  scenario.name === BOARD_SCENARIO_NAME &&
  scenario.manualFrom === BOARD_START_MICROS;
