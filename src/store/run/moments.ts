import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../../engine/index.ts';
import { slowMotionFactor } from './pace.ts';
import type { RunSession } from './session.ts';
import type { State } from '../state/state.ts';

/** Returns from a past moment that the user was viewing to the previous playhead. False if none was being viewed. */
export function leaveMoment(store: StoreApi<State>, session: RunSession): boolean {
  const { moment, cameFrom } = store.getState();
  if (!moment) return false;
  store.setState({ moment: null, cameFrom: null, playing: moment.resume });
  if (cameFrom !== null) session.seek(cameFrom);
  return true;
}

const NO_WAY_BACK = { moment: null, cameFrom: null } as const;

/** When the run changes, forgets the playhead to return to from a past moment, since it belongs to the old branch. */
export function forgetWithRun(store: StoreApi<State>): void {
  store.subscribe((now, before) => {
    if (now.run !== before.run && now.cameFrom !== null) store.setState(NO_WAY_BACK);
  });
}

/** Forgets the playhead to return to from a past moment, once playback has reached it again. */
export const backAt = ({ moment, cameFrom }: State, playhead: Micros): Partial<State> =>
  moment !== null && cameFrom !== null && playhead >= cameFrom ? NO_WAY_BACK : {};

/**
 * Pauses and steps forward or back by as much simulated time as 0.1 s of slow motion covers: a fifth of a typical
 * network hop.
 */
export function stepBy(store: StoreApi<State>, session: RunSession, direction: 1 | -1): void {
  const micros = slowMotionFactor(store.getState().scenario) * 100_000;
  store.setState({ playing: false });
  session.seek(session.playhead + direction * micros);
}
