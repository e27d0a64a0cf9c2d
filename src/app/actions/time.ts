/** Actions that move the playhead. */
import { leaveMoment, stepBy } from '../run/moments.ts';
import type { Actions, TimelineRequest } from '../state/state.ts';
import { inOpening } from '../player/guided.ts';
import type { LazyCode } from '../lazy-code.ts';
import type { App } from '../state/app.ts';
import type { LazyCodeLoader } from '../lazy-code-loader.ts';
import type { Replays } from '../replays.ts';
import type { TimeMachine, TimeMachineParts } from '../time-machine.ts';

interface Parts extends TimeMachineParts, Pick<App, 'player'> {
  readonly lazyCode: LazyCodeLoader;
  readonly replays: Replays;
  isDrawingCut: boolean;
}

/**
 * The kinds of request that start or end a subscription. A component sends such a request only
 * once, so it must be handled even if the run is replaced while the lazy-loaded code downloads.
 */
const SUBSCRIPTIONS: ReadonlySet<TimelineRequest['kind']> = new Set([
  'readings',
  'marks',
  'no-marks',
]);

export function timeActions(app: Parts) {
  const { store, session, player, replays } = app;
  let timeMachine: TimeMachine | undefined;
  return {
    play: (playing) => {
      // If the opening (the introductory script) has rewound to show a violation, Play first
      // returns to the time before the rewind.
      const resumesOpening = playing && inOpening(store.getState());
      if (!resumesOpening || !leaveMoment(store, session)) store.setState({ playing });
    },
    step: (direction) => {
      if (!inOpening(store.getState())) stepBy(store, session, direction);
    },
    seekAndPause: (time) => session.seekAndPause(time),
    requestTimeline: (request) => {
      const handle = (code: LazyCode): void => {
        timeMachine ??= new code.TimeMachine(app);
        timeMachine.handleRequest(request);
      };
      if (SUBSCRIPTIONS.has(request.kind)) app.lazyCode.whenLoaded(handle);
      else replays.whenCodeLoads(handle);
    },
    leaveViolationMoment: () => leaveMoment(store, session),
    setSpeed: (factor) => session.setSpeed(factor),
    suspendPlayback: (drawing) => void (app.isDrawingCut = drawing),
    proceed: () => player.next(),
  } satisfies Partial<Actions>;
}
