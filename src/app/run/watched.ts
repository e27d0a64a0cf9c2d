import type { State } from '../state/state.ts';
import { isInputPrompted } from '../player/guided.ts';

/**
 * Returns true if the introductory script advances one network hop per button press, as it does
 * with reduced motion.
 */
export const isHopByHop = (state: State): boolean => isInputPrompted(state) && state.reducedMotion;

interface PanelSubscriptions {
  readonly eventLog: boolean;
  readonly inspector: boolean;
}

/** Returns which extra data the worker must send with each frame, given what is open on screen. */
export const panelSubscriptionsOf = (state: State): PanelSubscriptions => ({
  eventLog: state.panel === 'feed' || isHopByHop(state),
  inspector: state.panel === 'inspector',
});

/** Returns a state update that clears the data of the panels that are not subscribed. */
export const clearUnsubscribedData = ({
  eventLog,
  inspector,
}: PanelSubscriptions): Partial<Pick<State, 'eventLog' | 'inspection'>> => ({
  ...(eventLog ? {} : { eventLog: null }),
  ...(inspector ? {} : { inspection: null }),
});
