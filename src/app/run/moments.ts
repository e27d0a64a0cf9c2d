import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../../engine/internal.ts';
import { slowMotionFactor } from './pace.ts';
import type { State } from '../state/state.ts';

/** The part of the session that moves the playhead. */
interface Seekable {
  readonly playhead: Micros;
  readonly seek: (time: Micros) => void;
}

/**
 * Stops showing a violation, and returns the playhead to where it was before. Returns false if no violation was being
 * shown.
 */
export function leaveViolationView(store: StoreApi<State>, session: Seekable): boolean {
  const { violationMoment, playheadBeforeRewind } = store.getState();
  if (!violationMoment) return false;
  store.setState({
    violationMoment: null,
    playheadBeforeRewind: null,
    playing: violationMoment.resumesPlayback,
  });
  if (playheadBeforeRewind !== null) session.seek(playheadBeforeRewind);
  return true;
}

const CLEARED_REWIND = { violationMoment: null, playheadBeforeRewind: null } as const;

/**
 * Subscribes to the store, and clears `playheadBeforeRewind` whenever the run changes. That field
 * holds the playhead's position before the user rewound.
 */
export function clearRewindOnRunChange(store: StoreApi<State>): void {
  store.subscribe((now, before) => {
    if (now.run !== before.run && now.playheadBeforeRewind !== null) store.setState(CLEARED_REWIND);
  });
}

/**
 * Returns a state update that clears `playheadBeforeRewind` once playback has reached that time
 * again.
 */
export const clearRewindIfCaughtUp = (
  { violationMoment, playheadBeforeRewind }: State,
  playhead: Micros,
): Partial<State> =>
  violationMoment !== null && playheadBeforeRewind !== null && playhead >= playheadBeforeRewind
    ? CLEARED_REWIND
    : {};

/** Pauses playback and steps it forward or back. A step is a fifth of a typical network hop's latency. */
export function stepPlayhead(store: StoreApi<State>, session: Seekable, direction: 1 | -1): void {
  const micros = slowMotionFactor(store.getState().scenario) * 100_000;
  store.setState({ playing: false });
  session.seek(session.playhead + direction * micros);
}
