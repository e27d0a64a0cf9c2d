/**
 * Measures a Raft service's leader changes and leaderless time. A leader counts only while it is running and can reach
 * a majority of replicas that have not moved to a later term.
 */
import type { HostPair, PairFault } from '../kernel/pairs.ts';
import type { Flight, Observer, ReplicaView, Slot } from '../kernel/ports.ts';
import type { ProtocolInfo, Micros } from '../model.ts';
import { formsMajority } from './voters.ts';
import { ReplicaReachability } from './reachability.ts';
import type { World } from './world.ts';

export interface Leaders {
  readonly service: string;
  /** The number of elections won, not counting the first election. */
  readonly changes: number;
  /** Total and longest time without a leader. The initial election is excluded unless it never ended. */
  readonly leaderless: Micros;
  readonly longest: Micros;
}

interface Tally {
  hasLog: boolean;
  hadLog: boolean;
  elections: number;
  /** The winner of the latest election. `heardAt` is the last time it was known to be leading. */
  leader: Slot | null;
  heardAt: Micros;
  /** Start of the current leaderless gap; null if there is a leader or none is needed. */
  since: Micros | null;
  readonly gaps: Micros[];
}

/** The kinds of Raft event after which the leader may have changed. */
const LEADERSHIP_NOTES = new Set([
  'became-leader',
  'stepped-down',
  'became-candidate',
  'changed-members',
]);

export class LeadershipMeter implements Observer {
  private readonly world: World;
  private readonly replicas: () => readonly ReplicaView[];
  private readonly reach: ReplicaReachability;
  private readonly tallies: readonly Tally[];

  constructor(world: World, replicas: () => readonly ReplicaView[]) {
    this.world = world;
    this.replicas = replicas;
    this.reach = new ReplicaReachability(world);
    this.tallies = world.services.map(({ agreesBy }) => {
      const hasLog = agreesBy === 'log';
      return {
        hasLog,
        hadLog: hasLog,
        elections: 0,
        leader: null,
        heardAt: 0,
        since: hasLog ? 0 : null,
        gaps: [],
      };
    });
  }

  clone(): never {
    throw new Error('leadership is counted for one run, and for no branch of it');
  }

  until(now: Micros): readonly Leaders[] {
    return this.tallies.flatMap(({ hadLog, elections, since, gaps }, service) => {
      if (!hadLog) return [];
      const all = since === null ? gaps : [...gaps, now - since];
      return {
        service: this.world.services[service]!.name,
        changes: Math.max(0, elections - 1),
        leaderless: all.reduce((sum, gap) => sum + gap, 0),
        longest: all.reduce((most, gap) => Math.max(most, gap), 0),
      };
    });
  }

  noted(now: Micros, slot: Slot, { kind }: { readonly kind: string }): void {
    if (!LEADERSHIP_NOTES.has(kind)) return;
    const tally = this.tallies[this.world.slots[slot]!.service]!;
    const isElected = kind === 'became-leader';
    // The leaderless period starts at the old leader's last message, unless a fault has already started it.
    if (isElected || (kind === 'stepped-down' && slot === tally.leader))
      tally.since ??= tally.heardAt;
    if (isElected) tally.leader = slot;
    this.review(now);
    if (isElected && tally.elections++ === 0) tally.gaps.length = 0;
  }

  delivered({ from, service, messageClass, dueAt }: Flight): void {
    const tally = this.tallies[service]!;
    const isOfLeader =
      from === tally.leader && (messageClass === 'beat' || messageClass === 'copy');
    if (isOfLeader) tally.heardAt = Math.max(tally.heardAt, dueAt);
  }

  cutChanged(now: Micros, fibre: number, cut: boolean): void {
    this.reach.cutChanged(fibre, cut);
    this.review(now);
  }

  pairChanged(now: Micros, fault: PairFault, pair: HostPair, on: boolean): void {
    this.reach.pairChanged(fault, pair, on);
    this.review(now);
  }

  switched(now: Micros, service: number, protocol: ProtocolInfo | null): void {
    const tally = this.tallies[service]!;
    if (protocol) tally.hasLog = protocol.agreesBy === 'log';
    tally.hadLog ||= tally.hasLog;
    this.review(now);
  }

  readonly crashed = (now: Micros): void => this.review(now);
  readonly restarted = this.crashed;
  readonly paused = this.crashed;
  readonly resumed = this.crashed;

  private review(now: Micros): void {
    this.reach.forget();
    this.tallies.forEach((tally, service) => {
      const { slots } = this.world.services[service]!;
      if (tally.hasLog && !slots.some((slot) => this.leads(slot))) tally.since ??= now;
      else if (tally.since !== null) {
        tally.gaps.push(now - tally.since);
        tally.since = null;
        tally.heardAt = now;
      }
    });
  }

  private leads(slot: Slot): boolean {
    const replicas = this.replicas();
    const { state, protocol, paused, outdated } = replicas[slot]!;
    if (!state || paused || outdated) return false;
    const { role, term } = protocol.facts(state);
    if (role !== 'leader') return false;
    const following = this.reach
      .from(slot, replicas)
      .filter((other) => other.state && other.protocol.facts(other.state).term <= term);
    return formsMajority(following, '');
  }
}
