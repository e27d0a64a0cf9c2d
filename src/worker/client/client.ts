/** Main-thread client of the engine worker. It requests frames one by one, and restarts a dead or silent worker. */
import type { Micros, Run, Scenario } from '../../engine/index.ts';
import type { Branch } from '../shared/slice-types.ts';
import { AHEAD } from '../shared/messages.ts';
import { FeedReceiver } from '../shared/feed-delta.ts';
import { decodeFrame } from '../shared/frame.ts';
import type { EngineListener } from './listener.ts';
import type { WorkerChannel, OpenChannel } from './channel.ts';
import { withFocus } from '../shared/focus.ts';
import type {
  Cost,
  FromWorker,
  UntimedIntervention,
  RunId,
  RunQuery,
  RunCheckpoint,
  ToWorker,
} from '../shared/messages.ts';
import { SliceReceiver } from '../shared/slice-delta.ts';
import { Watchdog } from './watchdog.ts';

const FREE: Cost = { ms: 0, operations: 0, until: 0 };

interface Hosted {
  /** Unique per load, so that replies about a replaced run are ignored. */
  readonly runId: number;
  checkpoint: RunCheckpoint;
  /** True once a complete frame of this run has been shown. */
  shown: boolean;
  /** The scenario object as first received, reused in later checkpoints so that React does not re-render. */
  scenario: Scenario | undefined;
}

export class EngineClient {
  private readonly openChannel: OpenChannel;
  /** Receives the run's events. Replaced when a prefetched run becomes the displayed one. */
  listener: EngineListener;
  private current: Hosted | null = null;
  /** The run still on screen while `current` loads. It stays paused in the worker, so it can resume at once. */
  private before: Hosted | null = null;
  private channel: WorkerChannel | null = null;
  /** Messages to the worker that are deferred until the next animation frame. Null when not deferring. */
  private unsent: Parameters<WorkerChannel['post']>[] | null = null;
  private runs = 0;
  private question = 0;
  private answered = 0;
  private frameAsked = false;
  /** True if the user changed the viewed key or the open panels after the pending frame was requested. */
  frameOvertaken = false;
  private loading = false;
  private readonly watchdog = new Watchdog();
  /** The simulated time of the last frame before a worker died. */
  private diedAt: Micros = 0;
  private spare: Float64Array | null = null;
  /** Decodes delta-encoded run summaries. It must receive every summary, even for a run that has been replaced. */
  private readonly slices = new SliceReceiver();
  private feed = new FeedReceiver();
  /** Unanswered queries about the current run, resent if the worker is replaced. */
  private readonly studies = new Map<RunQuery['kind'], RunQuery>();
  /** Which panels are open. Resent for every new worker and run. */
  watching = { feed: false, inside: false };
  /** The service and key that the user chose to view, or null. Resent for every new worker and run. */
  focus: Scenario['shown'] | null = null;

  cost = FREE;
  /** True if the worker has abandoned the current run after an error. */
  hasFailed = false;

  constructor(openChannel: OpenChannel, listener: EngineListener) {
    this.openChannel = openChannel;
    this.listener = listener;
    this.connect();
  }

  get checkpoint(): RunCheckpoint | null {
    return this.current?.checkpoint ?? null;
  }

  get previousCheckpoint(): RunCheckpoint | null {
    return this.before?.checkpoint ?? null;
  }

  get isShown(): boolean {
    return this.current?.shown === true;
  }

  private get runId(): number {
    return this.current?.runId ?? 0;
  }

  /** True while an intervention, undo or redo awaits its reply. */
  get intervening(): boolean {
    return this.question !== this.answered;
  }

  /** True while a frame is pending or the run is loading. */
  get asking(): boolean {
    return this.frameAsked || this.loading;
  }

  load(checkpoint: RunCheckpoint): void {
    this.studies.clear();
    this.cost = FREE;
    if (!this.channel) {
      this.watchdog.recovered();
      this.connect();
    }
    const { current, before } = this;
    if (before?.checkpoint.run === checkpoint.run) {
      // The user returned to the previous run before the new one finished loading, so resume the previous run.
      this.post({ type: 'drop', runId: this.runId });
      this.before = null;
      this.present(before, { type: 'resume', runId: before.runId });
      return;
    }
    // Keep the old run in the worker, so that returning to it is fast. Drop it instead if it was never shown, or if an
    // intervention on it is still pending.
    const retain = this.isShown && !this.intervening;
    if (current) this.post({ type: retain ? 'rest' : 'drop', runId: current.runId });
    if (retain) this.before = current;
    this.send(checkpoint);
  }

