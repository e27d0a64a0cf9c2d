/**
 * A second worker that follows a long run at a small distance. Should the first one die, it takes over
 * with what it has simulated, where another would begin at time 0. It comes as soon as the way proves
 * long: both go it side by side, while nothing else needs the processors.
 */
import type { Micros, Run } from '../../engine/index.ts';
import type { Line, OpenLine } from './line.ts';
import { UNDERSTUDY } from './messages.ts';
import type { Cost, FromWorker } from './messages.ts';

/** Where a frame of a run that plays comes later than this, it waits for the next: time is short. */
const LATE_MS = 40;
/** A worker that would take longer to come back has an understudy. */
const LONG_WAY_MS = 500;
/** Unless its history is longer: there is no memory for a second one. */
const MOST_OPERATIONS = 35_000;
const MOST_UNDERSTUDIES = 3;

/** The run on screen, and the moment at which it stands or to which it is on its way. */
interface Followed {
  readonly run: Run;
  readonly time: Micros;
}

export class Understudy {
  private line: Line | null = null;
  /** Who hears it now: nobody but itself until it takes over. */
  private heard: Parameters<OpenLine>;
  /** The run as its worker knows it: hands may have acted since. */
  private known: Run | null = null;
  private reached: Micros = 0;
  private asked = false;
  private followed: Followed | null = null;
  private late = false;

  constructor(openLine: OpenLine) {
    this.heard = [(message) => this.hear(message), () => this.close()];
    this.line = openLine(
      (message) => this.heard[0](message),
      () => this.heard[1](),
    );
  }

  /** Its worker is there. */
  get alive(): boolean {
    return this.line !== null;
  }

  /** Visible time passed on the run on screen. */
  follow(followed: Followed, elapsedMs: number): void {
    const plays = this.followed !== null && this.followed.time !== followed.time;
    this.late = plays && elapsedMs > LATE_MS;
    this.followed = followed;
    if (!this.asked) this.goOn(followed);
  }

  /** A line like any other, to a worker that knows the run; null when it is gone, too. */
  takeOver(...heard: Parameters<OpenLine>): Line | null {
    this.heard = heard;
    return this.line;
  }

  close(): void {
    this.line?.close();
    this.line = null;
  }

  private goOn({ run, time }: Followed): void {
    if (run !== this.known) {
      // What is simulated stays, as far as hands did the same.
      const tape = { run, playhead: 0, frontier: 0, branches: [], undone: [] };
      this.line?.post({ type: 'load', runId: UNDERSTUDY, tape }, []);
      this.known = run;
      this.reached = 0;
    }
    this.asked = !this.late && time > this.reached;
    if (this.asked) this.line?.post({ type: 'follow', runId: UNDERSTUDY, time }, []);
  }

  private hear(message: FromWorker): void {
    if (message.type === 'trouble') this.close();
    if (message.type !== 'reached' || !this.followed) return;
    this.reached = message.time;
    this.goOn(this.followed);
  }
}

/** Keeps an understudy for a run while that is worth a worker. */
export class Standby {
  private readonly openLine: OpenLine;
  private understudy: Understudy | null = null;
  /** How many came since the last worker: where memory is too short for two, they die. */
  private understudies = 0;

  constructor(openLine: OpenLine) {
    this.openLine = openLine;
  }

  /** Visible time passed. While a run `isAwaited`, compiler and garbage collector need the second processor. */
  accompany(followed: Followed, cost: Cost, isAwaited: boolean, elapsedMs: number): void {
    if (cost.operations > MOST_OPERATIONS) return this.dismiss();
    const isWanted = cost.ms > LONG_WAY_MS && !isAwaited;
    if (isWanted && !this.understudy?.alive && this.understudies < MOST_UNDERSTUDIES) {
      this.understudies++;
      this.understudy = new Understudy(this.openLine);
    }
    this.understudy?.follow(followed, elapsedMs);
  }

  /** A line to a worker that knows the run; none where there is no understudy. */
  takeOver(...heard: Parameters<OpenLine>): Line | null | undefined {
    const line = this.understudy?.takeOver(...heard);
    this.understudy = null;
    this.understudies = 0;
    return line;
  }

  dismiss(): void {
    this.understudy?.close();
    this.understudy = null;
    this.understudies = 0;
  }
}
