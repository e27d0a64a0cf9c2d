/** What all parts of the kernel share: the clock, the queue, the weather, the trace, the observers. */
import type { Input, Micros, OperationId, ProtocolTypes, Reply, Request } from '../model.ts';
import { audienceOf } from './audience.ts';
import type { Audience } from './audience.ts';
import type { Draws } from './draws.ts';
import { EventQueue } from './event-queue.ts';
import type { Flight, Observer, Slot } from './ports.ts';
import type { Trace } from './trace.ts';
import type { Transit } from './transit.ts';

/** Queued events: the kind in the low bits, above them the index of what the event names. */
export const EVENT = {
  transit: 0,
  timer: 1,
  sync: 2,
  alarm: 3,
  tables: 4,
  lazySync: 5,
  served: 6,
} as const;
const KIND_BITS = 3;

export const kindOf = (value: number): number => value & ((1 << KIND_BITS) - 1);
export const namedBy = (value: number): number => value >> KIND_BITS;

export class Core {
  readonly draws: Draws;
  readonly observers: readonly Observer[];
  readonly audience: Audience;
  readonly queue: EventQueue;
  readonly trace: Trace;
  now: Micros = 0;
  /** Events and interventions processed. */
  processed = 0;

  constructor(draws: Draws, observers: readonly Observer[], trace: Trace, original?: Core) {
    this.draws = draws;
    this.observers = observers;
    this.audience = audienceOf(observers);
    this.queue = original?.queue.clone() ?? new EventQueue();
    this.trace = trace;
    if (!original) return;
    this.now = original.now;
    this.processed = original.processed;
  }

  schedule(at: Micros, kind: number, named: number): void {
    this.queue.push(at, (named << KIND_BITS) | kind);
  }

  /** Counts an event and opens its line in the trace. */
  traced(kind: number, entity: number): void {
    this.processed++;
    this.trace.event(this.now, kind, entity);
  }

  /** The same for a message that ends. */
  ended(kind: number, transit: Transit, numbers: readonly number[] | null): void {
    this.processed++;
    this.trace.message(this.now, kind, transit, numbers);
  }

  // What nearly every event tells. By index: the code of a `for of` is too long to be inlined.

  sent(flight: Flight): void {
    const { sent } = this.audience;
    for (let i = 0; i < sent.length; i++) sent[i]!.sent(flight);
  }

  delivered(flight: Flight): void {
    const { delivered } = this.audience;
    for (let i = 0; i < delivered.length; i++) delivered[i]!.delivered(flight);
  }

  invoked(slot: Slot, request: Request): void {
    const { invoked } = this.audience;
    for (let i = 0; i < invoked.length; i++) invoked[i]!.invoked(this.now, slot, request);
  }

  stepped(slot: Slot, input: Input<ProtocolTypes>): void {
    const { stepped } = this.audience;
    for (let i = 0; i < stepped.length; i++) stepped[i]!.stepped(this.now, slot, input);
  }

  noted(slot: Slot, note: { readonly kind: string }): void {
    const { noted } = this.audience;
    for (let i = 0; i < noted.length; i++) noted[i]!.noted(this.now, slot, note);
  }

  responded(slot: Slot, id: OperationId, reply: Reply): void {
    const { responded } = this.audience;
    for (let i = 0; i < responded.length; i++) responded[i]!.responded(this.now, slot, id, reply);
  }

  clone(): Core {
    return new Core(
      this.draws,
      this.observers.map((observer) => observer.clone()),
      this.trace.clone(),
      this,
    );
  }
}
