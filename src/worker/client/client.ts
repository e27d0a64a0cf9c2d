/**
 * The main thread's client of the worker that simulates a run.
 *
 * The client has at most one frame request outstanding. Every load gets a new run id, and replies
 * with another id are ignored, so a late reply about a replaced run does no harm. While a new run
 * loads, the previous run stays in the worker, so that cancelling the load is instant.
 *
 * The worker may die or hang at any time. The client keeps the run's checkpoint, its subscriptions
 * and its unanswered queries, and sends them all to a new worker. Because the simulation is
 * deterministic, the new worker reaches the same state.
 */
import { protocolSourcesIn } from '../../engine/internal.ts';
import type { Micros, Run, Scenario, TaskWorkerFactory } from '../../engine/internal.ts';
import type { Branch } from '../../engine/summary/types.ts';
import { LOOKAHEAD_TIME } from '../shared/messages.ts';
import { EventLogReceiver } from '../shared/feed-delta.ts';
import { decodeFrame } from '../shared/frame.ts';
import type { EngineListener } from './listener.ts';
import type { WorkerChannel, OpenWorkerChannel } from './channel.ts';
import { withFocus } from '../../engine/summary/focus.ts';
import type {
  SimulationCost,
  FromWorkerMessage,
  PlayStyle,
  UntimedIntervention,
  RunId,
  RunQuery,
  RunCheckpoint,
  ToWorkerMessage,
} from '../shared/messages.ts';
import { SummaryReceiver } from '../shared/summary-delta.ts';
import { Watchdog } from './watchdog.ts';

const NO_COST: SimulationCost = { replayMs: 0, operationCount: 0, simulatedUntil: 0 };

interface LoadedRun {
  /** An id that is unique to this load, so that replies about a replaced run can be ignored. */
  readonly runId: number;
  checkpoint: RunCheckpoint;
  /** True once a complete frame of this run has been shown. */
  hasBeenShown: boolean;
  /**
   * The scenario object as it was first received. Later loads of the same run reuse the object, so
   * that React does not re-render.
   */
  scenario: Scenario | undefined;
}

/** The optional data that the worker sends with frames. */
export interface Subscriptions {
  /** The metrics and verdicts of the run summary. */
  readonly measures: boolean;
  readonly eventLog: boolean;
  readonly inspector: boolean;
}

export class EngineClient {
  private readonly openChannel: OpenWorkerChannel;
  /**
   * Receives the run's events. The listener is replaced when a prefetched run becomes the displayed
   * run.
   */
  listener: EngineListener;
  private currentRun: LoadedRun | null = null;
  /**
   * The run that is still on screen while `currentRun` loads. It stays paused in the worker, so it
   * can resume at once.
   */
  private previousRun: LoadedRun | null = null;
  private channel: WorkerChannel | null = null;
  /**
   * Messages to the worker that are deferred until the next animation frame. The value is null
   * while messages are sent at once.
   */
  private unsentMessages: Parameters<WorkerChannel['post']>[] | null = null;
  private lastRunId = 0;
  private lastRequestId = 0;
  private lastAnsweredId = 0;
  private isFramePending = false;
  /** True if `focus` or `subscriptions` changed after the pending frame was requested. */
  isPendingFrameStale = false;
  private loading = false;
  private readonly watchdog = new Watchdog();
  /** The simulated time of the last frame before a worker died. */
  private frameTimeAtCrash: Micros = 0;
  private spareBuffer: Float64Array | null = null;
  /** Decodes delta-encoded run summaries. It must receive every summary, even for a run that has been replaced. */
  private readonly summaryReceiver = new SummaryReceiver();
  private eventLog = new EventLogReceiver();
  /**
   * The unanswered queries about the current run. They are sent again if the worker is replaced.
   */
  private readonly pendingQueries = new Map<RunQuery['kind'], RunQuery>();
  private readonly replays = new Map<number, Parameters<TaskWorkerFactory>>();
  private lastReplayId = 0;
  /**
   * The data that the screen needs with each frame. The client resends this for every new worker
   * and run.
   */
  subscriptions: Subscriptions = { measures: true, eventLog: false, inspector: false };
  /**
   * The service and key that the user chose to view, or null. This is sent again for every new
   * worker and run.
   */
  focus: Scenario['shown'] | null = null;

  /** Multiplies the interval between the worker's summaries. It is sent with each frame request. */
  slowdown = 1;

