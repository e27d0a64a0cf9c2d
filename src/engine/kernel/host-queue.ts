/**
 * A host's bounded FIFO queue, used if `serviceMicros` is set. When it is full, an input is rejected before it has any
 * effect. Timers, heartbeats and votes bypass it. Unlike a real server, it has only one worker.
 */
import type { Micros } from '../model.ts';
import type { Transit } from './transit.ts';

interface Waiting {
  readonly transit: Transit;
  readonly micros: Micros;
  readonly isRequest: boolean;
}

export interface Rejections {
  readonly count: number;
  readonly lastAt: Micros;
}

export const NO_REJECTIONS: Rejections = { count: 0, lastAt: 0 };

/** The limit on all queued inputs when the configured limit (`bound`) applies only to client requests. */
const INPUTS_MAX = 10_000;

export class HostQueue {
  /** Maximum number of waiting inputs, excluding the one being processed. */
  private readonly bound: number;
  /** If true, `bound` limits only new requests, not other messages, so that work in progress can finish. */
  private readonly countsRequests: boolean;
  rejections = NO_REJECTIONS;
  private waiting: Waiting[] = [];
  /** Number of requests in `waiting`, excluding one that is being processed. */
  private requests = 0;
  /** Time at which the input being processed finishes; Infinity if the host is idle. */
  private endsAt: Micros = Infinity;

  constructor(bound: number, countsRequests = false) {
    this.bound = bound;
    this.countsRequests = countsRequests;
  }

  /** Number of inputs in the queue, including the one being processed. */
  get length(): number {
    return this.waiting.length;
  }

  /**
   * Enqueues an input. Returns its finish time if processing starts now, Infinity if it must wait, or null if the queue
   * is full.
   */
  offer(now: Micros, transit: Transit, micros: Micros, isRequest: boolean): Micros | null {
    const { length } = this.waiting;
    const isFull = this.countsRequests
      ? length > INPUTS_MAX || (isRequest && length > 0 && this.requests >= this.bound)
      : length > this.bound;
    if (isFull) {
      if (isRequest) this.rejections = { count: this.rejections.count + 1, lastAt: now };
      return null;
    }
    this.waiting.push({ transit, micros, isRequest });
    if (isRequest) this.requests++;
    return this.waiting.length === 1 ? this.begin(now) : Infinity;
  }

  /** Dequeues the input that finishes at `now`, or returns null if none does. `nextAt` is when the next one finishes. */
  end(now: Micros): { readonly done: Transit; readonly nextAt: Micros } | null {
    const [first] = this.waiting;
    if (this.endsAt !== now || !first) return null;
    this.waiting.shift();
    return { done: first.transit, nextAt: this.begin(now) };
  }

  clear(): readonly Transit[] {
    const transits = this.waiting.map(({ transit }) => transit);
    this.waiting = [];
    this.requests = 0;
    this.endsAt = Infinity;
    return transits;
  }

  clone(): HostQueue {
    const copy = new HostQueue(this.bound, this.countsRequests);
    copy.waiting = this.waiting.map((one) => ({ ...one, transit: one.transit.clone() }));
    copy.requests = this.requests;
    copy.rejections = this.rejections;
    copy.endsAt = this.endsAt;
    return copy;
  }

  private begin(now: Micros): Micros {
    const first = this.waiting[0];
    if (first?.isRequest) this.requests--;
    this.endsAt = first ? now + first.micros : Infinity;
    return this.endsAt;
  }
}
