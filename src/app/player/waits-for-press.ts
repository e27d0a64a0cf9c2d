import { isHopByHop } from '../run/watched.ts';
import type { State } from '../state/state.ts';
import type { GuidedState } from './script.ts';

/**
 * Returns true if a finished step waits for the user to press Next, instead of advancing
 * automatically.
 */
export function waitsForNextButton(
  { script, index, step: { pauseMs = 0 } }: GuidedState,
  state: State,
): boolean {
  if (pauseMs === Infinity || (pauseMs > 0 && state.isPresenterPaced)) return true;
  const following = script.steps[index + 1];
  const nextStepActsAtOnce = following?.actions !== undefined && !following.prompt;
  return isHopByHop(state) && (pauseMs > 0 || nextStepActsAtOnce);
}
