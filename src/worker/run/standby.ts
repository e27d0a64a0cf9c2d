/**
 * A standby worker that trails a long run. If the main worker dies, the standby takes over with what it has
 * simulated instead of restarting from time 0. It starts as soon as the run proves slow to simulate, and uses only
 * spare CPU.
 */
import type { Micros, Run } from '../../engine/index.ts';
import type { WorkerChannel, OpenChannel } from './channel.ts';
import { STANDBY_RUN_ID } from './messages.ts';
import type { Cost, FromWorker } from './messages.ts';

/** During playback, the standby skips a turn if a frame took longer than this, to free the CPU. */
const LATE_MS = 40;
/** A run gets a standby if resimulating it would take longer than this. */
const SLOW_RECOVERY_MS = 500;
/** A run with more operations gets no standby, because a second history would not fit in memory. */
const MOST_OPERATIONS = 35_000;
const MAX_STANDBYS = 3;

/** The displayed run, and the time that it is at or seeking to. */
interface Followed {
  readonly run: Run;
  readonly time: Micros;
}

export class StandbyWorker {
  private channel: WorkerChannel | null = null;
  /** The current message and error handlers: the standby's own until it takes over. */
  private listeners: Parameters<OpenChannel>;
  /** The run last sent to the standby worker. It may lack newer interventions. */
  private known: Run | null = null;
  private reached: Micros = 0;
  private asked = false;
  private followed: Followed | null = null;
  private late = false;

  constructor(openLine: OpenChannel) {
    this.listeners = [(message) => this.onMessage(message), () => this.close()];
    this.channel = openLine(
      (message) => this.listeners[0](message),
      () => this.listeners[1](),
    );
  }

  /** True while the standby's worker is running. */
  get alive(): boolean {
    return this.channel !== null;
  }

  /** Updates the run to follow, after `elapsedMs` of visible time. */
  follow(followed: Followed, elapsedMs: number): void {
    const plays = this.followed !== null && this.followed.time !== followed.time;
    this.late = plays && elapsedMs > LATE_MS;
    this.followed = followed;
    if (!this.asked) this.goOn(followed);
  }

  /** Hands the standby's channel to new listeners. Returns null if the standby has died too. */
  takeOver(...listeners: Parameters<OpenChannel>): WorkerChannel | null {
    this.listeners = listeners;
    return this.channel;
  }

  close(): void {
    this.channel?.close();
    this.channel = null;
  }

  private goOn({ run, time }: Followed): void {
    if (run !== this.known) {
      // The worker reuses its simulation up to the first differing intervention.
      const tape = { run, playhead: 0, frontier: 0, branches: [], undone: [] };
      this.channel?.post({ type: 'load', runId: STANDBY_RUN_ID, tape }, []);
      this.known = run;
      this.reached = 0;
    }
    this.asked = !this.late && time > this.reached;
    if (this.asked) this.channel?.post({ type: 'follow', runId: STANDBY_RUN_ID, time }, []);
  }

  private onMessage(message: FromWorker): void {
    if (message.type === 'trouble') this.close();
    if (message.type !== 'reached' || !this.followed) return;
    this.reached = message.time;
    this.goOn(this.followed);
  }
}

/** Starts and stops a standby worker, depending on whether the run is worth one. */
export class Standby {
  private readonly openLine: OpenChannel;
  private worker: StandbyWorker | null = null;
  /** Standbys started since the last takeover or dismissal. Capped, because they die when memory is short. */
  private started = 0;

  constructor(openLine: OpenChannel) {
    this.openLine = openLine;
  }

  /**
   * Called as visible time passes. Starts no standby while a run `isAwaited`, when the JIT and GC need the second
   * core.
   */
  accompany(followed: Followed, cost: Cost, isAwaited: boolean, elapsedMs: number): void {
    if (cost.operations > MOST_OPERATIONS) return this.dismiss();
    const isWanted = cost.ms > SLOW_RECOVERY_MS && !isAwaited;
    if (isWanted && !this.worker?.alive && this.started < MAX_STANDBYS) {
      this.started++;
      this.worker = new StandbyWorker(this.openLine);
    }
    this.worker?.follow(followed, elapsedMs);
  }

  /** Returns the standby's channel for use as the main worker, or nothing if there is no live standby. */
  takeOver(...listeners: Parameters<OpenChannel>): WorkerChannel | null | undefined {
    const channel = this.worker?.takeOver(...listeners);
    this.worker = null;
    this.started = 0;
    return channel;
  }

  dismiss(): void {
    this.worker?.close();
    this.worker = null;
    this.started = 0;
  }
}
