/**
 * A host's request queue (`serviceMicros`): one worker, FIFO, bounded. An input that finds it full is rejected
 * before any effect. Zero-cost inputs (timers, heartbeats, votes) bypass it, and a host without a service time has
 * no queue. Simplification: a real server would share several workers between services.
 */
import type { Micros } from '../model.ts';
import type { Transit } from './transit.ts';

interface Waiting {
  readonly transit: Transit;
  readonly micros: Micros;
}

export class HostQueue {
  /** Maximum number of waiting inputs, excluding the one in service. */
  private readonly bound: number;
  /** In arrival order; the first is in service. */
  private waiting: readonly Waiting[] = [];
  /** Time at which the input in service finishes; Infinity if idle. */
  private endsAt: Micros = Infinity;

  constructor(bound: number) {
    this.bound = bound;
  }

  /** Number of inputs, including the one in service. */
  get length(): number {
    return this.waiting.length;
  }

  /** Enqueues an input. Returns its finish time if service starts now, Infinity if it waits, null if full. */
  offer(now: Micros, transit: Transit, micros: Micros): Micros | null {
    if (this.waiting.length > this.bound) return null;
    this.waiting = [...this.waiting, { transit, micros }];
    return this.waiting.length === 1 ? this.begin(now) : Infinity;
  }

  /** Finishes the input due at `now`. Returns it with the next finish time, or null if the event is stale. */
  end(now: Micros): { readonly done: Transit; readonly nextAt: Micros } | null {
    const [first, ...rest] = this.waiting;
    if (this.endsAt !== now || !first) return null;
    this.waiting = rest;
    return { done: first.transit, nextAt: this.begin(now) };
  }

  clear(): readonly Transit[] {
    const transits = this.waiting.map(({ transit }) => transit);
    this.waiting = [];
    this.endsAt = Infinity;
    return transits;
  }

  clone(): HostQueue {
    const copy = new HostQueue(this.bound);
    copy.waiting = this.waiting.map(({ transit, micros }) => ({
      transit: transit.clone(),
      micros,
    }));
    copy.endsAt = this.endsAt;
    return copy;
  }

  private begin(now: Micros): Micros {
    const first = this.waiting[0];
    this.endsAt = first ? now + first.micros : Infinity;
    return this.endsAt;
  }
}
