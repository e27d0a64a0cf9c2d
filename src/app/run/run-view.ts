/** The main thread's copy of a run that a worker simulates: its latest frame, upcoming events and state. */
import { EngineClient } from '../../worker/client/client.ts';
import type { EngineListener } from '../../worker/client/listener.ts';
import type { OpenChannel } from '../../worker/client/channel.ts';
import type { Micros, Run, Scenario } from '../../engine/index.ts';
import type { Frame } from '../../worker/shared/frame.ts';
import type { Outlook, RunCheckpoint } from '../../worker/shared/messages.ts';
import type { RunSummary, State } from '../state/state.ts';
import { Frames } from './frames.ts';
import { PendingSeek } from './pending-seek.ts';

export interface ViewPorts extends Pick<
  EngineListener,
  'onLoaded' | 'onIntervened' | 'onFound' | 'onReplaced' | 'onRunFailed' | 'onTrouble'
> {
  /** Called with each frame to show. If the frame completes a seek, `ended` is that seek. */
  readonly onFrame: (frame: Frame, ended: PendingSeek | null) => void;
  readonly onProgress?: () => void;
}

/** A run's summary (`slice`), together with the run and the displayed service and key (`shown`). */
export interface SliceOfRun {
  readonly run: Run;
  readonly shown: Scenario['shown'] | null;
  readonly slice: RunSummary;
}

export interface PrefetchedSnapshot {
  readonly scenario: Scenario;
  readonly slice: RunSummary;
  readonly frame: Frame;
  readonly outlook: Outlook;
}

export class RunView {
  /** The connection to the displayed run's worker. `switchTo` replaces it with a prefetched run's connection. */
  client: EngineClient;
  private readonly listener: EngineListener;
  /** The previous run's checkpoint, kept after `switchTo` until the new run replaces it on screen. */
  private outgoing: RunCheckpoint | null = null;
  readonly frames = new Frames();
  /** The worker's preview of upcoming events, or null while unknown. */
  outlook: Outlook | null = null;
  /** The time of the last frame for which the run summary and all open panels were up to date; -1 if none. */
  settledAt: Micros = -1;
  /** True if the frame predates the last intervention, undo or redo, so its trace hash is stale. */
  outdated = false;
  seek: PendingSeek | null = null;
  /** The simulated time that the pending seek has reached so far. */
  reached: Micros = 0;
  /** The latest summary of the run's state received from the worker, even if it is not on screen yet. */
  latest: SliceOfRun | null = null;
  private news: Partial<State> | null = null;
  private readonly ports: ViewPorts;

  constructor(openChannel: OpenChannel, ports: ViewPorts) {
    this.ports = ports;
    this.listener = {
      ...ports,
      onFrame: (frame, outlook, settled) => this.hearFrame(frame, outlook, settled),
      onSlice: (slice) => {
        const { checkpoint, focus, frameOvertaken } = this.client;
        this.latest =
          checkpoint && !frameOvertaken ? { run: checkpoint.run, shown: focus, slice } : null;
        this.hear({ slice });
      },
      onFeed: (feed) => this.hear({ feed }),
      onInside: (inside) => this.hear({ inside }),
      onReached: (time, metrics) => {
        this.reached = time;
        // Report metrics during a seek only if the run is new or edited. Otherwise the charts already on screen are
        // still valid.
        if (!metrics || !this.seek || !(this.seek.anew || this.outdated)) return;
        this.seek.replayed = metrics;
        ports.onProgress?.();
      },
      onReplaced: () => {
        this.forget();
        ports.onReplaced();
      },
    };
    this.client = new EngineClient(openChannel, this.listener);
  }

  get previousCheckpoint(): RunCheckpoint | null {
    return this.client.previousCheckpoint ?? this.outgoing;
  }

  /**
   * Switches to a worker (`client`) that has already simulated the new run, and shows `snapshot` at once if given.
   * Pauses the old worker, whose listener the caller must replace.
   */
  switchTo(
    client: EngineClient,
    checkpoint: RunCheckpoint,
    snapshot: PrefetchedSnapshot | null,
  ): void {
    const previous = this.client;
    this.outgoing = snapshot ? null : (this.previousCheckpoint ?? previous.checkpoint);
    this.client = client;
    client.listener = this.listener;
    client.watching = previous.watching;
    client.focus = previous.focus;
    client.show(checkpoint, snapshot !== null);
    previous.attend({ feed: false, inside: false });
    previous.rest();
    if (!snapshot) return;
    this.listener.onLoaded(snapshot.scenario);
    this.listener.onSlice(snapshot.slice);
    this.listener.onFrame(snapshot.frame, snapshot.outlook, true);
  }

  get hasNews(): boolean {
    return this.news !== null;
  }

  /** Returns and clears the pending state updates from the worker, except those held back by a seek. */
  takeNews(): Partial<State> {
    const { news } = this;
    this.news = null;
    return news ?? {};
  }

  hear(news: Partial<State>): void {
    if (this.seek) this.seek.hold(news);
    else this.news = { ...this.news, ...news };
  }

  /** Starts a seek to `to`. Null means the time of the worker's first frame. `anew` is true for a new run. */
  lead(to: Micros | null, anew: boolean): void {
    this.seek = new PendingSeek(to, anew);
    this.reached = 0;
    // Discard the previous run's state updates that have not reached the store.
    if (anew) this.news = null;
  }

  /**
   * Starts a seek within the same run, replacing any seek in progress. Keeps any scenario update that the old seek was
   * holding back, because the worker will not send it again.
   */
  leadWithin(to: Micros): void {
    const { anew = false, held } = this.seek ?? {};
    this.lead(to, anew);
    if (held?.scenario) this.seek?.hold({ scenario: held.scenario });
  }

  forget(): void {
    this.settledAt = -1;
    this.outlook = null;
  }

  private hearFrame(frame: Frame, outlook: Outlook, settled: boolean): void {
    this.outdated = false;
    if (this.client.isShown) this.outgoing = null;
    if (settled) this.settledAt = frame.time;
    const { seek } = this;
    if (seek?.endsWith(frame.time, settled) === false) return;
    this.seek = null;
    this.outlook = outlook;
    this.ports.onFrame(frame, seek);
  }
}