  simulationCost = NO_COST;
  /** True if the worker has abandoned the current run after an error. */
  hasFailed = false;

  constructor(openChannel: OpenWorkerChannel, listener: EngineListener) {
    this.openChannel = openChannel;
    this.listener = listener;
    this.connect();
  }

  get checkpoint(): RunCheckpoint | null {
    return this.currentRun?.checkpoint ?? null;
  }

  get previousCheckpoint(): RunCheckpoint | null {
    return this.previousRun?.checkpoint ?? null;
  }

  get isShown(): boolean {
    return this.currentRun?.hasBeenShown === true;
  }

  private get runId(): number {
    return this.currentRun?.runId ?? 0;
  }

  /** True while an intervention, undo or redo awaits its reply. */
  get intervening(): boolean {
    return this.lastRequestId !== this.lastAnsweredId;
  }

  /** True while a frame is pending or the run is loading. */
  get isAwaitingFrame(): boolean {
    return this.isFramePending || this.loading;
  }

  /** True while the worker is running and has a request to answer. */
  get isWaiting(): boolean {
    return this.channel !== null && (this.isAwaitingFrame || this.intervening);
  }

  load(checkpoint: RunCheckpoint): void {
    this.pendingQueries.clear();
    this.simulationCost = NO_COST;
    if (!this.channel) {
      this.watchdog.recovered();
      this.connect();
    }
    const { currentRun, previousRun } = this;
    if (previousRun?.checkpoint.run === checkpoint.run) {
      // The user returned to the previous run before the new one finished loading, so resume the previous run.
      this.post({ type: 'drop', runId: this.runId });
      this.previousRun = null;
      this.makeCurrent(previousRun, { type: 'resume', runId: previousRun.runId });
      return;
    }
    // Keep the old run in the worker, so that returning to it is fast. Drop the run instead if it
    // was never shown, or if it has a pending intervention.
    const retain = this.isShown && !this.intervening;
    if (currentRun) this.post({ type: retain ? 'rest' : 'drop', runId: currentRun.runId });
    if (retain) this.previousRun = currentRun;
    this.postLoad(checkpoint);
  }

  /** Loads another checkpoint of the same run, reusing the simulation up to where the interventions differ. */
  reload(checkpoint: RunCheckpoint): void {
    this.postLoad(checkpoint, this.runId, this.currentRun?.scenario);
  }

  /** Stops the worker from simulating ahead; it then simulates only for requested frames. */
  stopLookahead(): void {
    this.post({ type: 'rest', runId: this.runId });
  }

  /**
   * Switches to a run that this worker has simulated in advance. If the caller has already put the
   * run on screen (`isShown`), messages to the worker are deferred so that the browser can paint
   * first.
   */
  show(checkpoint: RunCheckpoint, isShown: boolean): void {
    if (isShown) this.unsentMessages ??= [];
    this.dropPrevious();
    this.pendingQueries.clear();
    this.reload(checkpoint);
    if (isShown) this.markShown();
    else this.postFrameRequest(checkpoint.playhead, true);
  }

  /**
   * Requests the frame at `time`. Returns false if another request is pending. If the simulation
   * has not reached `time`, the worker sends its latest frame instead, unless the request is a seek
   * (`isSeek`).
   */
  requestFrame(time: Micros, isSeek: boolean): boolean {
    if (this.isAwaitingFrame || this.intervening || !this.channel) return false;
    this.postFrameRequest(time, isSeek);
    return true;
  }

  private postFrameRequest(time: Micros, isSeek: boolean): void {
    const { spareBuffer, runId, slowdown } = this;
    this.isFramePending = true;
    this.isPendingFrameStale = false;
    this.spareBuffer = null;
    const transfer = spareBuffer?.buffer instanceof ArrayBuffer ? [spareBuffer.buffer] : [];
    this.post({ type: 'frame', runId, time, isSeek, spareBuffer, slowdown }, transfer);
  }

  intervene(time: Micros, requested: readonly UntimedIntervention[], play?: PlayStyle): void {
    this.post({
      type: 'intervene',
      runId: this.runId,
      requestId: ++this.lastRequestId,
      time,
      interventions: requested,
      ...(play && { play }),
    });
  }

  revise(type: 'undo' | 'redo' | 'repair-all', time: Micros, play?: PlayStyle): void {
    const requestId = ++this.lastRequestId;
    this.post({ type, runId: this.runId, requestId, time, ...(play && { play }) });
  }

