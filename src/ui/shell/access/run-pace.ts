import { inOpening, currentPrompt } from '../../../app/player/guided.ts';
import type { State } from '../../../app/state/state.ts';
import { areMetricsReady } from '../../wording/figures.ts';
import type { RunActivity } from './announcer.ts';

function phaseOf(state: State): RunActivity['phase'] {
  const { page, panel, playing, summary } = state;
  if (page !== null) return 'settled';
  if (state.isSeeking || state.seekStatus !== null || state.rewinding || state.replayProgress)
    return 'busy';
  if (!playing) return 'settled';
  if (inOpening(state))
    return currentPrompt(state) === null && panel === null ? 'narrating' : 'settled';
  if (summary.phones.some(({ lastOperation: last }) => last?.byHand && last.outcome === null))
    return 'answering';
  return summary.election || !areMetricsReady(state) ? 'unfolding' : 'settled';
}

/** Returns what the run is doing, so that the screen reader announcer knows how long to wait. */
export const runActivityOf = (state: State): RunActivity => ({
  phase: phaseOf(state),
  // In the opening (the guided introduction), count only the steps that wait for the user. Its
  // other captions change faster than they can be spoken.
  step:
    inOpening(state) && currentPrompt(state) === null ? undefined : state.guided?.stepGeneration,
});
