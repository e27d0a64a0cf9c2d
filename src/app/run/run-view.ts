/**
 * The main thread's view of a run that a worker simulates: the latest frame, the upcoming events,
 * and state updates that have not reached the store yet.
 *
 * Updates from the worker are buffered until the owner takes them. During a seek, they are held
 * back until the seek's frame arrives, so that the screen never mixes two times or two runs.
 */
import { EngineClient } from '../../worker/client/client.ts';
import type { EngineListener } from '../../worker/client/listener.ts';
import type { OpenWorkerChannel } from '../../worker/client/channel.ts';
import type { Micros, Run, Scenario } from '../../engine/internal.ts';
import type { Frame } from '../../worker/shared/frame.ts';
import type { Lookahead, RunCheckpoint } from '../../worker/shared/messages.ts';
import type { RunSummary, State } from '../state/state.ts';
import { FrameEmitter } from './frames.ts';
import { PendingSeek } from './pending-seek.ts';

export interface RunViewCallbacks extends Pick<
  EngineListener,
  | 'onLoaded'
  | 'onIntervened'
  | 'onQueryResult'
  | 'onWorkerReplaced'
  | 'onRunFailed'
  | 'onFatalError'
> {
  /** Called with each frame to show. If the frame completes a seek, `ended` is that seek. */
  readonly onFrame: (frame: Frame, ended: PendingSeek | null) => void;
  readonly onProgress?: () => void;
  /**
   * Called when the frame that would end a seek arrives. If it returns false, the seek continues
   * until a later frame.
   */
  readonly mayEndSeek?: (seek: PendingSeek, time: Micros) => boolean;
}

/**
 * A run's summary, together with the run and the displayed service and key (`focus`) that the
 * summary describes.
 */
export interface SummaryOfRun {
  readonly run: Run;
  readonly focus: Scenario['shown'] | null;
  readonly summary: RunSummary;
}

/**
 * What a background worker has already computed for a run, so that the run can be shown at once.
 */
export interface PrefetchedSnapshot {
  readonly scenario: Scenario;
  readonly summary: RunSummary;
  readonly frame: Frame;
  readonly lookahead: Lookahead;
}

/** The main thread's view of a run that a worker simulates. */
export class RunView {
  /** The connection to the displayed run's worker. `switchTo` replaces it with a prefetched run's connection. */
  client: EngineClient;
  private readonly listener: EngineListener;
  /** The previous run's checkpoint, kept after `switchTo` until the new run replaces it on screen. */
  private outgoingCheckpoint: RunCheckpoint | null = null;
  readonly frames = new FrameEmitter();
  /** The worker's preview of upcoming events, or null while unknown. */
  lookahead: Lookahead | null = null;
  /**
   * The time of the last complete frame, or -1 if there is none. A frame is complete if the run
   * summary and the data of all open panels are up to date with it.
   */
  lastCompleteFrameAt: Micros = -1;
  /** True if the frame predates the last intervention, undo or redo, so its trace hash is stale. */
  isFrameOutdated = false;
  seek: PendingSeek | null = null;
  /** The simulated time that the pending seek has reached so far. */
  simulatedUntil: Micros = 0;
  /** The latest summary of the run's state received from the worker, even if it is not on screen yet. */
  latestSummary: SummaryOfRun | null = null;
  private pendingUpdates: Partial<State> | null = null;
  private readonly ports: RunViewCallbacks;

