/** The `requestTimeline` action, which lazy-loads the timeline navigation (`TimeMachine`) on first use. */
import type { StoreApi } from 'zustand/vanilla';
import type { RunSession } from './run/session.ts';
import type { Actions, State } from './state/state.ts';
import type { Replays } from './replays.ts';
import type { TimeMachine } from './time-machine.ts';

export function lazyTimeline(
  store: StoreApi<State>,
  session: RunSession,
  replays: Replays,
): Actions['requestTimeline'] {
  let timeMachine: TimeMachine | undefined;
  return (request) =>
    replays.whenFeaturesLoad((features) => {
      timeMachine ??= new features.TimeMachine({ store, session, replays });
      timeMachine.handleRequest(request);
    });
}
