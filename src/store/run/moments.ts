/** Returns from viewing the past moment that explains a violation (ui/proof). */
import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../../engine/index.ts';
import { slowMotionFactor } from './pace.ts';
import type { RunSession } from './session.ts';
import type { State } from '../state/state.ts';

/** Returns to the previous playhead. False if no past moment was being viewed. */
export function leaveMoment(store: StoreApi<State>, session: RunSession): boolean {
  const { moment, cameFrom } = store.getState();
  if (!moment) return false;
  store.setState({ moment: null, cameFrom: null, playing: moment.resume });
  if (cameFrom !== null) session.seek(cameFrom);
  return true;
}

const NO_WAY_BACK = { moment: null, cameFrom: null } as const;

/** Clears the return point when the run changes, since it belongs to the old branch. */
export function forgetWithRun(store: StoreApi<State>): void {
  store.subscribe((now, before) => {
    if (now.run !== before.run && now.cameFrom !== null) store.setState(NO_WAY_BACK);
  });
}

/** Clears the return point once playback has reached it again. */
export const backAt = ({ moment, cameFrom }: State, playhead: Micros): Partial<State> =>
  moment !== null && cameFrom !== null && playhead >= cameFrom ? NO_WAY_BACK : {};

/** Pauses and steps forward or back by 0.1 s of slow motion, a fifth of a message hop. */
export function stepBy(store: StoreApi<State>, session: RunSession, direction: 1 | -1): void {
  const micros = slowMotionFactor(store.getState().scenario) * 100_000;
  store.setState({ playing: false });
  session.seek(session.playhead + direction * micros);
}
