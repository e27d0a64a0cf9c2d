/**
 * A host's bounded FIFO queue of incoming messages, which models limited processing capacity. A
 * host has a queue only if the scenario gives its replicas a processing time (`serviceMicros`).
 * When the queue is full, a new input is rejected before it has any effect. Timers, heartbeats and
 * votes bypass the queue. Unlike a real server, the host processes only one input at a time.
 */
import type { Micros } from '../model.ts';
import { offeredWorkEntryAt } from './offered-work.ts';
import type { OfferedWork, WorkKind } from './offered-work.ts';
import type { TransitMessage } from './transit.ts';

interface QueuedInput {
  readonly transit: TransitMessage;
  readonly serviceTime: Micros;
  readonly isRequest: boolean;
}

/**
 * How many client requests a host has rejected because its queue was full, and when it last
 * rejected a request.
 */
export interface QueueRejections {
  readonly count: number;
  readonly lastAt: Micros;
}

export const NO_REJECTIONS: QueueRejections = { count: 0, lastAt: 0 };

/**
 * A fallback limit on the total number of queued inputs. It is needed when `capacity` limits only
 * client requests, because other inputs would then be unbounded.
 */
const INPUTS_MAX = 10_000;

export class HostQueue {
  /** The maximum number of waiting inputs, not counting the input that is being processed. */
  private readonly capacity: number;
  private readonly limitsOnlyRequests: boolean;
  rejections = NO_REJECTIONS;
  offered: OfferedWork | null = null;
  private waiting: QueuedInput[] = [];
  /** The number of client requests in `waiting`, not counting a request that is being processed. */
  private waitingRequestCount = 0;
  /** Time at which the input being processed finishes; Infinity if the host is idle. */
  private busyUntil: Micros = Infinity;

  constructor(capacity: number, limitsOnlyRequests = false) {
    this.capacity = capacity;
    this.limitsOnlyRequests = limitsOnlyRequests;
  }

  /** The number of inputs in the queue, including the input that is being processed. */
  get length(): number {
    return this.waiting.length;
  }

  /**
   * Adds an input to the queue. If the host is idle, returns the time at which it will finish
   * processing the input. Returns Infinity if the input must wait, and null if the queue is full.
   */
  offer(now: Micros, transit: TransitMessage, serviceTime: Micros, kind: WorkKind): Micros | null {
    this.offered = offeredWorkEntryAt(now, this.offered);
    this.offered[kind] += serviceTime;
    const isRequest = kind === 'reads' || kind === 'writes';
    const { length } = this.waiting;
    const isFull = this.limitsOnlyRequests
      ? length > INPUTS_MAX ||
        (isRequest && length > 0 && this.waitingRequestCount >= this.capacity)
      : length > this.capacity;
    if (isFull) {
      if (isRequest) this.rejections = { count: this.rejections.count + 1, lastAt: now };
      return null;
    }
    this.waiting.push({ transit, serviceTime, isRequest });
    if (isRequest) this.waitingRequestCount++;
    return this.waiting.length === 1 ? this.startNext(now) : Infinity;
  }

  /**
   * Removes the input that the host finishes processing at `now`. Returns that input as `done`, and
   * the finish time of the next input as `nextAt`. Returns null if no input finishes at `now`.
   */
  finishCurrent(now: Micros): { readonly done: TransitMessage; readonly nextAt: Micros } | null {
    const [first] = this.waiting;
    if (this.busyUntil !== now || !first) return null;
    this.waiting.shift();
    return { done: first.transit, nextAt: this.startNext(now) };
  }

  get messages(): readonly TransitMessage[] {
    return this.waiting.map(({ transit }) => transit);
  }

  clear(): readonly TransitMessage[] {
    const transits = this.messages;
    this.waiting = [];
    this.waitingRequestCount = 0;
    this.busyUntil = Infinity;
    return transits;
  }

  clone(): HostQueue {
    const copy = new HostQueue(this.capacity, this.limitsOnlyRequests);
    copy.waiting = this.waiting.map((input) => ({ ...input, transit: input.transit.clone() }));
    copy.waitingRequestCount = this.waitingRequestCount;
    copy.rejections = this.rejections;
    copy.offered = this.offered && { ...this.offered };
    copy.busyUntil = this.busyUntil;
    return copy;
  }

  private startNext(now: Micros): Micros {
    const first = this.waiting[0];
    if (first?.isRequest) this.waitingRequestCount--;
    this.busyUntil = first ? now + first.serviceTime : Infinity;
    return this.busyUntil;
  }
}
