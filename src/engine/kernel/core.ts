import type { Input, Micros, OperationId, ProtocolTypes, Reply, Request } from '../model.ts';
import { kernelAssertions } from './assertions.ts';
import { observersByHook } from './observers.ts';
import type { ObserversByHook } from './observers.ts';
import type { KeyedRandom } from './random.ts';
import { EventQueue } from './event-queue.ts';
import type { Flight, RunObserver, Slot } from './ports.ts';
import type { Trace } from './trace.ts';
import type { Transit } from './transit.ts';

/** Event kinds. A queued event packs its kind into the low bits and its subject's index into the rest. */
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

export const eventKindOf = (value: number): number => value & ((1 << KIND_BITS) - 1);
export const eventIndexOf = (value: number): number => value >> KIND_BITS;

export class Core {
  readonly draws: KeyedRandom;
  observers: readonly RunObserver[];
  subscribers: ObserversByHook;
  readonly queue: EventQueue;
  readonly trace: Trace;
  now: Micros = 0;
  processed = 0;

  constructor(
    draws: KeyedRandom,
    observers: readonly RunObserver[],
    trace: Trace,
    original?: Core,
  ) {
    this.draws = draws;
    this.observers = observers;
    this.subscribers = observersByHook(observers);
    this.queue = original?.queue.clone() ?? new EventQueue();
    this.trace = trace;
    if (!original) return;
    this.now = original.now;
    this.processed = original.processed;
  }

  schedule(at: Micros, kind: number, named: number): void {
    kernelAssertions.active?.scheduling(this.now, at);
    this.queue.push(at, (named << KIND_BITS) | kind);
  }

  traced(kind: number, entity: number): void {
    this.processed++;
    this.trace.event(this.now, kind, entity);
  }

  ended(kind: number, transit: Transit, numbers: readonly number[] | null): void {
    this.processed++;
    this.trace.message(this.now, kind, transit, numbers);
  }

  // Hot path: these notifiers use index loops, because `for...of` compiles to too much code to inline.

  sent(flight: Flight): void {
    const { sent } = this.subscribers;
    for (let i = 0; i < sent.length; i++) sent[i]!.sent(flight);
  }

  delivered(flight: Flight): void {
    const { delivered } = this.subscribers;
    for (let i = 0; i < delivered.length; i++) delivered[i]!.delivered(flight);
  }

  invoked(slot: Slot, request: Request): void {
    const { invoked } = this.subscribers;
    for (let i = 0; i < invoked.length; i++) invoked[i]!.invoked(this.now, slot, request);
  }

  stepped(slot: Slot, input: Input<ProtocolTypes>): void {
    const { stepped } = this.subscribers;
    for (let i = 0; i < stepped.length; i++) stepped[i]!.stepped(this.now, slot, input);
  }

  noted(slot: Slot, note: { readonly kind: string }): void {
    const { noted } = this.subscribers;
    for (let i = 0; i < noted.length; i++) noted[i]!.noted(this.now, slot, note);
  }

  responded(slot: Slot, id: OperationId, reply: Reply): void {
    const { responded } = this.subscribers;
    for (let i = 0; i < responded.length; i++) responded[i]!.responded(this.now, slot, id, reply);
  }

  watch(observer: RunObserver): void {
    this.observers = [...this.observers, observer];
    this.subscribers = observersByHook(this.observers);
  }

  clone(
    observers: readonly RunObserver[] = this.observers.flatMap(
      (observer) => observer.clone?.() ?? (observer.isShared ? observer : []),
    ),
  ): Core {
    return new Core(this.draws, observers, this.trace.clone(), this);
  }
}