  adopt(time: Micros, interventions: Run['interventions']): void {
    this.post({
      type: 'adopt',
      runId: this.runId,
      requestId: ++this.lastRequestId,
      time,
      interventions,
    });
  }

  setBranches(branches: readonly Branch[]): void {
    if (!this.currentRun) return;
    this.currentRun.checkpoint = { ...this.currentRun.checkpoint, branches };
    this.post({ type: 'branches', runId: this.runId, branches });
  }

  preloadQueries(): void {
    this.post({ type: 'preload-queries', runId: this.runId });
  }

  query(query: RunQuery): void {
    if (query.kind === 'no-step') this.pendingQueries.delete('step');
    else this.pendingQueries.set(query.kind, query);
    this.post({ type: 'query', runId: this.runId, query });
  }

  /**
   * Opens a channel for running replay tasks in this run's worker. Closing the channel ends those
   * tasks, but not the worker.
   */
  readonly openReplays: TaskWorkerFactory = (...listeners) => {
    const envelope = { type: 'replay', runId: this.runId, replayId: ++this.lastReplayId } as const;
    if (!this.channel) throw new Error('the run has no worker');
    this.replays.set(envelope.replayId, listeners);
    return {
      send: (request) => this.post({ ...envelope, request }),
      close: () => {
        if (this.replays.delete(envelope.replayId)) this.post({ ...envelope, request: null });
      },
    };
  };

  setFocus(focus: Scenario['shown'] | null): void {
    this.focus = focus;
    this.isPendingFrameStale = true;
    this.post({ type: 'set-focus', runId: this.runId, focus });
  }

  setSubscriptions(watching: Subscriptions): void {
    const before = this.subscriptions;
    this.subscriptions = { ...watching };
    this.isPendingFrameStale ||=
      (watching.eventLog && !before.eventLog) || (watching.inspector && !before.inspector);
    if (watching.measures && !before.measures) this.post({ type: 'measure', runId: this.runId });
    if (before.eventLog !== watching.eventLog) this.subscribeEventLog(watching.eventLog);
    if (before.inspector !== watching.inspector) this.subscribeInspector(watching.inspector);
  }

  /**
   * Sends deferred messages, and replaces the worker if a reply is long overdue. Call on every
   * animation frame.
   */
  tick(elapsedMs: number): void {
    const { unsentMessages } = this;
    this.unsentMessages = null;
    for (const args of unsentMessages ?? []) this.post(...args);
    if (this.isShown) this.watchdog.addUptime(elapsedMs);
    if (
      (this.isAwaitingFrame || this.intervening) &&
      this.watchdog.tickAndCheckTimeout(elapsedMs, this.simulationCost.operationCount)
    )
      this.replaceWorker();
  }

  close(): void {
    this.channel?.close();
    this.channel = null;
    for (const [, onCrash] of this.replays.values()) onCrash();
  }

  private markShown(): void {
    if (this.currentRun) this.currentRun.hasBeenShown = true;
    this.dropPrevious();
  }

  private dropPrevious(): void {
    if (this.previousRun) this.post({ type: 'drop', runId: this.previousRun.runId });
    this.previousRun = null;
  }

  private connect(): void {
    this.watchdog.onWorkerStarted();
    this.unsentMessages = null;
    try {
      const channel = this.openChannel(
        (message) => {
          if (this.channel === channel) this.onMessage(message);
        },
        () => {
          if (this.channel === channel) this.replaceWorker();
        },
      );
      this.channel = channel;
    } catch (error) {
      this.listener.onFatalError('noWorker', String(error));
    }
  }

  private post(message: ToWorkerMessage, transfer: ArrayBuffer[] = []): void {
    if (this.unsentMessages) this.unsentMessages.push([message, transfer]);
    else this.channel?.post(message, transfer);
  }

  private subscribeEventLog(open: boolean): void {
    this.eventLog = new EventLogReceiver();
    this.post({ type: 'watch', runId: this.runId, open });
  }

  private subscribeInspector(open: boolean): void {
    this.post({ type: 'inspect', runId: this.runId, open });
  }

  private postLoad(checkpoint: RunCheckpoint, from?: RunId, scenario?: Scenario): void {
    const runId = ++this.lastRunId;
    this.makeCurrent(
      { runId, checkpoint, hasBeenShown: false, scenario },
      { type: 'load', runId, checkpoint, from, defersMeasuring: !this.subscriptions.measures },
    );
  }

