import type { ReplicaInput, Micros, OperationId, ProtocolTypes, Reply, Request } from '../model.ts';
import { kernelAssertions } from './assertions.ts';
import { cloneObservers, observersByHook } from './observers.ts';
import type { ObserversByHook } from './observers.ts';
import type { KeyedRandom } from './random.ts';
import { EventQueue } from './event-queue.ts';
import type { Flight, RunObserver, Slot } from './ports.ts';
import type { TraceHasher } from './trace.ts';
import type { TransitMessage } from './transit.ts';

/**
 * The numeric code of each kind of event. The event queue stores an event as one integer, with this
 * code in the low bits. The other bits hold the index of the event's subject, such as a message, a
 * timer or a host.
 */
export const EVENT_KINDS = {
  transit: 0,
  timer: 1,
  sync: 2,
  alarm: 3,
  tables: 4,
  lazySync: 5,
  served: 6,
} as const;
const KIND_BITS = 3;

/** Extracts the kind (see `EVENT_KINDS`) from an event that is encoded as one integer. */
export const eventKindOf = (value: number): number => value & ((1 << KIND_BITS) - 1);
/**
 * Extracts the index of the event's subject, such as a message or a timer, from an encoded event.
 */
export const eventSubjectIndexOf = (value: number): number => value >> KIND_BITS;

/**
 * The state that all parts of the kernel share: the simulated time, the event queue, the random
 * source, the observers and the trace hash. The trace hash is a running hash of all the events
 * processed.
 */
export class KernelCore {
  readonly draws: KeyedRandom;
  observers: readonly RunObserver[];
  subscribers: ObserversByHook;
  readonly queue: EventQueue;
  readonly trace: TraceHasher;
  now: Micros = 0;
  /** The number of events processed so far. */
  processed = 0;

  constructor(
    draws: KeyedRandom,
    observers: readonly RunObserver[],
    trace: TraceHasher,
    original?: KernelCore,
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

  /**
   * Queues an event for time `at`. `subject` is the index of the message, timer, host or other
   * thing that the event concerns.
   */
  schedule(at: Micros, kind: number, subject: number): void {
    kernelAssertions.active?.scheduling(this.now, at);
    this.queue.push(at, (subject << KIND_BITS) | kind);
  }

  /** Counts an event and adds it to the trace hash. */
  traced(kind: number, entity: number): void {
    this.processed++;
    this.trace.event(this.now, kind, entity);
  }

  /**
   * Counts the event that ends a message's journey (its delivery or loss), and adds that event to
   * the trace hash.
   */
  ended(kind: number, transit: TransitMessage, numbers: readonly number[] | null): void {
    this.processed++;
    this.trace.message(this.now, kind, transit, numbers);
  }

  // The methods below notify the observers. They are on the hot path, so they use index loops:
  // `for...of` compiles to too much code for V8 to inline.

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

  stepped(slot: Slot, input: ReplicaInput<ProtocolTypes>): void {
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

  clone(observers: readonly RunObserver[] = cloneObservers(this.observers)): KernelCore {
    return new KernelCore(this.draws, observers, this.trace.clone(), this);
  }
}
