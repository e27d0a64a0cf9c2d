import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../../engine/index.ts';
import { slowMotionFactor } from './pace.ts';
import type { RunSession } from './session.ts';
import type { State } from '../state/state.ts';

/**
 * Stops showing a violation, and returns the playhead to where it was before. Returns false if no violation was being
 * shown.
 */
export function leaveMoment(store: StoreApi<State>, session: RunSession): boolean {
  const { moment, cameFrom } = store.getState();
  if (!moment) return false;
  store.setState({ moment: null, cameFrom: null, playing: moment.resume });
  if (cameFrom !== null) session.seek(cameFrom);
  return true;
}

const NO_WAY_BACK = { moment: null, cameFrom: null } as const;

/** Whenever the run changes, forgets the time from which the user jumped into the past (`cameFrom`). */
export function forgetWithRun(store: StoreApi<State>): void {
  store.subscribe((now, before) => {
    if (now.run !== before.run && now.cameFrom !== null) store.setState(NO_WAY_BACK);
  });
}

/** Returns a state update that clears the saved return time (`cameFrom`) once playback has caught up with it. */
export const backAt = ({ moment, cameFrom }: State, playhead: Micros): Partial<State> =>
  moment !== null && cameFrom !== null && playhead >= cameFrom ? NO_WAY_BACK : {};

/** Pauses playback and steps it forward or back. A step is a fifth of a typical network hop's latency. */
export function stepBy(store: StoreApi<State>, session: RunSession, direction: 1 | -1): void {
  const micros = slowMotionFactor(store.getState().scenario) * 100_000;
  store.setState({ playing: false });
  session.seek(session.playhead + direction * micros);
}