  private makeCurrent(hosted: LoadedRun, message: ToWorkerMessage): void {
    this.currentRun = hosted;
    this.hasFailed = false;
    this.lastAnsweredId = this.lastRequestId;
    this.isFramePending = false;
    this.loading = true;
    this.watchdog.hasUserCode = protocolSourcesIn(hosted.checkpoint.run).length > 0;
    this.watchdog.restartTimeout();
    this.post(message);
    if (this.focus) this.setFocus(this.focus);
    if (this.subscriptions.eventLog) this.subscribeEventLog(true);
    if (this.subscriptions.inspector) this.subscribeInspector(true);
  }

  private replaceWorker(): void {
    this.close();
    this.spareBuffer = null;
    if (!this.watchdog.tryCountRestart()) {
      this.listener.onFatalError('crashed', 'worker');
      return;
    }
    this.connect();
    this.simulationCost = NO_COST;
    this.previousRun = null;
    if (!this.currentRun) return;
    this.frameTimeAtCrash = this.currentRun.checkpoint.playhead;
    this.postLoad(this.currentRun.checkpoint);
    for (const query of this.pendingQueries.values()) this.query(query);
    this.listener.onWorkerReplaced();
  }

  private onMessage(message: FromWorkerMessage): void {
    // Tell the watchdog, because any message proves that the worker is alive. A `fetching` message
    // means that the worker is downloading code, so it also extends the timeout.
    this.watchdog.onMessage(message.type === 'fetching');
    if (message.type === 'replayed') return this.replays.get(message.replayId)?.[0](message.reply);
    const summary =
      message.type === 'frame' && message.summary && this.summaryReceiver.unpack(message.summary);
    const { currentRun } = this;
    if (!currentRun || message.runId !== currentRun.runId) return;
    switch (message.type) {
      case 'loaded':
        this.loading = false;
        this.listener.onLoaded(withFocus((currentRun.scenario ??= message.scenario), this.focus));
        return;
      case 'frame':
        // A frame that arrives during a load may answer an outdated request, so ignore it.
        if (this.loading) return;
        if (summary) this.listener.onSummary(summary);
        this.onFrameMessage(currentRun, message);
        return;
      case 'reached':
        this.isFramePending = false;
        this.simulationCost = message.cost;
        this.listener.onSeekProgress(message.time, message.metrics);
        return;
      case 'intervened':
        if (message.requestId !== this.lastRequestId) return;
        this.lastAnsweredId = this.lastRequestId;
        if (!message.result.refusal) currentRun.checkpoint = message.result.checkpoint;
        this.listener.onIntervened(message.result);
        return;
      case 'found':
        this.pendingQueries.delete(
          message.result.kind === 'failed' ? message.result.queryKind : message.result.kind,
        );
        this.listener.onQueryResult(message.result);
        return;
      case 'trouble':
        this.loading = this.isFramePending = false;
        this.hasFailed = true;
        this.lastAnsweredId = this.lastRequestId;
        this.listener.onRunFailed(message.detail, message.why, message.problem);
        return;
      case 'upgraded':
        this.listener.onSummaryOutdated();
        return;
      case 'fetching':
    }
  }

  private onFrameMessage(current: LoadedRun, message: FromWorkerMessage & { type: 'frame' }): void {
    this.isFramePending = false;
    const frame = decodeFrame(message.packedFrame);
    this.simulationCost = message.cost;
    // A restarted worker has recovered once it has simulated `LOOKAHEAD_TIME` past the time of the
    // crash, or past the playhead if the user has since rewound.
    const hasCaughtUp =
      message.lookahead.until >= Math.min(this.frameTimeAtCrash, frame.time) + LOOKAHEAD_TIME;
    if (hasCaughtUp || this.watchdog.hasRunLong) this.watchdog.recovered();
    this.spareBuffer = message.packedFrame;
    const playedUntil = Math.max(current.checkpoint.playedUntil, frame.time);
    current.checkpoint = { ...current.checkpoint, playhead: frame.time, playedUntil };
    if (message.isUpToDate) this.markShown();
    // Pass on event log and inspector data only if the panel has not closed in the meantime.
    if (message.eventLog && this.subscriptions.eventLog)
      this.listener.onEventLog(this.eventLog.unpack(message.eventLog));
    if (message.inspection && this.subscriptions.inspector)
      this.listener.onInspection(message.inspection);
    this.listener.onFrame(
      frame,
      message.lookahead,
      message.isUpToDate && !this.isPendingFrameStale,
    );
  }
}
