/**
 * Manages the run on screen: its playhead, its playback speed and its worker.
 *
 * The session owns the playhead, and the worker owns the simulation. On each animation frame,
 * `tick` advances the playhead and requests the frame at that time. Only one request is
 * outstanding, so a slow worker slows playback down instead of building up a queue. Frames go
 * straight to their subscribers. Everything else reaches the store through `commit`, about five
 * times a second during playback.
 *
 * These rules keep the screen consistent:
 * - Only one intervention is in flight at a time, and the playhead does not move until the worker
 *   has replied.
 * - During a seek, the worker's updates are held back, and are committed together with the target
 *   frame.
 * - The checkpoint (the run, playhead and branches) is enough to restart a worker that died. If the
 *   run itself fails, the session falls back to an earlier checkpoint.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { Micros, Run, Scenario, ProtocolProblem } from '../../engine/internal.ts';
import { branchesWithCurrentRun } from '../../worker/shared/branches.ts';
import type { EngineClient } from '../../worker/client/client.ts';
import type { OpenWorkerChannel } from '../../worker/client/channel.ts';
import type { Frame } from '../../worker/shared/frame.ts';
import { displayedServiceSettings } from '../../engine/summary/groups.ts';
import { currentPlayground } from '../state/destinations.ts';
import { withFocus } from './focus.ts';
import type {
  InterventionResult,
  RunFailure,
  RunQueryResult,
  UntimedIntervention,
  RunCheckpoint,
} from '../../worker/shared/messages.ts';
import type { Branch } from '../../engine/summary/types.ts';
import { InterventionRetrier } from './pending-intervention.ts';
import { clearRewindIfCaughtUp, clearRewindOnRunChange } from './moments.ts';
import { PlaybackClock, MAX_RUN_TIME, nextHopTime } from './pacing.ts';
import { FallbackRuns } from './fallback-runs.ts';
import { RunView } from './run-view.ts';
import type { RunViewCallbacks } from './run-view.ts';
import type { PlaybackLimits, LoadOptions, SessionListener } from './session-ports.ts';
import type { Notice, State } from '../state/state.ts';
import { checkpointState } from './checkpoint-state.ts';
import { clearUnsubscribedData, subscriptionsOf } from './watched.ts';
import type { PendingSeek } from './pending-seek.ts';
import { inLesson, isNarrated } from '../player/guided.ts';
import { nextPaymentStop, playStyleOf } from './stepping.ts';

/**
 * The interval between periodic store updates. It is just over 200 ms, to stay under five updates
 * per second.
 */
const COMMIT_MS = 215;

export class RunSession {
  private readonly store: StoreApi<State>;
  readonly view: RunView;
  private readonly callbacks: SessionListener;
  private readonly fallbacks: FallbackRuns;
  /** The playhead, including fractions of a microsecond. */
  private time = 0;
  private readonly pacing = new PlaybackClock();
  private rewindMs = 0;
  /**
   * Set while a `jumpToNextEvent` call is waiting for the worker, and null otherwise. The value is
   * the time that the jump must not pass.
   */
  private eventJumpLimit: Micros | null = null;
  private sinceCommitMs = 0;
  private readonly retry = new InterventionRetrier();
  /**
   * Receives the results of worker queries. `time-machine.ts` sets this callback once it is loaded.
   */
  onQueryResult: ((found: RunQueryResult) => void) | null = null;
  /**
   * Returns false to delay the end of a seek until the metrics have been measured.
   * `time-machine.ts` sets this callback once it is loaded.
   */
  mayEndSeek: RunViewCallbacks['mayEndSeek'];
  /** Switches to a worker that has already prefetched this run. Returns false if there is none. */
  switchToPrefetched: ((checkpoint: RunCheckpoint) => boolean) | null = null;
  /**
   * Returns extra state to add to each of the session's store updates, so that React renders once
   * instead of twice. The prefetcher sets this callback.
   */
  alsoCommitted?: () => Partial<State> | undefined;

