/** Decides which optional data (feed, inspector) the worker sends with frames. */
import type { State } from '../state/state.ts';

/** True if the opening advances one hop per press, by request or because of reduced motion. */
export const isHopByHop = ({ openingStep, reducedMotion }: State): boolean =>
  openingStep !== null && reducedMotion;

interface Watched {
  readonly feed: boolean;
  readonly inside: boolean;
}

/** The optional data needed by the open panel or the hop-by-hop opening. */
export const watchedBy = (state: State): Watched => ({
  feed: state.panel === 'feed' || isHopByHop(state),
  inside: state.panel === 'inspector',
});

/** The state patch that clears data which is no longer watched. */
export const closedBy = ({ feed, inside }: Watched): Partial<Pick<State, 'feed' | 'inside'>> => ({
  ...(feed ? {} : { feed: null }),
  ...(inside ? {} : { inside: null }),
});
