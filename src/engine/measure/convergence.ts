/**
 * Convergence. T* = the last heal, release or restart, the end of a block or a pause among
 * them; without one, 10 s before the end. A paused replica is not live. Debt = per
 * key the join, by the conflict rule, of all versions and hints held anywhere at T*; for Raft the
 * highest index committed anywhere at T*. Converged = every live responsible replica holds its debt
 * or something that supersedes it. While anything is cut, blocked
 * or held nothing has converged.
 *
 * Not to have converged yet is no failure: copies need time to tell each other what they missed. So this
 * also says since when nothing has hindered them or brought them closer (scenario/settling.ts).
 */
import { NO_HISTORY, dominates, join } from '../causality/version-vector.ts';
import type { VersionVector } from '../causality/version-vector.ts';
import type { Flight, ReplicaView, Slot } from '../kernel/ports.ts';
import type { Key, MessageClass, Micros } from '../model.ts';
import { versionsOn } from './world.ts';
import type { Watched, World } from './world.ts';

type Stamp = readonly [number, number];
/** By service: the index (Raft) or the newest stamp per key that was held anywhere at T*. */
type Debt = {
  readonly index: number;
  readonly stamps: ReadonlyMap<Key, Stamp>;
  /** Of keys that merge: all changes that any of them had taken in. */
  readonly merged: ReadonlyMap<Key, VersionVector>;
};

const QUIET: Micros = 10_000_000;
/** Messages one after the other in which two copies find out what differs and exchange it. */
const LEGS = 12;
/** Messages without which copies do not come to agree, if they are lost; beats are many. */
const TELLING: ReadonlySet<MessageClass> = new Set(['copy', 'repair', 'vote']);

function older(a: Stamp, b: Stamp): boolean {
  return a[0] < b[0] || (a[0] === b[0] && a[1] < b[1]);
}

export class Convergence {
  private readonly world: World;
  private debts: readonly Debt[] = [];
  /** Slots that have not paid yet, and how many keys or entries they lack; null before T*. */
  private owing: Map<Slot, number> | null = null;
  /** The last time that anything hindered those who owe, or that one of them came closer. */
  private stirredAt: Micros = 0;
  /** The longest that a message between copies has travelled since T*. */
  private slowest: Micros = 0;
  private cutCount = 0;
  /** A heal or a restart has happened: T* is theirs. */
  private healed = false;
  private at: Micros | null = null;

  constructor(world: World) {
    this.world = world;
  }

  get convergedAt(): Micros | null {
    return this.at;
  }

  /**
   * Since when copies that still owe have had nothing to wait for but their own rounds, messages that are on
   * their way allowed for; null when none owes, or T* has not come.
   */
  get stuckSince(): Micros | null {
    return this.owing && this.owing.size > 0 ? this.stirredAt + LEGS * this.slowest : null;
  }

  /** Whether T* was a heal or a restart, and not the quiet end of a run without any. */
  get healedBefore(): boolean {
    return this.healed;
  }

  clone(): Convergence {
    const copy = new Convergence(this.world);
    copy.debts = this.debts;
    copy.owing = this.owing && new Map(this.owing);
    copy.stirredAt = this.stirredAt;
    copy.slowest = this.slowest;
    copy.cutCount = this.cutCount;
    copy.healed = this.healed;
    copy.at = this.at;
    return copy;
  }

  cutChanged(now: Micros, cut: boolean, replicas: readonly ReplicaView[]): void {
    this.cutCount += cut ? 1 : -1;
    if (cut) {
      this.owing = null;
      this.at = null;
    } else {
      this.healed = true;
      this.begin(now, replicas);
    }
  }

  restarted(now: Micros, replicas: readonly ReplicaView[]): void {
    this.healed = true;
    this.begin(now, replicas);
  }

  /** What the copies owe is told in other terms; if they had begun to pay, they begin anew. */
  switched(now: Micros, replicas: readonly ReplicaView[]): void {
    if (this.owing) this.begin(now, replicas);
  }

  /** A crashed replica owes nothing until it is back. */
  crashed(now: Micros, slot: Slot): void {
    this.owing?.delete(slot);
    this.conclude(now);
  }

  /** Whether a step of a replica may change anything here. */
  isAwake(now: Micros): boolean {
    return this.owing ? this.owing.size > 0 : !this.healed && now > this.world.duration - QUIET;
  }

  /** Before anything of the instant `now` happens: without a heal, T* may have come. */
  reach(now: Micros, replicas: readonly ReplicaView[]): void {
    const start = this.world.duration - QUIET;
    if (!this.healed && this.owing === null && now > start && start >= 0) {
      this.begin(start, replicas);
    }
  }