  /** Loads another checkpoint of the same run, reusing the simulation up to where the interventions differ. */
  reload(checkpoint: RunCheckpoint): void {
    this.send(checkpoint, this.runId, this.current?.scenario);
  }

  /** Stops the worker from simulating ahead; it then simulates only for requested frames. */
  rest(): void {
    this.post({ type: 'rest', runId: this.runId });
  }

  /**
   * Switches to a run that was simulated in advance. If that run is already on screen (`isShown`), messages to the
   * worker are deferred so that the browser can paint first.
   */
  show(checkpoint: RunCheckpoint, isShown: boolean): void {
    if (isShown) this.unsent ??= [];
    this.dropBefore();
    this.studies.clear();
    this.reload(checkpoint);
    if (isShown) this.hasShown();
    else this.askFrame(checkpoint.playhead, true);
  }

  /**
   * Requests the frame at `time`; returns false if another request is pending. If the simulation is behind, the worker
   * sends its latest frame instead, except for a seek (`sought`).
   */
  ask(time: Micros, sought: boolean): boolean {
    if (this.asking || this.intervening || !this.channel) return false;
    this.askFrame(time, sought);
    return true;
  }

  private askFrame(time: Micros, sought: boolean): void {
    const { spare, runId } = this;
    this.frameAsked = true;
    this.frameOvertaken = false;
    this.spare = null;
    const transfer = spare?.buffer instanceof ArrayBuffer ? [spare.buffer] : [];
    this.post({ type: 'frame', runId, time, sought, spare }, transfer);
  }

  intervene(time: Micros, requested: readonly UntimedIntervention[]): void {
    this.post({
      type: 'intervene',
      runId: this.runId,
      question: ++this.question,
      time,
      interventions: requested,
    });
  }

  revise(type: 'undo' | 'redo' | 'repair-all', time: Micros): void {
    this.post({ type, runId: this.runId, question: ++this.question, time });
  }

  adopt(time: Micros, interventions: Run['interventions']): void {
    this.post({ type: 'adopt', runId: this.runId, question: ++this.question, time, interventions });
  }

  keepBranches(branches: readonly Branch[]): void {
    if (!this.current) return;
    this.current.checkpoint = { ...this.current.checkpoint, branches };
    this.post({ type: 'branches', runId: this.runId, branches });
  }

  study(study: RunQuery): void {
    if (study.kind === 'no-step') this.studies.delete('step');
    else this.studies.set(study.kind, study);
    this.post({ type: 'study', runId: this.runId, study });
  }

  lookAt(shown: Scenario['shown'] | null): void {
    this.focus = shown;
    this.frameOvertaken = true;
    this.post({ type: 'look-at', runId: this.runId, shown });
  }

  attend(watching: { readonly feed: boolean; readonly inside: boolean }): void {
    const before = this.watching;
    this.watching = { ...watching };
    this.frameOvertaken ||= (watching.feed && !before.feed) || (watching.inside && !before.inside);
    if (before.feed !== watching.feed) this.postWatch(watching.feed);
    if (before.inside !== watching.inside) this.postInspect(watching.inside);
  }

  /** Call on every animation frame. Sends deferred messages, and replaces the worker if a reply is long overdue. */
  watch(elapsedMs: number): void {
    const { unsent } = this;
    this.unsent = null;
    for (const args of unsent ?? []) this.post(...args);
    if (this.isShown) this.watchdog.ran(elapsedMs);
    const isWaiting = this.asking || this.intervening;
    if (isWaiting && this.watchdog.timesOut(elapsedMs, this.cost.operations)) this.replace();
  }

  close(): void {
    this.channel?.close();
    this.channel = null;
  }

  private hasShown(): void {
    if (this.current) this.current.shown = true;
    this.dropBefore();
  }

  private dropBefore(): void {
    if (this.before) this.post({ type: 'drop', runId: this.before.runId });
    this.before = null;
  }

  private connect(): void {
    this.watchdog.started();
    this.unsent = null;
    try {
      const channel = this.openChannel(
        (message) => {
          if (this.channel === channel) this.onMessage(message);
        },
        () => {
          if (this.channel === channel) this.replace();
        },
      );
      this.channel = channel;
    } catch (error) {
      this.listener.onTrouble('noWorker', String(error));
    }
  }

