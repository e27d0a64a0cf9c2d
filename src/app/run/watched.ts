import type { State } from '../state/state.ts';
import { isBeforeFirstPrompt, isInputPrompted } from '../player/guided.ts';
import type { Subscriptions } from '../../worker/client/client.ts';

/**
 * Returns true if the introductory script advances one network hop per button press, as it does
 * with reduced motion.
 */
export const isHopByHop = (state: State): boolean => isInputPrompted(state) && state.reducedMotion;

/** Returns which extra data the worker must send with each frame, given what is open on screen. */
export const subscriptionsOf = (state: State): Subscriptions => ({
  measures: !isBeforeFirstPrompt(state),
  eventLog: state.panel === 'feed' || isHopByHop(state),
  inspector: state.panel === 'inspector',
});

/** Returns a state update that clears the data of the panels that are not subscribed. */
export const clearUnsubscribedData = ({
  eventLog,
  inspector,
}: Subscriptions): Partial<Pick<State, 'eventLog' | 'inspection'>> => ({
  ...(eventLog ? {} : { eventLog: null }),
  ...(inspector ? {} : { inspection: null }),
});
