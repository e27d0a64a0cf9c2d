/**
 * Drops or queues messages as they reach a replica, to simulate blocked traffic, held traffic and
 * paused hosts. As a simplification, a paused host queues all its inputs in one bounded buffer,
 * instead of one buffer per connection.
 */
import type { Micros } from '../model.ts';
import type { KernelCore } from './core.ts';
import type { Transport } from './transport.ts';
import { HostPairFaults } from './pairs.ts';
import type { HostPair } from './pairs.ts';
import type { Replica } from './replica.ts';
import { TransitMessage } from './transit.ts';

/**
 * The maximum number of inputs that can be queued for a paused host. For comparison, a one-minute
 * pause in a group of five replicas queues 2,400 heartbeat messages.
 */
const BACKLOG_MAX = 4096;

/**
 * A timer that expired while its host was paused. `timer` is its index, and `deadline` is the time
 * at which it expired.
 */
export interface DueTimer {
  readonly timer: number;
  readonly deadline: Micros;
}
/** The messages and timers that a paused host processes on resume, in order. */
export type PausedHostBacklog = readonly (TransitMessage | DueTimer)[];

/**
 * Decides whether an arriving message is delivered, dropped or queued, given the faults that are
 * active.
 */
export class DeliveryFilter {
  readonly pairs: HostPairFaults;
  private readonly core: KernelCore;
  private readonly transport: Transport;
  /** Messages queued by a `hold` fault between two hosts, in arrival order. */
  private held: TransitMessage[];
  private readonly pausedBacklogs: (TransitMessage | DueTimer)[][];

  constructor(core: KernelCore, transport: Transport, hosts: number, original?: DeliveryFilter) {
    this.core = core;
    this.transport = transport;
    this.pairs = original?.pairs.clone() ?? new HostPairFaults(hosts);
    this.held = original?.held.map((transit) => transit.clone()) ?? [];
    this.pausedBacklogs =
      original?.pausedBacklogs.map((backlog) =>
        backlog.map((item) => (item instanceof TransitMessage ? item.clone() : item)),
      ) ?? Array.from({ length: hosts }, () => []);
  }

  /**
   * Returns true if the message can be delivered to `replica` now. Otherwise drops or queues the
   * message, as the active fault requires, and returns false. `from` is the index of the sending
   * host, or -1 to ignore faults between pairs of hosts.
   */
  admits(transit: TransitMessage, from: number, replica: Replica): boolean {
    const { pairs } = this;
    if (from >= 0 && pairs.any) {
      if (pairs.has('block', from, replica.host)) {
        this.drop(transit, 'block');
        return false;
      }
      if (pairs.has('hold', from, replica.host)) {
        this.wait(transit, 'held');
        this.held.push(transit);
        return false;
      }
    }
    if (!replica.paused) return true;
    this.queue(transit, replica.host);
    return false;
  }

  defer(due: DueTimer, host: number): void {
    this.pausedBacklogs[host]!.push(due);
  }

  /** Removes and returns the messages that are no longer held, in arrival order. */
  release(hostOf: (transit: TransitMessage) => HostPair): readonly TransitMessage[] {
    if (this.held.length === 0) return this.held;
    const free = this.held.filter((transit) => !this.pairs.has('hold', ...hostOf(transit)));
    if (free.length > 0) this.held = this.held.filter((transit) => !free.includes(transit));
    return free;
  }

  /**
   * Removes a message from `held` or from a paused host's backlog. Called when the user chooses to
   * drop or hold that particular message.
   */
  withdraw(transit: TransitMessage): void {
    for (const list of [this.held, ...this.pausedBacklogs]) {
      const place = list.indexOf(transit);
      if (place >= 0) list.splice(place, 1);
    }
  }

  drain(host: number): PausedHostBacklog {
    return this.pausedBacklogs[host]!.splice(0);
  }

  waitingAt(host: number): number {
    return this.pausedBacklogs[host]!.reduce(
      (n, item) => n + (item instanceof TransitMessage ? 1 : 0),
      0,
    );
  }

  get waiting(): readonly TransitMessage[] {
    const queued = this.pausedBacklogs.flatMap((backlog) =>
      backlog.filter((item): item is TransitMessage => item instanceof TransitMessage),
    );
    return queued.length === 0 ? this.held : [...this.held, ...queued];
  }

  clone(core: KernelCore, transport: Transport): DeliveryFilter {
    return new DeliveryFilter(core, transport, this.pausedBacklogs.length, this);
  }

  private queue(transit: TransitMessage, host: number): void {
    if (this.pausedBacklogs[host]!.length >= BACKLOG_MAX) this.drop(transit, 'overload');
    else {
      this.wait(transit, 'paused');
      this.pausedBacklogs[host]!.push(transit);
    }
  }

  private wait(transit: TransitMessage, why: 'held' | 'paused'): void {
    transit.status = 'waiting';
    for (const observer of this.core.subscribers.waiting) {
      observer.waiting(this.core.now, transit, why);
    }
  }

  private drop(transit: TransitMessage, why: 'block' | 'overload'): void {
    this.transport.die(transit, { at: this.core.now, why, fibre: -1, where: -1 });
  }
}
