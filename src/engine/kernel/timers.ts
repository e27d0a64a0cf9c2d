/**
 * The named timers of replicas. Protocols postpone timers very often, for example on every
 * heartbeat. To keep this cheap, postponing a timer does not touch the event queue. The timer's
 * event still fires at the old time, finds the new deadline, and is queued again.
 *
 * A timer whose name contains a slash (`kind/identity`) is temporary. It belongs to one operation,
 * and is deleted once it is idle. Other timers exist for the whole run, and keep counting their
 * firings.
 */
import type { Micros } from '../model.ts';
import { ln } from './exact-math.ts';
import { hashText, uniformInteger } from './random.ts';
import type { Replica } from './replica.ts';

interface Timer {
  readonly replica: number;
  readonly name: string;
  /** The hash of `name`, or null until it is first needed. Most temporary timers never need it. */
  nameHash: number | null;
  readonly isTemporary: boolean;
  /** When the deadline was last set. */
  setAt: Micros;
  /** When the timer fires; Infinity if it is not set. */
  deadline: Micros;
  /** Time of the timer's current queued event; Infinity if none. */
  queuedAt: Micros;
  /**
   * How many events in the event queue belong to this timer, including events for outdated
   * deadlines.
   */
  queuedEventCount: number;
  firingCount: number;
}

export type FiredTimer = Readonly<Pick<Timer, 'replica' | 'name' | 'firingCount'>>;
export type RunningTimer = Readonly<Pick<Timer, 'setAt' | 'deadline'>>;
/** A callback that adds an event for the timer with index `timer` to the event queue. */
export type ScheduleTimerEvent = (at: Micros, timer: number) => void;

/**
 * Maps a random number in [0, 1) to a delay between `min` and `max`. If `mean` is 0, the delay is
 * uniformly distributed. Otherwise it is `min` plus an exponentially distributed delay with that
 * mean.
 */
export const sampleTimerDelay = (min: Micros, max: Micros, mean: Micros, draw: number): Micros =>
  mean === 0
    ? uniformInteger(min, max, draw)
    : Math.min(max, min + Math.round(-mean * ln(1 - draw)));

export class Timers {
  private timers: (Timer | undefined)[] = [];
  private freeIndexes: number[] = [];

  /** Returns the index of the replica's timer `name`, creating it if needed. The caller must then set its deadline. */
  indexOf(replica: Replica, name: string): number {
    return replica.timers.get(name) ?? this.create(replica, name);
  }

  nameHash(index: number): number {
    const timer = this.timers[index]!;
    return (timer.nameHash ??= hashText(timer.name));
  }

  /**
   * Sets a timer's deadline. A new event is queued only if the timer has no queued event at or
   * before that deadline.
   */
  set(index: number, now: Micros, deadline: Micros, queue: ScheduleTimerEvent): void {
    const timer = this.timers[index]!;
    timer.setAt = now;
    timer.deadline = deadline;
    if (timer.queuedAt > deadline) this.queue(timer, index, queue);
  }

  running(replica: Replica, name: string): RunningTimer | undefined {
    const timer = this.timers[replica.timers.get(name) ?? -1];
    if (!timer || timer.deadline === Infinity) return undefined;
    return { setAt: timer.setAt, deadline: timer.deadline };
  }

  cancel(replica: Replica, name: string): void {
    const index = replica.timers.get(name);
    if (index === undefined) return;
    this.timers[index]!.deadline = Infinity;
    this.forgetIdle(replica, index);
  }

  cancelAll(replica: Replica): void {
    for (const name of replica.timers.keys()) this.cancel(replica, name);
  }

  /**
   * Handles a timer's queued event. Returns the timer if it is due; null if it was cancelled or rescheduled. If its
   * replica is paused, the timer stays pending until `fire` is called.
   */
  onQueuedEvent(
    now: Micros,
    index: number,
    replicas: readonly Replica[],
    queue: ScheduleTimerEvent,
  ): FiredTimer | null {
    const timer = this.timers[index]!;
    timer.queuedEventCount--;
    if (timer.queuedAt === now) {
      timer.queuedAt = Infinity;
      if (timer.deadline === now) {
        const replica = replicas[timer.replica]!;
        if (!replica.paused) this.markFired(timer, replica, index);
        return timer;
      }
      if (timer.deadline < Infinity) this.queue(timer, index, queue);
    }
    this.forgetIdle(replicas[timer.replica]!, index);
    return null;
  }

  /** Fires the timer that was due at `deadline`. Returns null if it has since been reset, cancelled or deleted. */
  fire(index: number, deadline: Micros, replicas: readonly Replica[]): FiredTimer | null {
    const timer = this.timers[index];
    if (timer?.deadline !== deadline) return null;
    this.markFired(timer, replicas[timer.replica]!, index);
    return timer;
  }

  clone(): Timers {
    const copy = new Timers();
    copy.timers = this.timers.map((timer) => timer && { ...timer });
    copy.freeIndexes = this.freeIndexes.slice();
    return copy;
  }

  private markFired(timer: Timer, replica: Replica, index: number): void {
    timer.deadline = Infinity;
    timer.firingCount++;
    this.forgetIdle(replica, index);
  }

  private queue(timer: Timer, index: number, queue: ScheduleTimerEvent): void {
    timer.queuedAt = timer.deadline;
    timer.queuedEventCount++;
    queue(timer.deadline, index);
  }

  private create(replica: Replica, name: string): number {
    const index = this.freeIndexes.pop() ?? this.timers.length;
    this.timers[index] = {
      replica: replica.slot,
      name,
      nameHash: null,
      isTemporary: name.includes('/'),
      setAt: 0,
      deadline: Infinity,
      queuedAt: Infinity,
      queuedEventCount: 0,
      firingCount: 0,
    };
    replica.timers.set(name, index);
    return index;
  }

  private forgetIdle(replica: Replica, index: number): void {
    const timer = this.timers[index]!;
    if (!timer.isTemporary || timer.queuedEventCount > 0 || timer.deadline < Infinity) return;
    this.timers[index] = undefined;
    this.freeIndexes.push(index);
    replica.timers.delete(timer.name);
  }
}
