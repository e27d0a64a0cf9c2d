/** Supplies a simulation frame to the map's canvas on each animation frame, reading the store without subscribing. */
import type { OperationRecord } from '../../../engine/internal.ts';
import { userOperations } from '../../../app/run/recounts.ts';
import type { App, FlightFrame } from '../../../app/state/app.ts';
import type { Messages } from '../../text/en.ts';
import type { FollowFrames, FrameSource } from '../components/use-painter.ts';
import type { useFlowWords } from '../../wording/use-flows.ts';
import { SAMPLED_FROM, dotsOf } from './dots.ts';
import { MessageSample } from './message-sample.ts';
import { ringsOf } from './rings.ts';
import { isVoted } from '../../../app/run/main-service.ts';
import { isModeless, panelOf } from '../../../app/state/panels.ts';
import { demoIdOf, inLesson, inOpening } from '../../../app/player/guided.ts';

/** Indexes the user's operations by id. Background operations get no label on the map, so they are skipped. */
const userOperationsById = (
  operations: readonly OperationRecord[],
): ReadonlyMap<number, OperationRecord> =>
  new Map(userOperations(operations).map((operation) => [operation.id, operation]));

/** A paused run that moves on by more playing time than this was sought, not stepped. */
const SEEK_MS = 500;
/** A playing run counts as moving for this long after its last frame. */
const MOVING_MS = 100;

/** A frame source reads the run's frame and the store. */
export const framesOf =
  (app: App): FollowFrames =>
  (listener) => {
    const stops = [app.onFrame(listener), app.store.subscribe(listener)];
    return () => stops.forEach((stop) => stop());
  };

/**
 * True if a message carries a write to another replica, or serves a request of the user's. Anti-entropy runs all the
 * time, but has writes to carry mainly after a repair.
 */
const matters = ({ messageClass, prominence }: FlightFrame, isAfterRepair: boolean): boolean =>
  messageClass === 'copy' ||
  (messageClass === 'repair' && isAfterRepair) ||
  (messageClass !== 'vote' && prominence !== 'background');

/** With `hidesProtocol`, heartbeats, votes and election timeouts appear only during an election or in slow motion. */
export function createFrameSource(
  app: App,
  words: Messages,
  flows?: ReturnType<typeof useFlowWords>,
  hidesProtocol = false,
): FrameSource {
  const sample = new MessageSample();
  let epoch = 0;
  let last = 0;
  let cuts = 0;
  let { mode } = app.store.getState();
  let paintedAt = 0;
  let movedAt = -Infinity;
  let repairedAt = -1;
  let known = app.store.getState().summary.operations;
  let operations = userOperationsById(known);
  return (now) => {
    const frame = app.frame();
    if (!frame) return null;
    const state = app.store.getState();
    const { scenario, summary, speed, guided, playing, panel } = state;
    const { multiplier: playbackSpeed } = speed;
    const isSampled = playbackSpeed >= SAMPLED_FROM;
    // Playing time, not wall time, so that the sample stands still with the run.
    const playedMs = Math.max(0, frame.time - last) / 1000 / playbackSpeed;
    // A slow device gets fewer frames than it paints, so while the run moves, the sample follows the painter's clock.
    if (playedMs > 0) movedAt = now ?? 0;
    const isSmooth = playing && now !== undefined && playedMs < SEEK_MS;
    const sampleMs = isSmooth && now - movedAt < MOVING_MS ? now - paintedAt : playedMs;
    paintedAt = now ?? 0;
    const cutNow = Object.keys(summary.cutPositions).length + summary.faults.blocked.length;
    // After a seek, a replay or a heal, clear the crosses that mark lost messages, or they would look like cut links.
    const isSought = frame.time < last || (!playing && playedMs > SEEK_MS) || state.mode !== mode;
    mode = state.mode;
    if (isSought || cutNow < cuts) {
      epoch += 1;
      sample.clear();
      repairedAt = frame.time < last || cutNow >= cuts ? -1 : frame.time;
    }
    last = frame.time;
    cuts = cutNow;
    const isCalm = hidesProtocol && isSampled && summary.election === undefined;
    const flights = frame.flights.filter(
      (flight) =>
        (!flight.isDropped || flight.droppedAt > repairedAt) &&
        (!isCalm || matters(flight, summary.recentRepair !== undefined)),
    );
    if (summary.operations !== known) {
      known = summary.operations;
      operations = userOperationsById(known);
    }
    const customLabel = (flight: FlightFrame) => flows?.format.flightLabel(flows, flight, summary);
    // The opening and the systems' stories have not explained the protocol.
    const showsProtocol = !inOpening({ guided }) && demoIdOf({ guided }) === null;
    const isBusy = summary.flows !== undefined || summary.contributions !== undefined;
    const isInspected = panel !== null && panelOf(panel) === 'inspect';
    const isStudied = isInspected || (inLesson({ guided }) && isVoted(state.mode));
    // The built-in lessons do not teach the messages' names.
    const isUntaught = typeof guided?.step.lessonPlace?.source === 'string' && !isInspected;
    const showsMessageNames =
      showsProtocol && !isUntaught && (playing ? !isSampled && !isBusy : !isSampled || isStudied);
    if (!isSampled) sample.clear();
    const sampled = isSampled
      ? sample.advance(sampleMs, { ...frame, flights }, scenario, summary, !playing)
      : [];
    // Votes serve no request. While the sample moves, it shows them.
    const exact = isSampled && playing ? flights.filter(({ serves }) => serves !== 0) : flights;
    // A paused demo is a picture to be read, or put on a slide. Only a panel beside it can explain frozen messages.
    const isAtRest = inLesson({ guided })
      ? frame.time === guided?.stopAt
      : !playing && demoIdOf({ guided }) !== null;
    if (isAtRest && !isModeless(panel)) return { dots: [], epoch: -1, isPaused: true };
    return {
      dots: dotsOf({
        frame: { ...frame, flights: exact },
        scenario,
        operations,
        words,
        playbackSpeed,
        showsMessageNames,
        labelOf: customLabel,
      }).concat(sampled),
      rings: showsProtocol && !isCalm ? ringsOf(frame, state) : [],
      epoch,
      isPaused: !playing,
    };
  };
}
