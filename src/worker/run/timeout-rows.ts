/**
 * Replays the user's run with several election timeouts, and measures for how long each replay had
 * no leader.
 */
import { Replayer, replayRunsIntoRows } from '../../engine/internal.ts';
import type { Micros, Run, ReplayWatcher } from '../../engine/internal.ts';
import { leaderlessGapOf } from './election.ts';

const WATCH: ReplayWatcher<object> = {
  needsChronicle: true,
  countSoFar: () => undefined,
  create: () => ({ observer: {} }),
};

/**
 * Creates the background task that replays runs with other election timeouts, giving one table row
 * per run.
 */
export const createTimeoutReplayTask =
  (replayer = new Replayer()) =>
  (input: { readonly runs: readonly Run[]; readonly until: Micros }) =>
    replayRunsIntoRows(replayer, input, WATCH, ({ simulation }) => ({
      gap: leaderlessGapOf(simulation),
    }));