  /**
   * Creates the session and starts its worker. `fresh` is the run to show as a last resort, if the
   * current run and every other fallback crash.
   */
  constructor(
    store: StoreApi<State>,
    openChannel: OpenWorkerChannel,
    listener: SessionListener,
    fresh: RunCheckpoint,
  ) {
    this.store = store;
    this.callbacks = listener;
    this.fallbacks = new FallbackRuns(fresh);
    clearRewindOnRunChange(store);
    const ports: RunViewCallbacks = {
      onLoaded: (scenario) => this.handleLoaded(scenario),
      onFrame: (frame, ended) => this.handleFrame(frame, ended),
      mayEndSeek: (seek, time) => this.mayEndSeek?.(seek, time) ?? true,
      onProgress: () => this.commit({}),
      onIntervened: (result) => this.handleIntervened(result),
      onRunFailed: (...failure) => this.fallBack(...failure),
      onQueryResult: (result) => this.onQueryResult?.(result),
      onWorkerReplaced: () => this.onWorkerReplaced(),
      onFatalError: (key, detail) =>
        store.setState({ fatalError: { key, parameters: { detail } } }),
    };
    this.view = new RunView(openChannel, ports);
  }

  get client(): EngineClient {
    return this.view.client;
  }

  get frame(): Frame | null {
    return this.view.frames.latest;
  }
  readonly onFrame = (listener: (frame: Frame) => void): (() => void) =>
    this.view.frames.subscribe(listener);

  get playhead(): Micros {
    return Math.floor(this.time);
  }

  get checkpoint(): RunCheckpoint | null {
    return this.client.checkpoint;
  }

  /** True if the run summary in the store is up to date with the playhead. */
  get isUpToDate(): boolean {
    return (
      !this.busy &&
      this.view.lastCompleteFrameAt === this.playhead &&
      this.frame?.time === this.playhead
    );
  }

  /**
   * The trace hash (a checksum of the run up to the playhead), or null until the frame at the
   * playhead has arrived.
   */
  get traceHash(): number | null {
    const { frame } = this;
    const isKnown = !this.busy && !this.view.isFrameOutdated && frame?.time === this.playhead;
    return isKnown ? frame.prefixHash : null;
  }

  /** True until the worker has replied for the requested run and time. */
  get busy(): boolean {
    return this.client.intervening || this.view.seek !== null || this.rewindMs > 0;
  }

  /**
   * True while the session is waiting for a reply from the worker, or for the rewind animation to
   * end.
   */
  get isWaiting(): boolean {
    return this.client.isWaiting || this.rewindMs > 0;
  }

  load(run: Run, playhead: Micros, options: LoadOptions): void {
    const before = this.view.previousCheckpoint ?? this.checkpoint;
    const withSavedBranch =
      options.savesBranch && before && branchesWithCurrentRun(before, before.playhead);
    const branches = options.branches ?? (withSavedBranch || (before?.branches ?? []));
    this.pacing.load(before?.run ?? null, run, playhead);
    this.fallbacks.saveBeforeLoad(before);
    const { playedUntil = playhead, undone = [] } = options;
    const checkpoint = { run, playhead, playedUntil, branches, undone };
    this.showCheckpoint(checkpoint, options);
  }

  private showCheckpoint(
    checkpoint: RunCheckpoint,
    { rewindMs = 0, hidesMetrics = false }: Partial<LoadOptions> = {},
  ): void {
    const { playhead } = checkpoint;
    this.time = playhead;
    this.view.startSeek(playhead, true);
    this.view.reset();
    this.eventJumpLimit = null;
    this.retry.reset();
    this.pacing.stopFastForward();
    this.callbacks.onLoad();
    const prefetched = this.switchToPrefetched?.(checkpoint);
    if (!prefetched) this.client.load(checkpoint);
    this.rewindMs = prefetched ? 0 : rewindMs;
    this.commit({
      rewinding: this.rewindMs > 0,
      seekStatus: hidesMetrics && !this.frame ? 'blank' : null,
    });
  }

