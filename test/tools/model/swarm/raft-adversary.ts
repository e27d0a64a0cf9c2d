/** A random scheduler that reorders, duplicates and drops Raft's messages, fires timers and crashes replicas. */
import { LinearizabilityChecker } from '../../../../src/engine/checker/linearizability.ts';
import type { Violation } from '../../../../src/engine/checker/verdict.ts';
import { History } from '../../../../src/engine/history/recorder.ts';
import { clientOf, packOperationId, ordinalOf } from '../../../../src/engine/model.ts';
import type { Operation } from '../../../../src/engine/model.ts';
import type { RaftBug } from '../../../../src/engine/protocol/raft/bugs.ts';
import { Cluster } from '../../../trace/raft/cluster.ts';
import { invocationOf } from '../../../engine/history/history-records.ts';

/** Returns a seeded PRNG (mulberry32) that gives integers in [0, below). */
export function dice(seed: number): (below: number) => number {
  let state = seed >>> 0;
  return (below) => {
    state = (state + 0x6d2b79f5) >>> 0;
    let t = Math.imul(state ^ (state >>> 15), state | 1);
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
    return Math.floor((((t ^ (t >>> 14)) >>> 0) / 2 ** 32) * below);
  };
}

export interface AdversaryResult {
  readonly cluster: Cluster;
  readonly history: History;
  readonly violations: readonly Violation[];
}

const CLIENTS = 4;

interface Open {
  readonly id: number;
  readonly attempts: number;
}

/** Fault rates in percent, drawn per seed. */
interface FaultRates {
  readonly loss: number;
  readonly duplicates: number;
  readonly timeouts: number;
  readonly faults: number;
}

class Adversary {
  readonly cluster: Cluster;
  readonly history = new History();
  readonly checker = new LinearizabilityChecker();
  readonly violations: Violation[] = [];
  private readonly roll: (below: number) => number;
  private readonly rates: FaultRates;
  private readonly size: number;
  private readonly changes: boolean;
  /** Replicas partitioned from the rest. Used only in schedules with membership changes. */
  private partitioned: readonly number[] = [];
  /** Each client's open operation, with its number of unanswered attempts. */
  private readonly open: (Open | null)[] = Array.from({ length: CLIENTS }, () => null);
  private readonly ordinals: number[] = Array.from({ length: CLIENTS }, () => 0);
  private repliesRead = 0;

  constructor(seed: number, bug?: RaftBug) {
    this.roll = dice(seed);
    this.size = 3 + 2 * this.roll(2);
    const settings = {
      preVote: this.roll(2) === 0,
      checkQuorum: this.roll(2) === 0,
      ...(seed % 2 === 0 && { snapshotAfter: 1 + (seed % 16) }),
      ...(seed % 3 === 0 && { reads: 'follower' as const }),
      ...(seed % 8 === 3 && { membership: 'single-server' as const }),
    };
    this.changes = seed % 4 === 3;
    this.rates = {
      loss: this.roll(10),
      duplicates: this.roll(10),
      timeouts: 1 + this.roll(6),
      faults: this.roll(8),
    };
    this.cluster = new Cluster({
      size: this.size,
      initial: { x: 1000, y: 1000 },
      settings,
      ...(bug && { bug }),
    });
    this.history.listen((event) => {
      const found = this.checker.push(event);
      if (found) this.violations.push(found);
    });
  }

  play(actions: number): void {
    for (let i = 0; i < actions && this.violations.length === 0; i++) {
      this.cluster.now += this.roll(20_000);
      this.step();
      this.processReplies();
    }
  }

  private step(): void {
    if (this.changes && this.roll(20) === 0) {
      const sure = this.roll(this.size);
      const all = Array.from({ length: this.size }, (_, id) => id);
      const some = all.filter((id) => id === sure || this.roll(3) > 0);
      const hear = all.filter(() => this.roll(2) === 0);
      this.cluster.configure(some, hear);
    }
    if (this.changes && this.roll(40) === 0) {
      this.partitioned = this.cluster.config.members.filter(() => this.roll(2) === 0);
    }
    const { timeouts, faults } = this.rates;
    const luck = this.roll(100);
    if (luck < timeouts) this.fireTimers();
    else if (luck < timeouts + faults) this.fault();
    else if (luck < timeouts + faults + 8) this.askOrGiveUp();
    else this.move();
  }

