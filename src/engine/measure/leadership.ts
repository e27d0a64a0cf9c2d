/**
 * Measures a Raft service's leader changes and leaderless time. A leader counts only while it is
 * running and can reach a majority. Replicas that have moved to a later term do not count towards
 * that majority.
 */
import type { HostPair, PairFault } from '../kernel/pairs.ts';
import type { Flight, RunObserver, ReplicaView, Slot } from '../kernel/ports.ts';
import type { ProtocolInfo, Micros } from '../model.ts';
import { formsMajority } from './voters.ts';
import { ReplicaReachability } from './reachability.ts';
import type { IndexedScenario } from './world.ts';

export interface LeadershipSummary {
  readonly service: string;
  /** The number of elections won, not counting the first election. */
  readonly changes: number;
  /**
   * The total time without a leader. The time before the first leader was elected is excluded,
   * unless no leader was ever elected.
   */
  readonly leaderless: Micros;
  /**
   * The longest single period without a leader. Like `leaderless`, it excludes the wait for the
   * first leader, unless no leader was ever elected.
   */
  readonly longest: Micros;
}

/** A period without a leader, after the service lost its leader. */
export interface LeaderlessGap {
  readonly duration: Micros;
  /** The time at which the period ended, or null if there is still no leader. */
  readonly endedAt: Micros | null;
}

interface LeadershipTally {
  hasLog: boolean;
  hadLog: boolean;
  electionCount: number;
  /** The winner of the latest election. */
  leader: Slot | null;
  /** The last time at which `leader` was known to be leading. */
  lastLedAt: Micros;
  /**
   * The start of the current period without a leader. It is null if there is a leader, or if the
   * current mode needs none.
   */
  leaderlessSince: Micros | null;
  readonly leaderlessDurations: Micros[];
  /**
   * The time at which the latest period without a leader ended. It is null if the latest change of
   * leader left no gap, as when a replica is promoted while the old leader is still leading.
   */
  gapEndedAt: Micros | null;
}

/** The kinds of Raft event after which the leader may have changed. */
const LEADERSHIP_NOTES = new Set([
  'became-leader',
  'stepped-down',
  'became-candidate',
  'changed-members',
  'took-over',
]);

export class LeadershipMeter implements RunObserver {
  private readonly world: IndexedScenario;
  private replicas: () => readonly ReplicaView[];
  private reachability: ReplicaReachability;
  private tallies: readonly LeadershipTally[];

  constructor(world: IndexedScenario, replicas: () => readonly ReplicaView[]) {
    this.world = world;
    this.replicas = replicas;
    this.reachability = new ReplicaReachability(world);
    this.tallies = world.services.map(({ agreesBy }) => {
      const hasLog = agreesBy === 'log';
      return {
        hasLog,
        hadLog: hasLog,
        electionCount: 0,
        leader: null,
        lastLedAt: 0,
        leaderlessSince: hasLog ? 0 : null,
        leaderlessDurations: [],
        gapEndedAt: 0,
      };
    });
  }

  /**
   * Returns a copy of the meter. The caller must `attach` the copy to the replicas of its own
   * simulation.
   */
  clone(): LeadershipMeter {
    const copy = new LeadershipMeter(this.world, this.replicas);
    copy.reachability = this.reachability.clone();
    copy.tallies = this.tallies.map((tally) => ({
      ...tally,
      leaderlessDurations: [...tally.leaderlessDurations],
    }));
    return copy;
  }

  attach(replicas: readonly ReplicaView[]): void {
    this.replicas = () => replicas;
  }

  /**
   * Returns the latest period in which a service had no leader. Returns undefined if the service
   * has not lost a leader yet, or if its current mode has no leaders.
   */
  latestGap(service: number, now: Micros): LeaderlessGap | undefined {
    const { hasLog, electionCount, leaderlessSince, leaderlessDurations, gapEndedAt } =
      this.tallies[service]!;
    if (!hasLog || electionCount === 0) return undefined;
    if (leaderlessSince !== null) return { duration: now - leaderlessSince, endedAt: null };
    const duration = leaderlessDurations.at(-1);
    return duration === undefined || gapEndedAt === null
      ? undefined
      : { duration, endedAt: gapEndedAt };
  }