  constructor(openChannel: OpenWorkerChannel, ports: RunViewCallbacks) {
    this.ports = ports;
    this.listener = {
      ...ports,
      onFrame: (frame, lookahead, settled) => this.handleFrame(frame, lookahead, settled),
      onSummary: (summary) => {
        const { checkpoint, focus, isPendingFrameStale } = this.client;
        this.latestSummary =
          checkpoint && !isPendingFrameStale ? { run: checkpoint.run, focus, summary } : null;
        this.queueUpdates({ summary });
      },
      onSummaryOutdated: () => {
        this.lastCompleteFrameAt = -1;
      },
      onEventLog: (eventLog) => this.queueUpdates({ eventLog }),
      onInspection: (inspection) => this.queueUpdates({ inspection }),
      onSeekProgress: (time, metrics) => {
        this.simulatedUntil = time;
        // While a seek is in progress, pass on its partial metrics only if the run is new or was
        // edited. If the run is unchanged, the charts on screen are still valid and need no update.
        if (!metrics || !this.seek || !(this.seek.loadsNewRun || this.isFrameOutdated)) return;
        this.seek.replayedMetrics = metrics;
        ports.onProgress?.();
      },
      onWorkerReplaced: () => {
        this.reset();
        ports.onWorkerReplaced();
      },
    };
    this.client = new EngineClient(openChannel, this.listener);
  }

  get previousCheckpoint(): RunCheckpoint | null {
    return this.client.previousCheckpoint ?? this.outgoingCheckpoint;
  }

  /**
   * Switches to `client`, whose worker has already simulated the new run. If `snapshot` is given,
   * it is shown at once. The old worker is paused, and the caller must give it a new listener.
   */
  switchTo(
    client: EngineClient,
    checkpoint: RunCheckpoint,
    snapshot: PrefetchedSnapshot | null,
  ): void {
    const previous = this.client;
    this.outgoingCheckpoint = snapshot ? null : (this.previousCheckpoint ?? previous.checkpoint);
    this.client = client;
    client.listener = this.listener;
    client.subscriptions = previous.subscriptions;
    client.focus = previous.focus;
    client.show(checkpoint, snapshot !== null);
    previous.setSubscriptions({ measures: true, eventLog: false, inspector: false });
    previous.stopLookahead();
    if (!snapshot) return;
    this.listener.onLoaded(snapshot.scenario);
    this.listener.onSummary(snapshot.summary);
    this.listener.onFrame(snapshot.frame, snapshot.lookahead, true);
  }

  get hasUpdates(): boolean {
    return this.pendingUpdates !== null;
  }

  /** Returns and clears the pending state updates from the worker, except those held back by a seek. */
  takeUpdates(): Partial<State> {
    const { pendingUpdates } = this;
    this.pendingUpdates = null;
    return pendingUpdates ?? {};
  }

  queueUpdates(update: Partial<State>): void {
    if (this.seek) this.seek.deferState(update);
    else this.pendingUpdates = { ...this.pendingUpdates, ...update };
  }

  /**
   * Starts a seek to the time `to`. If `to` is null, the seek ends at the worker's first frame.
   * `loadsNewRun` is true for a new run.
   */
  startSeek(to: Micros | null, loadsNewRun: boolean): void {
    this.seek = new PendingSeek(to, loadsNewRun);
    this.simulatedUntil = 0;
    // Discard the previous run's state updates that have not reached the store.
    if (loadsNewRun) this.pendingUpdates = null;
  }

  /**
   * Starts a seek within the same run, replacing any seek in progress. The new seek inherits the
   * old one's `deferredState`, because the worker does not resend those updates if both seeks have
   * the same target time.
   */
  startSeekInRun(to: Micros): void {
    const { loadsNewRun = false, deferredState = {} } = this.seek ?? {};
    this.startSeek(to, loadsNewRun);
    this.seek?.deferState(deferredState);
  }

  reset(): void {
    this.lastCompleteFrameAt = -1;
    this.lookahead = null;
  }

  private handleFrame(frame: Frame, lookahead: Lookahead, settled: boolean): void {
    this.isFrameOutdated = false;
    if (this.client.isShown) this.outgoingCheckpoint = null;
    if (settled) this.lastCompleteFrameAt = frame.time;
    const { seek } = this;
    if (seek?.isCompletedBy(frame.time, settled) === false) return;
    if (seek && this.ports.mayEndSeek?.(seek, frame.time) === false) return;
    this.seek = null;
    this.lookahead = lookahead;
    this.ports.onFrame(frame, seek);
  }
}
