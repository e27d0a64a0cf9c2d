/**
 * Measures how long live replicas take to converge after the last repair (a link heal, host restart or resume). They
 * must get all the data that existed at that time. If there is no repair, timing starts 10 s before the run ends.
 * Timing never starts while a link is cut or blocked.
 */
import { NO_HISTORY, dominates, joinVectors } from '../causality/version-vector.ts';
import type { VersionVector } from '../causality/version-vector.ts';
import type { Flight, ReplicaView, Slot } from '../kernel/ports.ts';
import type { HeldVersion, Key, MessageClass, Micros, Value } from '../model.ts';
import { branchOf, onSurvivingBranch } from './branches.ts';
import { versionsOn } from './world.ts';
import type { LiveRunState, World } from './world.ts';

type Stamp = readonly [number, number];
/** What replicas must reach to converge: the highest Raft log index, or each key's newest version. */
type ConvergenceTarget = {
  /** The log fork that `logIndex` refers to. Forced takeovers fork the log, and the highest-ranked fork wins. */
  readonly logFork: number;
  readonly logIndex: number;
  readonly newestVersions: ReadonlyMap<Key, HeldVersion>;
  /** For CRDT keys: the join of all replicas' version vectors. */
  readonly mergedVectors: ReadonlyMap<Key, VersionVector>;
};

const QUIET: Micros = 10_000_000;
/** Number of sequential messages that two replicas need to find and exchange their differences. */
const SYNC_HOPS = 12;
/** Message classes whose loss delays convergence. Heartbeats do not count, because the next one soon follows. */
const SYNC_CLASSES: ReadonlySet<MessageClass> = new Set(['copy', 'repair', 'vote']);

function older(a: Stamp, b: Stamp): boolean {
  return a[0] < b[0] || (a[0] === b[0] && a[1] < b[1]);
}

/**
 * Equal version ids are not enough: an update that is retried on another replica keeps its id but can give other data.
 */
const isSameValue = (a: Value, b: Value): boolean =>
  a.id === b.id && a.data === b.data && a.mark === b.mark;

export class Convergence {
  private readonly world: World;
  private targets: readonly ConvergenceTarget[] = [];
  /** Each unconverged replica, with the number of keys or log entries that it lacks. Null until measuring begins. */
  private missingByReplica: Map<Slot, number> | null = null;
  /** The last time that a lagging replica made progress or a message needed for convergence was dropped. */
  private lastActivityAt: Micros = 0;
  /** The longest delay of a message between replicas since measuring began. */
  private longestMessageDelay: Micros = 0;
  private cutCount = 0;
  /** True once a heal or restart has happened. Convergence is then measured from the last of these. */
  private hasHealed = false;
  private at: Micros | null = null;

  constructor(world: World) {
    this.world = world;
  }

  get convergedAt(): Micros | null {
    return this.at;
  }

  /**
   * The time after which lagging replicas count as stuck: their last progress plus an allowance for message delays.
   * Null if no replica is known to lag.
   */
  get stuckSince(): Micros | null {
    return this.missingByReplica && this.missingByReplica.size > 0
      ? this.lastActivityAt + SYNC_HOPS * this.longestMessageDelay
      : null;
  }

  /** True once a link has healed or a host has restarted. */
  get hasEverHealed(): boolean {
    return this.hasHealed;
  }

  clone(): Convergence {
    const copy = new Convergence(this.world);
    copy.targets = this.targets;
    copy.missingByReplica = this.missingByReplica && new Map(this.missingByReplica);
    copy.lastActivityAt = this.lastActivityAt;
    copy.longestMessageDelay = this.longestMessageDelay;
    copy.cutCount = this.cutCount;
    copy.hasHealed = this.hasHealed;
    copy.at = this.at;
    return copy;
  }

  cutChanged(now: Micros, cut: boolean, replicas: readonly ReplicaView[]): void {
    this.cutCount += cut ? 1 : -1;
    if (cut) {
      this.missingByReplica = null;
      this.at = null;
    } else {
      this.hasHealed = true;
      this.startTiming(now, replicas);
    }
  }

  restarted(now: Micros, replicas: readonly ReplicaView[]): void {
    this.hasHealed = true;
    this.startTiming(now, replicas);
  }

  /** Called on a mode switch. If convergence is being timed, recomputes the state that replicas must reach. */
  onModeSwitch(now: Micros, replicas: readonly ReplicaView[]): void {
    if (this.missingByReplica) this.startTiming(now, replicas);
  }

  /** A crashed replica is not required to converge until it restarts. */
  onCrash(now: Micros, slot: Slot): void {
    this.missingByReplica?.delete(slot);
    this.finishIfConverged(now);
  }

  isTracking(now: Micros): boolean {
    return this.missingByReplica
      ? this.missingByReplica.size > 0
      : !this.hasHealed && now > this.world.duration - QUIET;
  }

  /** Call before the events at `now`. If no fault has healed, timing starts 10 s before the run ends. */
  advanceTo(now: Micros, replicas: readonly ReplicaView[]): void {
    const start = this.world.duration - QUIET;
    if (!this.hasHealed && this.missingByReplica === null && now > start && start >= 0) {
      this.startTiming(start, replicas);
    }
  }