  until(now: Micros): readonly LeadershipSummary[] {
    return this.tallies.flatMap(
      ({ hadLog, electionCount, leaderlessSince, leaderlessDurations }, service) => {
        if (!hadLog) return [];
        const all =
          leaderlessSince === null
            ? leaderlessDurations
            : [...leaderlessDurations, now - leaderlessSince];
        return {
          service: this.world.services[service]!.name,
          changes: Math.max(0, electionCount - 1),
          leaderless: all.reduce((sum, gap) => sum + gap, 0),
          longest: all.reduce((most, gap) => Math.max(most, gap), 0),
        };
      },
    );
  }

  noted(now: Micros, slot: Slot, { kind }: { readonly kind: string }): void {
    if (!LEADERSHIP_NOTES.has(kind)) return;
    const { service } = this.world.slots[slot]!;
    const tally = this.tallies[service]!;
    const isElected = kind === 'became-leader';
    // `isStillLed` is true if the service had a working leader just before this event. That can be
    // so even when the event is an election win: the old leader may keep leading after a forced
    // takeover, or the same leader may be re-elected.
    const isStillLed =
      tally.leaderlessSince === null &&
      this.world.services[service]!.slots.some(
        (other) => (other !== slot || slot === tally.leader) && this.isLeading(other),
      );
    // The old leader has stepped down or been replaced, so the service has been without a leader
    // since that leader's last message (`lastLedAt`). Keep `leaderlessSince` if a fault has already
    // set it.
    if (!isStillLed && (isElected || (kind === 'stepped-down' && slot === tally.leader)))
      tally.leaderlessSince ??= tally.lastLedAt;
    if (isElected) tally.leader = slot;
    this.updateLeaders(now);
    if (isElected && isStillLed) tally.gapEndedAt = null;
    if (isElected && tally.electionCount++ === 0) tally.leaderlessDurations.length = 0;
  }

  delivered({ from, service, messageClass, dueAt }: Flight): void {
    const tally = this.tallies[service]!;
    const isOfLeader =
      from === tally.leader && (messageClass === 'beat' || messageClass === 'copy');
    if (isOfLeader) tally.lastLedAt = Math.max(tally.lastLedAt, dueAt);
  }

  cutChanged(now: Micros, fibre: number, cut: boolean): void {
    this.reachability.cutChanged(fibre, cut);
    this.updateLeaders(now);
  }

  pairChanged(now: Micros, fault: PairFault, pair: HostPair, on: boolean): void {
    this.reachability.pairChanged(fault, pair, on);
    this.updateLeaders(now);
  }

  switched(now: Micros, service: number, protocol: ProtocolInfo | null): void {
    const tally = this.tallies[service]!;
    if (protocol) tally.hasLog = protocol.agreesBy === 'log';
    tally.hadLog ||= tally.hasLog;
    this.updateLeaders(now);
  }

  readonly crashed = (now: Micros): void => this.updateLeaders(now);
  readonly restarted = this.crashed;
  readonly paused = this.crashed;
  readonly resumed = this.crashed;

  private updateLeaders(now: Micros): void {
    this.reachability.clearCache();
    this.tallies.forEach((tally, service) => {
      const { slots } = this.world.services[service]!;
      if (tally.hasLog && !slots.some((slot) => this.isLeading(slot)))
        tally.leaderlessSince ??= now;
      else if (tally.leaderlessSince !== null) {
        tally.leaderlessDurations.push(now - tally.leaderlessSince);
        tally.leaderlessSince = null;
        tally.lastLedAt = now;
        tally.gapEndedAt = now;
      }
    });
  }

  private isLeading(slot: Slot): boolean {
    const replicas = this.replicas();
    const { state, protocol, paused, outdated } = replicas[slot]!;
    if (!state || paused || outdated) return false;
    const { role, term } = protocol.facts(state);
    if (role !== 'leader') return false;
    const following = this.reachability
      .reachableFrom(slot, replicas)
      .filter((other) => other.state && other.protocol.facts(other.state).term <= term);
    return formsMajority(following, '');
  }
}
