/**
 * Measures how long the live replicas take to converge after the last fault has healed: a cut
 * network connection is restored, or a host restarts or resumes.
 *
 * When the fault heals, the meter takes the newest data in any replica or hint as its target. The
 * replicas have converged once each live replica holds the target or something newer. Later writes
 * therefore do not delay convergence. If no fault ever heals, timing starts 10 s before the run
 * ends. Timing never starts while a connection is cut or blocked.
 */
import { EMPTY_VERSION_VECTOR, dominates, joinVectors } from '../causality/version-vector.ts';
import type { VersionVector } from '../causality/version-vector.ts';
import type { Flight, ReplicaView, Slot } from '../kernel/ports.ts';
import type { HeldVersion, Key, MessageClass, Micros, Value } from '../model.ts';
import { branchRankOf, replicasOnSurvivingBranch } from './branches.ts';
import { versionLookupFor } from './world.ts';
import type { LiveRunState, IndexedScenario } from './world.ts';

type Stamp = readonly [number, number];
/**
 * The state that replicas must reach to converge: the highest committed Raft log index, or the
 * newest version of each key.
 */
type ConvergenceTarget = {
  /**
   * The rank of the log branch that `logIndex` refers to. A forced failover forks the log into
   * branches, and the branch with the highest rank survives.
   */
  readonly logFork: number;
  readonly logIndex: number;
  readonly newestVersions: ReadonlyMap<Key, HeldVersion>;
  /** For CRDT keys: the join of all replicas' version vectors. */
  readonly mergedVectors: ReadonlyMap<Key, VersionVector>;
};

/**
 * If no fault heals during a run, convergence is timed from this long before the end of the run.
 */
const FINAL_PERIOD: Micros = 10_000_000;
/**
 * The number of sequential messages that two replicas need to find and exchange their differences.
 */
const SYNC_HOPS = 12;
/**
 * The classes of message whose loss delays convergence. Heartbeats do not count, because another
 * heartbeat soon follows.
 */
const SYNC_CLASSES: ReadonlySet<MessageClass> = new Set(['copy', 'repair', 'vote']);

function older(a: Stamp, b: Stamp): boolean {
  return a[0] < b[0] || (a[0] === b[0] && a[1] < b[1]);
}

/**
 * Returns true if two values are identical. Comparing their ids is not enough. An update that is
 * retried on another replica keeps its id, but may read a different version there, and so produce
 * different data.
 */
const isSameValue = (a: Value, b: Value): boolean =>
  a.id === b.id && a.data === b.data && a.mark === b.mark;

export class ConvergenceMeter {
  private readonly world: IndexedScenario;
  private targets: readonly ConvergenceTarget[] = [];
  /**
   * For each replica that has not converged, the number of keys or log entries that it lacks. The
   * map is null until timing begins.
   */
  private missingByReplica: Map<Slot, number> | null = null;
  /** The last time that a lagging replica made progress or a message needed for convergence was dropped. */
  private lastActivityAt: Micros = 0;
  /** The longest delay of a message between replicas since measuring began. */
  private longestMessageDelay: Micros = 0;
  private cutCount = 0;
  /**
   * True once a cut connection has healed or a host has restarted. Convergence is then timed from
   * the latest such event.
   */
  private hasHealed = false;
  private at: Micros | null = null;

  constructor(world: IndexedScenario) {
    this.world = world;
  }

  get convergedAt(): Micros | null {
    return this.at;
  }

  /**
   * The time after which the lagging replicas count as stuck. It is the time of their last
   * progress, plus enough time to exchange `SYNC_HOPS` messages. It is null if no replica is known
   * to lag.
   */
  get stuckSince(): Micros | null {
    return this.missingByReplica && this.missingByReplica.size > 0
      ? this.lastActivityAt + SYNC_HOPS * this.longestMessageDelay
      : null;
  }

  /** True once a cut connection has healed or a host has restarted. */
  get hasEverHealed(): boolean {
    return this.hasHealed;
  }