  /** Delivers, duplicates or drops a message: the oldest or a random one, with equal odds. */
  private move(): void {
    const { inFlight } = this.cluster;
    if (inFlight.length === 0) {
      this.fireTimers();
      return;
    }
    const at = this.roll(2) === 0 ? 0 : this.roll(inFlight.length);
    const { from, to, message } = inFlight[at]!;
    const luck = this.roll(100);
    const { loss, duplicates } = this.rates;
    // Never duplicate a forwarded client request: one copy could be reported as failed while the other is applied.
    const again = luck < duplicates && message.kind !== 'forward';
    if (!again) inFlight.splice(at, 1);
    const apart = this.partitioned.includes(from) !== this.partitioned.includes(to);
    if (this.cluster.seats[to]?.state && !apart && luck < 100 - loss)
      this.cluster.inject(from, to, message);
  }

  /** Fires a timer on one or two replicas; two can become rival candidates in the same term. */
  private fireTimers(): void {
    for (let rivals = 1 + this.roll(2); rivals > 0; rivals--) {
      const id = this.roll(this.size);
      const { state, timers } = this.cluster.seats[id]!;
      const armed = [...timers.keys()];
      const timer = armed[this.roll(armed.length)];
      if (state && timer) this.cluster.timeout(id, timer);
    }
  }

  private fault(): void {
    const id = this.roll(this.size);
    const { cluster } = this;
    const { state, diskHeld } = cluster.seats[id]!;
    const luck = this.roll(3);
    if (!state) cluster.restart(id);
    else if (luck === 0) {
      if (diskHeld) cluster.sync(id);
      else cluster.holdDisk(id);
    } else {
      cluster.crash(id);
      // Sometimes restart at once, so that the replica receives messages sent before its crash.
      if (luck === 1) cluster.restart(id);
    }
  }

  private askOrGiveUp(): void {
    const client = this.roll(CLIENTS);
    const waiting = this.open[client];
    const replica = this.roll(this.size);
    const up = this.cluster.seats[replica]?.state;
    if (!waiting) {
      if (up) this.ask(client, replica, this.ordinals[client]!++);
      return;
    }
    const patience = this.roll(6);
    if (patience === 0) {
      this.close(client, { outcome: 'unknown', why: 'timed-out', answeredBy: [] });
    } else if (patience === 1 && up) {
      this.retry(client, waiting, replica);
    }
  }

  private retry(client: number, { id, attempts }: Open, replica: number): void {
    const { op } = this.history.operation(id)!;
    this.open[client] = { id, attempts: attempts + 1 };
    this.cluster.invoke(replica, op, client, ordinalOf(id));
  }

  private ask(client: number, replica: number, ordinal: number): void {
    const key = this.roll(3) === 0 ? 'y' : 'x';
    const amount = 1 + this.roll(50);
    const op: Operation =
      this.roll(2) === 0
        ? { f: 'read', key }
        : { f: 'update', key, change: { kind: 'pay', amount } };
    const { now } = this.cluster;
    const id = packOperationId(client, ordinal);
    const own = { service: 's', deadline: now, replica };
    this.history.invoke(invocationOf({ id, client, op, invokedAt: now, ...own }));
    this.open[client] = { id, attempts: 1 };
    this.cluster.invoke(replica, op, client, ordinal);
  }

  private close(client: number, reply: Parameters<History['complete']>[2]): void {
    const { id } = this.open[client]!;
    this.open[client] = null;
    this.history.complete(id, this.cluster.now, reply);
  }

  private processReplies(): void {
    const { replies } = this.cluster;
    for (; this.repliesRead < replies.length; this.repliesRead++) {
      const { id, reply } = replies[this.repliesRead]!;
      const client = clientOf(id);
      const open = this.open[client];
      if (open?.id !== id) continue;
      if (reply.outcome !== 'failed') {
        this.close(client, reply);
        continue;
      }
      // One attempt has failed. The operation itself fails only once all of its attempts have failed.
      const left = { id, attempts: open.attempts - 1 };
      this.open[client] = left;
      const up = this.cluster.seats.findIndex(({ state }) => state !== null);
      if (up >= 0 && this.roll(2) === 0) this.retry(client, left, up);
      else if (left.attempts === 0) this.close(client, reply);
    }
  }
}

export function runAdversary(seed: number, actions: number, bug?: RaftBug): AdversaryResult {
  const adversary = new Adversary(seed, bug);
  adversary.play(actions);
  const { cluster, history, violations } = adversary;
  return { cluster, history, violations };
}