  delivered({ from, to, sentAt, dueAt }: Flight): void {
    if (!this.owing?.size || from < 0 || to < 0) return;
    this.slowest = Math.max(this.slowest, dueAt - sentAt);
  }

  died({ from, to, messageClass, death }: Flight): void {
    if (!this.owing?.size || from < 0 || to < 0) return;
    if (TELLING.has(messageClass)) this.stirredAt = death!.at;
  }

  /** After a step of a replica; `anew`: its first since it was booted. */
  stepped(now: Micros, replica: ReplicaView, anew: boolean): void {
    if (!this.owing?.size) return;
    const { slot, protocol, state } = replica;
    const before = this.owing.get(slot);
    if (before === undefined) return;
    if (!anew && protocol.agreesBy === 'versions' && protocol.changed?.(state!).length === 0)
      return;
    const lacks = this.lacking(replica);
    if (lacks < before) this.stirredAt = now;
    if (lacks > 0) {
      this.owing.set(slot, lacks);
      return;
    }
    this.owing.delete(slot);
    this.conclude(now);
  }

  private begin(now: Micros, replicas: readonly ReplicaView[]): void {
    if (this.cutCount > 0) return;
    this.at = null;
    this.debts = this.world.services.map((service) =>
      debtOf(service.slots.map((slot) => replicas[slot]!)),
    );
    this.stirredAt = now;
    this.slowest = 0;
    const owed = replicas
      .filter(isLive)
      .map((view): [Slot, number] => [view.slot, this.lacking(view)]);
    this.owing = new Map(owed.filter(([, lacks]) => lacks > 0));
    this.conclude(now);
  }

  private conclude(now: Micros): void {
    if (this.owing?.size === 0 && this.at === null) this.at = now;
  }

  /** How many keys or entries a replica has yet to hear of. */
  private lacking(replica: ReplicaView): number {
    const { state, protocol, service, outdated } = replica;
    const { index, stamps, merged } = this.debts[service]!;
    if (!state || outdated) return Infinity;
    if (protocol.agreesBy === 'log') {
      // After a switch of mode a replica has versions of its own until the log has them.
      const { lastApplied } = protocol.facts(state);
      return Math.max(0, index - lastApplied) + protocol.hintsFor(state).length;
    }
    const held = versionsOn(replica);
    let lacks = 0;
    for (const [key, stamp] of stamps) {
      const own = held(key);
      if ((!own || older(own.stamp, stamp)) && protocol.responsible(state, key)) lacks++;
    }
    for (const [key, changes] of merged) {
      if (!protocol.responsible(state, key)) continue;
      if (!dominates(held(key)?.merged ?? NO_HISTORY, changes)) lacks++;
    }
    return lacks;
  }
}

/** A paused replica has its state, but nobody hears of it until it resumes. */
const isLive = ({ state, paused }: ReplicaView): boolean => state !== undefined && !paused;

function debtOf(replicas: readonly ReplicaView[]): Debt {
  const stamps = new Map<Key, Stamp>();
  const merged = new Map<Key, VersionVector>();
  let index = 0;
  for (const { state, protocol, outdated } of replicas) {
    // The stamps of a copy that has slept through a switch of mode are of another kind.
    if (!state || outdated) continue;
    if (protocol.agreesBy === 'log') {
      index = Math.max(index, protocol.facts(state).commitIndex);
      continue;
    }
    const hints = protocol.hintsFor(state).map(({ version }) => version);
    for (const { key, stamp, merged: changes } of [...protocol.versions(state), ...hints]) {
      if (changes) {
        merged.set(key, join(merged.get(key) ?? NO_HISTORY, changes));
        continue;
      }
      const known = stamps.get(key);
      if (!known || older(known, stamp)) stamps.set(key, stamp);
    }
  }
  return { index, stamps, merged };
}

/** Whether the live replicas responsible for it hold the same version, for every key. */
export function agree(world: World, { replicas }: Watched): boolean {
  return world.services.every(({ slots, keys }) => {
    const live = slots.map((slot) => replicas[slot]!).filter(isLive);
    return keys.every((key) => {
      const held = live
        .filter(({ protocol, state }) => protocol.responsible(state!, key))
        .map(({ protocol, state }) => protocol.held(state!, key));
      // A broken protocol may have made different data under one id.
      const [first] = held;
      return held.every(
        ({ id, data, mark }) => id === first!.id && data === first!.data && mark === first!.mark,
      );
    });
  });
}