  clone(): ConvergenceMeter {
    const copy = new ConvergenceMeter(this.world);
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

  /**
   * Handles a mode switch. If convergence is being timed, this recomputes the state that the
   * replicas must reach.
   */
  onModeSwitch(now: Micros, replicas: readonly ReplicaView[]): void {
    if (this.missingByReplica) this.startTiming(now, replicas);
  }

  /**
   * Stops waiting for a crashed replica, because it is not required to converge until it restarts.
   */
  onCrash(now: Micros, slot: Slot): void {
    this.missingByReplica?.delete(slot);
    this.finishIfConverged(now);
  }

  isTracking(now: Micros): boolean {
    return this.missingByReplica
      ? this.missingByReplica.size > 0
      : !this.hasHealed && now > this.world.duration - FINAL_PERIOD;
  }

  /**
   * Starts timing 10 s before the end of the run, if no fault has been repaired. Call it before the
   * events at `now` are processed.
   */
  advanceTo(now: Micros, replicas: readonly ReplicaView[]): void {
    const start = this.world.duration - FINAL_PERIOD;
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

  /**
   * Updates a replica's progress after it has handled an input. `isFirstAfterBoot` is true for its
   * first input after booting.
   */
  afterReplicaStep(now: Micros, replica: ReplicaView, isFirstAfterBoot: boolean): void {
    if (!this.missingByReplica?.size) return;
    const { slot, protocol, state } = replica;
    const before = this.missingByReplica.get(slot);
    if (before === undefined) return;
    if (
      !isFirstAfterBoot &&
      protocol.agreesBy === 'versions' &&
      protocol.changed?.(state!).length === 0
    )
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
      const own = branchRankOf(replica);
      if (own !== logFork) return own > logFork ? 0 : Infinity;
      // Count the unapplied log entries. After a switch to Raft, also count the data from before
      // the switch that has not entered the log yet.
      const { lastApplied } = protocol.facts(state);
      return Math.max(0, logIndex - lastApplied) + protocol.hintsFor(state).length;
    }
    const held = versionLookupFor(replica);
    let lacks = 0;
    for (const [key, { stamp, value }] of newestVersions) {
      const own = held(key);
      // The replica is behind if it lacks the key, or holds a different value with an older
      // timestamp. Comparing only timestamps would be wrong, because replicas can hold the same
      // value under different timestamps. This happens when a write is retried on another replica,
      // or when a service switches away from Raft while only some replicas have compacted the
      // value's log entry.
      const isBehind =
        !own ||
        (older(own.stamp, stamp) &&
          (!isSameValue(own.value, value) ||
            JSON.stringify(own.value.is) !== JSON.stringify(value.is)));
      if (isBehind && protocol.responsible(state, key)) lacks++;
    }
    for (const [key, changes] of mergedVectors) {
      if (!protocol.responsible(state, key)) continue;
      if (!dominates(held(key)?.merged ?? EMPTY_VERSION_VECTOR, changes)) lacks++;
    }
    return lacks;
  }
}

/**
 * Returns true if a replica is running. A paused replica keeps its state, but does not count as
 * live until it resumes.
 */
const isLive = ({ state, paused }: ReplicaView): boolean => state !== undefined && !paused;

function targetOf(replicas: readonly ReplicaView[]): ConvergenceTarget {
  const newestVersions = new Map<Key, HeldVersion>();
  const mergedVectors = new Map<Key, VersionVector>();
  let logIndex = 0;
  // Skip a replica that missed a mode switch: its timestamps are not comparable with the others'.
  const sources = replicasOnSurvivingBranch(
    replicas.filter(({ state, outdated }) => state && !outdated),
  );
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
        mergedVectors.set(
          key,
          joinVectors(mergedVectors.get(key) ?? EMPTY_VERSION_VECTOR, changes),
        );
        continue;
      }
      const known = newestVersions.get(key);
      if (!known || older(known.stamp, stamp)) newestVersions.set(key, version);
    }
  }
  return {
    logFork: sources[0] ? branchRankOf(sources[0]) : 0,
    logIndex,
    newestVersions,
    mergedVectors,
  };
}

/**
 * Returns true if, for every key, all live replicas that are responsible for the key hold the same
 * value.
 */
export function haveReplicasConverged(world: IndexedScenario, { replicas }: LiveRunState): boolean {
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