  /**
   * Recovers from a failed run. Tries the latest checkpoint first, and then a new run. If nothing
   * is left to try, reports a fatal error.
   */
  private fallBack(detail: string, why: RunFailure, problem?: ProtocolProblem): void {
    const next = this.fallbacks.next(problem !== undefined);
    if (!next) {
      this.client.close();
      const key = why === 'notFetched' ? why : 'crashed';
      this.store.setState({ fatalError: { key, parameters: { detail } } });
      return;
    }
    this.callbacks.onFallback();
    this.store.setState({ playing: false });
    this.showCheckpoint(next.checkpoint);
    const failureKey = next.isFresh ? 'runFailedFresh' : 'runFailed';
    if (problem) this.showNotice({ key: 'protocolFailed', parameters: {}, problem });
    else this.showNotice({ key: why === 'notFetched' ? why : failureKey, parameters: { detail } });
  }

  private onWorkerReplaced(): void {
    this.view.startSeekInRun(this.playhead);
    this.retry.onWorkerDied();
    this.showNotice({ key: 'workerReplaced', parameters: {} });
  }

  /**
   * Applies interventions at the playhead. Returns false if an earlier one is still being applied or no run is loaded.
   */
  intervene(interventions: readonly UntimedIntervention[]): boolean {
    return this.submit(() =>
      this.client.intervene(this.playhead, interventions, playStyleOf(this.store.getState())),
    );
  }

  /** Repairs all faults at the playhead. Returns false if another intervention is in progress or no run is loaded. */
  repairAll(): boolean {
    return this.submit(() =>
      this.client.revise('repair-all', this.playhead, playStyleOf(this.store.getState())),
    );
  }

  /** Replaces this run's interventions with those of another run in the side-by-side comparison. */
  adoptInterventions(interventions: Run['interventions'], playhead: Micros): void {
    this.submit(() => this.client.adopt(playhead, interventions));
  }

  undo(): void {
    this.submit(() => this.client.revise('undo', this.playhead));
  }

  redo(): void {
    this.submit(() => this.client.revise('redo', this.playhead));
  }

  /**
   * Calls `send` to pass a change to the worker, after saving a checkpoint to fall back on. Returns false without
   * sending if there is no checkpoint yet or another change is still in flight.
   */
  private submit(send: () => void): boolean {
    if (!this.checkpoint || this.client.intervening) return false;
    this.fallbacks.saveBeforeIntervention(this.checkpoint);
    this.retry.remember(this.playhead, send);
    send();
    return true;
  }

  get intervening(): boolean {
    return this.client.intervening;
  }

  /** Moves the playhead. The frame arrives asynchronously. */
  seek(time: Micros): void {
    this.time = Math.min(Math.max(0, Math.floor(time)), MAX_RUN_TIME);
    this.view.startSeekInRun(this.playhead);
    this.commit({});
  }

  /**
   * Jumps to the next notable event, but not past the time `limit`. Used instead of animation when reduced motion is on.
   */
  jumpToNextEvent(limit: Micros): void {
    if (this.busy) return;
    const next = this.view.lookahead?.nextMoment ?? null;
    if (!this.view.lookahead || (next === null && this.view.lookahead.until < limit)) {
      // The next event is not known, because the worker has not simulated far enough. Request a
      // frame, and retry the jump when that frame arrives.
      this.eventJumpLimit = limit;
      this.view.lastCompleteFrameAt = -1;
      return;
    }
    this.seek(nextHopTime(next ?? limit, this.playhead, limit));
  }

  /**
   * Null unless a new run is loading. During a load, `run` is the run being replaced, or null if
   * this is the first load.
   */
  get outgoingRun(): { readonly run: Run | null } | null {
    return this.view.seek?.loadsNewRun === true
      ? { run: this.view.previousCheckpoint?.run ?? null }
      : null;
  }

  setBranches(branches: readonly Branch[]): void {
    this.client.setBranches(branches);
    this.commit({});
  }