  private post(message: ToWorker, transfer: ArrayBuffer[] = []): void {
    if (this.unsent) this.unsent.push([message, transfer]);
    else this.channel?.post(message, transfer);
  }

  private postWatch(open: boolean): void {
    this.feed = new FeedReceiver();
    this.post({ type: 'watch', runId: this.runId, open });
  }

  private postInspect(open: boolean): void {
    this.post({ type: 'inspect', runId: this.runId, open });
  }

  private send(checkpoint: RunCheckpoint, from?: RunId, scenario?: Scenario): void {
    const runId = ++this.runs;
    this.present(
      { runId, checkpoint, shown: false, scenario },
      { type: 'load', runId, checkpoint, from },
    );
  }

  private present(hosted: Hosted, message: ToWorker): void {
    this.current = hosted;
    this.hasFailed = false;
    this.answered = this.question;
    this.frameAsked = false;
    this.loading = true;
    this.watchdog.restartTimeout();
    this.post(message);
    if (this.focus) this.lookAt(this.focus);
    if (this.watching.feed) this.postWatch(true);
    if (this.watching.inside) this.postInspect(true);
  }

  private replace(): void {
    this.channel?.close();
    this.channel = null;
    this.spare = null;
    if (!this.watchdog.mayRestart()) {
      this.listener.onTrouble('crashed', 'worker');
      return;
    }
    this.connect();
    this.cost = FREE;
    this.before = null;
    if (!this.current) return;
    this.diedAt = this.current.checkpoint.playhead;
    this.send(this.current.checkpoint);
    for (const study of this.studies.values()) this.study(study);
    this.listener.onReplaced();
  }

  private onMessage(message: FromWorker): void {
    // Any message proves that the worker is alive. `fetching` (it is downloading code) extends the timeout.
    this.watchdog.heard(message.type === 'fetching');
    const slice = message.type === 'frame' && message.slice && this.slices.unpack(message.slice);
    const { current } = this;
    if (!current || message.runId !== current.runId) return;
    switch (message.type) {
      case 'loaded':
        this.loading = false;
        this.listener.onLoaded(withFocus((current.scenario ??= message.scenario), this.focus));
        return;
      case 'frame':
        // A frame that arrives during a load may answer an outdated request, so ignore it.
        if (this.loading) return;
        if (slice) this.listener.onSlice(slice);
        this.onFrameMessage(current, message);
        return;
      case 'reached':
        this.frameAsked = false;
        this.cost = message.cost;
        this.listener.onReached(message.time, message.metrics);
        return;
      case 'intervened':
        if (message.question !== this.question) return;
        this.answered = this.question;
        if (!message.result.refusal) current.checkpoint = message.result.checkpoint;
        this.listener.onIntervened(message.result);
        return;
      case 'found':
        this.studies.delete(
          message.found.kind === 'failed' ? message.found.of : message.found.kind,
        );
        this.listener.onFound(message.found);
        return;
      case 'trouble':
        this.loading = this.frameAsked = false;
        this.hasFailed = true;
        this.answered = this.question;
        this.listener.onRunFailed(message.detail, message.why);
        return;
      case 'fetching':
    }
  }

  private onFrameMessage(current: Hosted, message: FromWorker & { type: 'frame' }): void {
    this.frameAsked = false;
    const frame = decodeFrame(message.block);
    this.cost = message.cost;
    // A new worker has recovered once it is `AHEAD` past where the last one died, or past the playhead after a rewind.
    const hasCaughtUp = message.outlook.until >= Math.min(this.diedAt, frame.time) + AHEAD;
    if (hasCaughtUp || this.watchdog.hasRunLong) this.watchdog.recovered();
    this.spare = message.block;
    const frontier = Math.max(current.checkpoint.frontier, frame.time);
    current.checkpoint = { ...current.checkpoint, playhead: frame.time, frontier };
    if (message.settled) this.hasShown();
    // Pass on event log (`feed`) and inspector (`inside`) data only if the panel has not closed in the meantime.
    if (message.feed && this.watching.feed) this.listener.onFeed(this.feed.unpack(message.feed));
    if (message.inside && this.watching.inside) this.listener.onInside(message.inside);
    this.listener.onFrame(frame, message.outlook, message.settled && !this.frameOvertaken);
  }
}
