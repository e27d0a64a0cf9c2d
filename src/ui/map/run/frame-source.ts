/**
 * Supplies the messages and timeout rings to paint to the map's canvas on each animation frame. It
 * reads the store without subscribing, so that frames cause no React renders.
 *
 * In slow motion, messages are drawn at their exact positions. At higher speeds they would be too
 * fast to see, so a slowed-down sample of them (`MessageSample`) is drawn instead.
 */
import type { OperationRecord } from '../../../engine/internal.ts';
import { userOperations } from '../../../app/run/recounts.ts';
import type { App, FlightFrame } from '../../../app/state/app.ts';
import type { Messages } from '../../text/en.ts';
import type { SubscribeToFrames, FrameSource } from '../components/use-painter.ts';
import type { useFlowWords } from '../../wording/use-flows.ts';
import { MIN_SPEED_FOR_SAMPLING, messageDotsOf } from './dots.ts';
import { MessageSample } from './message-sample.ts';
import { timeoutRingsOf } from './rings.ts';
import { isConsensusMode } from '../../../app/run/main-service.ts';
import { isModeless, panelContainingTab } from '../../../app/state/panels.ts';
import { currentDemoId, inLesson, inOpening } from '../../../app/player/guided.ts';

/** Indexes the user's operations by id. Background operations get no label on the map, so they are skipped. */
const userOperationsById = (
  operations: readonly OperationRecord[],
): ReadonlyMap<number, OperationRecord> =>
  new Map(userOperations(operations).map((operation) => [operation.id, operation]));

/**
 * If a paused run advances by more than this much playback time, that counts as a seek rather than
 * a step.
 */
const SEEK_MS = 500;
/** A playing run counts as moving for this long after its last frame. */
const MOVING_MS = 100;

/**
 * Returns a subscribe function that fires whenever the run's frame or the store changes, which are
 * the two inputs of a frame source.
 */
export const frameSubscription =
  (app: App): SubscribeToFrames =>
  (listener) => {
    const stops = [app.onFrame(listener), app.store.subscribe(listener)];
    return () => stops.forEach((stop) => stop());
  };

/**
 * Returns whether a message is worth showing while protocol messages are hidden: it carries a write
 * to another replica, or serves one of the user's requests. Anti-entropy messages count only after
 * a repair, which is when they usually carry writes.
 */
const isWorthShowing = (
  { messageClass, prominence }: FlightFrame,
  isAfterRepair: boolean,
): boolean =>
  messageClass === 'copy' ||
  (messageClass === 'repair' && isAfterRepair) ||
  (messageClass !== 'vote' && prominence !== 'background');

/**
 * Creates the frame source for a run. With `hidesProtocol`, heartbeats, votes and election timeouts
 * appear only during an election or in slow motion.
 */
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
    const isSampled = playbackSpeed >= MIN_SPEED_FOR_SAMPLING;
    // Measure playback time rather than wall time, so that the sampled messages stop when the run
    // does.
    const playedMs = Math.max(0, frame.time - last) / 1000 / playbackSpeed;
    // While the run is moving, advance the sample by the painter's clock instead. On a slow device
    // the painter runs more often than the simulation delivers frames.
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
        (!isCalm || isWorthShowing(flight, summary.recentRepair !== undefined)),
    );
    if (summary.operations !== known) {
      known = summary.operations;
      operations = userOperationsById(known);
    }
    const customLabel = (flight: FlightFrame) => flows?.format.flightLabel(flows, flight, summary);
    // Hide protocol details during the opening (the guided introduction) and during systems' demos,
    // which have not explained the protocol.
    const showsProtocol = !inOpening({ guided }) && currentDemoId({ guided }) === null;
    const isBusy = summary.flows !== undefined || summary.contributions !== undefined;
    const isInspected = panel !== null && panelContainingTab(panel) === 'inspect';
    const isStudied = isInspected || (inLesson({ guided }) && isConsensusMode(state.mode));
    // The built-in lessons do not teach the messages' names.
    const isUntaught = typeof guided?.step.lessonPlace?.source === 'string' && !isInspected;
    const showsMessageNames =
      showsProtocol && !isUntaught && (playing ? !isSampled && !isBusy : !isSampled || isStudied);
    if (!isSampled) sample.clear();
    const sampled = isSampled
      ? sample.advance(sampleMs, { ...frame, flights }, scenario, summary, !playing)
      : [];
    // Votes serve no request (`serves` is 0). Leave out their exact positions while the sample is
    // moving, because the sample already shows them.
    const exact = isSampled && playing ? flights.filter(({ serves }) => serves !== 0) : flights;
    // Paint no messages while a lesson or demo is paused, so that the map can be read or put on a
    // slide. The exception is when a panel is open beside the map, since it can explain the frozen
    // messages.
    const isAtRest = inLesson({ guided })
      ? frame.time === guided?.stopAt
      : !playing && currentDemoId({ guided }) !== null;
    if (isAtRest && !isModeless(panel)) return { dots: [], epoch: -1, isPaused: true };
    return {
      dots: messageDotsOf({
        frame: { ...frame, flights: exact },
        scenario,
        operations,
        words,
        playbackSpeed,
        showsMessageNames,
        labelOf: customLabel,
      }).concat(sampled),
      rings: showsProtocol && !isCalm ? timeoutRingsOf(frame, state) : [],
      epoch,
      isPaused: !playing,
    };
  };
}