  /** Cancels a pending seek within the current run. */
  cancelSeek(): void {
    if (!this.frame || !this.view.seek || this.view.seek.loadsNewRun || this.view.isFrameOutdated)
      return;
    this.time = this.frame.time;
    this.view.seek = null;
    this.commit({ seekStatus: null });
  }

  /** Seeks to `time` and pauses. When seeking back, saves the point to return to in `playheadBeforeRewind`. */
  seekAndPause(time: Micros): void {
    const from = Math.max(this.playhead, this.store.getState().playheadBeforeRewind ?? 0);
    this.store.setState({ playing: false, playheadBeforeRewind: time < from ? from : null });
    this.seek(time);
  }

  /**
   * Selects the extra data that the worker sends with each frame. Call when the open panel or
   * step-by-step playback changes.
   */
  setSubscriptions(state: State): void {
    const watching = subscriptionsOf(state);
    this.client.setSubscriptions(watching);
    if (this.view.hasUpdates) this.commit({});
    // Request the current frame again, so that it includes the data for the newly opened panel.
    if (watching.eventLog || watching.inspector) this.view.lastCompleteFrameAt = -1;
    const closed = clearUnsubscribedData(watching);
    this.view.seek?.deferState(closed);
    const { eventLog, inspection } = this.store.getState();
    if ((eventLog && !watching.eventLog) || (inspection && !watching.inspector))
      this.store.setState(closed);
  }

  /** Selects which service and key the UI displays, without changing the run. */
  setFocus(shown: Scenario['shown'] | null): void {
    const scenario = withFocus(this.store.getState().scenario, shown);
    this.client.setFocus(shown);
    this.store.setState({ scenario, mode: displayedServiceSettings(scenario).mode });
    this.view.lastCompleteFrameAt = -1;
  }

  setSpeed(factor: number | 'auto'): void {
    this.pacing.setSpeed(factor);
    this.commit({});
  }

  /**
   * Advances the playhead, requests the next frame, and updates the store if an update is due. Call
   * once per animation frame.
   */
  tick(elapsedMs: number, limits: PlaybackLimits): void {
    // Do nothing until a run is loaded. Before then the worker owes no reply, so `client.tick` must
    // not time it out.
    if (!this.checkpoint) return;
    const { slowdown = 1 } = limits;
    this.client.slowdown = slowdown;
    this.client.tick(elapsedMs);
    this.rewind(elapsedMs);
    this.reportSlowSeek(elapsedMs);
    if (this.client.intervening || this.rewindMs > 0) return;
    this.pacing.addElapsed(elapsedMs);
    this.sinceCommitMs += elapsedMs;
    if (this.client.isAwaitingFrame) return;
    if (limits.isComparedRunBehind !== true) {
      this.advance(limits);
      this.pacing.discardElapsed();
    }
    const { seek } = this.view;
    if (!this.isUpToDate && !seek?.isMeasuring)
      this.client.requestFrame(this.playhead, seek !== null);
    if (this.sinceCommitMs >= slowdown * COMMIT_MS || (this.view.hasUpdates && this.isUpToDate))
      this.commit({});
  }

  showNotice(notice: Notice): void {
    this.store.setState({ notice });
  }

  close(): void {
    this.client.close();
  }

  private rewind(elapsedMs: number): void {
    if (this.rewindMs <= 0) return;
    this.rewindMs = Math.max(0, this.rewindMs - elapsedMs);
    if (this.rewindMs === 0) this.commit({ rewinding: false });
  }

  private reportSlowSeek(elapsedMs: number): void {
    if (this.rewindMs > 0 || !this.view.seek?.tick(elapsedMs)) return;
    if (this.store.getState().seekStatus !== null) return;
    this.store.setState({ seekStatus: this.view.isFrameOutdated ? 'bound' : 'slow' });
  }

