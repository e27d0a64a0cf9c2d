import type { State } from '../state/state.ts';

/** True if the guided intro advances one network hop per button press, as it does with reduced motion. */
export const isHopByHop = ({ openingStep, reducedMotion }: State): boolean =>
  openingStep !== null && reducedMotion;

interface Watched {
  readonly feed: boolean;
  readonly inside: boolean;
}

export const watchedBy = (state: State): Watched => ({
  feed: state.panel === 'feed' || isHopByHop(state),
  inside: state.panel === 'inspector',
});

export const closedBy = ({ feed, inside }: Watched): Partial<Pick<State, 'feed' | 'inside'>> => ({
  ...(feed ? {} : { feed: null }),
  ...(inside ? {} : { inside: null }),
});