  delivered({ from, to, sentAt, dueAt }: Flight): void {
    if (!this.missingByReplica?.size || from < 0 || to < 0) return;
    this.longestMessageDelay = Math.max(this.longestMessageDelay, dueAt - sentAt);
  }

  died({ from, to, messageClass, death }: Flight): void {
    if (!this.missingByReplica?.size || from < 0 || to < 0) return;
    if (SYNC_CLASSES.has(messageClass)) this.lastActivityAt = death!.at;
  }

  /** Called after a replica handles an input. `anew` is true for its first input after booting. */
  afterReplicaStep(now: Micros, replica: ReplicaView, anew: boolean): void {
    if (!this.missingByReplica?.size) return;
    const { slot, protocol, state } = replica;
    const before = this.missingByReplica.get(slot);
    if (before === undefined) return;
    if (!anew && protocol.agreesBy === 'versions' && protocol.changed?.(state!).length === 0)
      return;
    const lacks = this.missingCount(replica);
    if (lacks < before) this.lastActivityAt = now;
    if (lacks > 0) {
      this.missingByReplica.set(slot, lacks);
      return;
    }
    this.missingByReplica.delete(slot);
    this.finishIfConverged(now);
  }

  private startTiming(now: Micros, replicas: readonly ReplicaView[]): void {
    if (this.cutCount > 0) return;
    this.at = null;
    this.targets = this.world.services.map((service) =>
      targetOf(service.slots.map((slot) => replicas[slot]!)),
    );
    this.lastActivityAt = now;
    this.longestMessageDelay = 0;
    const lag = replicas
      .filter(isLive)
      .map((view): [Slot, number] => [view.slot, this.missingCount(view)]);
    this.missingByReplica = new Map(lag.filter(([, lacks]) => lacks > 0));
    this.finishIfConverged(now);
  }

  private finishIfConverged(now: Micros): void {
    if (this.missingByReplica?.size === 0 && this.at === null) this.at = now;
  }

  private missingCount(replica: ReplicaView): number {
    const { state, protocol, service, outdated } = replica;
    const { logFork, logIndex, newestVersions, mergedVectors } = this.targets[service]!;
    if (!state || outdated) return Infinity;
    if (protocol.agreesBy === 'log') {
      const own = branchOf(replica);
      if (own !== logFork) return own > logFork ? 0 : Infinity;
      // Count the unapplied log entries. After a switch to Raft, also count old data that is not in the log yet.
      const { lastApplied } = protocol.facts(state);
      return Math.max(0, logIndex - lastApplied) + protocol.hintsFor(state).length;
    }
    const held = versionsOn(replica);
    let lacks = 0;
    for (const [key, { stamp, value }] of newestVersions) {
      const own = held(key);
      // One value can have different timestamps on different replicas: after a retry on another replica, or after a
      // switch away from Raft if only some replicas had compacted the value's log entry.
      const isBehind =
        !own ||
        (older(own.stamp, stamp) &&
          (!isSameValue(own.value, value) ||
            JSON.stringify(own.value.is) !== JSON.stringify(value.is)));
      if (isBehind && protocol.responsible(state, key)) lacks++;
    }
    for (const [key, changes] of mergedVectors) {
      if (!protocol.responsible(state, key)) continue;
      if (!dominates(held(key)?.merged ?? NO_HISTORY, changes)) lacks++;
    }
    return lacks;
  }
}

/** A paused replica keeps its state but does not count as live until it resumes. */
const isLive = ({ state, paused }: ReplicaView): boolean => state !== undefined && !paused;

function targetOf(replicas: readonly ReplicaView[]): ConvergenceTarget {
  const newestVersions = new Map<Key, HeldVersion>();
  const mergedVectors = new Map<Key, VersionVector>();
  let logIndex = 0;
  // Skip a replica that missed a mode switch: its timestamps are not comparable with the others'.
  const sources = onSurvivingBranch(replicas.filter(({ state, outdated }) => state && !outdated));
  for (const { state, protocol } of sources) {
    if (!state) continue;
    if (protocol.agreesBy === 'log') {
      logIndex = Math.max(logIndex, protocol.facts(state).commitIndex);
      continue;
    }
    const hints = protocol.hintsFor(state).map(({ version }) => version);
    for (const version of [...protocol.versions(state), ...hints]) {
      const { key, stamp, merged: changes } = version;
      if (changes) {
        mergedVectors.set(key, joinVectors(mergedVectors.get(key) ?? NO_HISTORY, changes));
        continue;
      }
      const known = newestVersions.get(key);
      if (!known || older(known.stamp, stamp)) newestVersions.set(key, version);
    }
  }
  return {
    logFork: sources[0] ? branchOf(sources[0]) : 0,
    logIndex,
    newestVersions,
    mergedVectors,
  };
}

export function agree(world: World, { replicas }: LiveRunState): boolean {
  return world.services.every(({ slots, keys }) => {
    const live = slots.map((slot) => replicas[slot]!).filter(isLive);
    return keys.every((key) => {
      const held = live
        .filter(({ protocol, state }) => protocol.responsible(state!, key))
        .map(({ protocol, state }) => protocol.held(state!, key));
      return held.every((value) => isSameValue(value, held[0]!));
    });
  });
}