  private advance({ stopAt, isSuspended, mergeLookahead }: PlaybackLimits): void {
    const { playing, scenario } = this.store.getState();
    // Playback speed depends on the upcoming events, so wait until the worker has sent them.
    if (!playing || isSuspended || this.view.seek || !this.view.lookahead || this.time >= stopAt)
      return;
    const moved = this.pacing.advance({
      playhead: this.playhead,
      scenario,
      interventions: this.checkpoint?.run.interventions ?? [],
      lookahead: mergeLookahead?.(this.view.lookahead) ?? this.view.lookahead,
      isStepping: this.store.getState().steppedPaymentAt !== null,
      inLesson: inLesson(this.store.getState()),
      inPlayground: currentPlayground(this.store.getState()) !== null,
    });
    const stop = nextPaymentStop(this.store, this.view.lookahead);
    // While the user steps through a payment, playback pauses at each stage. `stop` is the time of
    // the next stage, or null if the worker has not simulated that far. In that case play only what
    // has been simulated, so as not to pass the stage.
    const safeUntil = stop ?? Math.max(this.time, this.view.lookahead.until);
    this.time = Math.min(stopAt, safeUntil, MAX_RUN_TIME, this.time + moved);
    if (this.time === stop) this.commit({ playing: false });
    // A narrated script has reached the time that its caption describes. Seek to it although the
    // playhead is already there, because a seek updates the map, the metrics and the caption
    // together.
    if (this.time === stopAt && isNarrated(this.store.getState())) this.seek(stopAt);
    if (this.time < MAX_RUN_TIME) return;
    this.store.setState({ playing: false });
    this.showFinishedNotice();
  }

  /** True at the maximum run length, where no further intervention can be scheduled. */
  get isAtTimeLimit(): boolean {
    return this.playhead >= MAX_RUN_TIME;
  }

  showFinishedNotice(): void {
    this.showNotice({ key: 'finished', parameters: {}, action: 'start-again' });
  }

  private handleLoaded(scenario: Scenario): void {
    this.store.setState({ mode: displayedServiceSettings(scenario).mode, fatalError: null });
    // During a seek the screen still shows the previous run, so store the new scenario only when the seek ends.
    if (this.frame && this.view.seek) this.view.seek.deferState({ scenario });
    else this.store.setState({ scenario });
  }

  private handleFrame(frame: Frame, ended: PendingSeek | null): void {
    // If the frame is from before the playhead, the worker has fallen behind playback. Move the
    // playhead back to the frame's time.
    if (!ended && frame.time < this.playhead) this.time = frame.time;
    this.view.frames.show(frame);
    if (ended) {
      // The seek has finished: commit all the state buffered during it at once.
      this.commit({ ...ended.deferredState, seekStatus: null });
      this.retry.retryIfDue(this.playhead);
    }
    const limit = this.eventJumpLimit;
    this.eventJumpLimit = null;
    if (limit !== null) this.jumpToNextEvent(limit);
  }

  private handleIntervened(result: InterventionResult): void {
    this.retry.onReply();
    if (result.refusal) {
      this.callbacks.onRefusal(result.refusal);
      return;
    }
    this.time = result.checkpoint.playhead;
    this.view.startSeek(this.playhead, false);
    this.view.reset();
    this.view.isFrameOutdated = true;
    this.commit({});
    this.callbacks.onIntervened();
  }

  /**
   * Writes the session's state, the worker's buffered updates and `more` to the store in one
   * update.
   */
  private commit(more: Partial<State>): void {
    this.sinceCommitMs = 0;
    const { checkpoint, view } = this;
    const state = this.store.getState();
    this.store.setState({
      ...view.takeUpdates(),
      ...this.alsoCommitted?.(),
      ...more,
      ...clearRewindIfCaughtUp(state, this.playhead),
      playhead: this.playhead,
      isSeeking: view.seek !== null,
      speed: this.pacing.speed,
      simulatedUntil: view.seek ? view.simulatedUntil : 0,
      replayProgress: view.seek?.replayProgress(state.scenario) ?? null,
      ...(checkpoint && checkpointState(checkpoint, state)),
    });
  }
}
