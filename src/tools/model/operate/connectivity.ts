/**
 * Records the true state of the network and the replicas over time, as a list of periods in which
 * nothing changes. The incident report uses it to judge whether a replica's suspicion or a refused
 * request was justified.
 */
import { binarySearchFirst } from '../../../engine/bisect.ts';
import type { HostPair, PairFault } from '../../../engine/kernel/pairs.ts';
import type { RunObserver, ReplicaView, Slot } from '../../../engine/kernel/ports.ts';
import type { ResolvedIntervention } from '../../../engine/kernel/spec.ts';
import { ReplicaReachability } from '../../../engine/measure/reachability.ts';
import { formsMajority } from '../../../engine/measure/voters.ts';
import type { IndexedScenario } from '../../../engine/measure/world.ts';
import type { Micros } from '../../../engine/model.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import { blackholedRoutes } from '../survival/reach.ts';

/** A period in which neither reachability nor leadership changes. */
export interface ConnectivityPeriod {
  readonly since: Micros;
  readonly componentOfSite: readonly number[];
  /** For each replica, by its run-wide index, whether it is up and not paused. */
  readonly isLiveByReplica: readonly boolean[];
  readonly blockedPairs: readonly HostPair[];
  /**
   * The pairs of sites between which every packet is lost, encoded as `from * world.sites + to`
   * (see `blackholedRoutes`).
   */
  readonly silenced: ReadonlySet<number>;
  /** The leaders that can reach a majority. */
  readonly leaders: readonly Slot[];
  /** The running leaders that cannot reach a majority, but have not stepped down yet. */
  readonly strandedLeaders: readonly Slot[];
}

/**
 * Returns the index of the last item whose time is at most `time`, or -1. The items must be sorted
 * by time.
 */
export function lastIndexAtOrBefore<T>(
  items: readonly T[],
  time: Micros,
  timeOf: (item: T) => Micros,
): number {
  return binarySearchFirst(0, items.length, (at) => timeOf(items[at]!) > time) - 1;
}

const LEADERSHIP_NOTES = new Set(['became-leader', 'stepped-down', 'changed-members', 'took-over']);

export class ConnectivityObserver implements RunObserver {
  readonly world: IndexedScenario;
  private readonly replicas: () => readonly ReplicaView[];
  private readonly reachability: ReplicaReachability;
  private readonly blockedPairs = new Map<string, HostPair>();
  private readonly epochs: ConnectivityPeriod[];

  private readonly scenario: Scenario;
  /** The links that lose every packet. */
  private readonly deadLinks: Set<number>;
  private silenced: ReadonlySet<number>;

  constructor(world: IndexedScenario, scenario: Scenario, replicas: () => readonly ReplicaView[]) {
    this.world = world;
    this.scenario = scenario;
    this.deadLinks = new Set(scenario.fibres.flatMap(({ loss }, i) => (loss === 1 ? i : [])));
    this.silenced = blackholedRoutes(world, scenario, this.deadLinks, new Set());
    this.replicas = replicas;
    this.reachability = new ReplicaReachability(world);
    const isLiveByReplica = world.slots.map(() => true);
    this.epochs = [
      {
        since: 0,
        componentOfSite: this.reachability.componentOfSite,
        isLiveByReplica,
        blockedPairs: [],
        silenced: this.silenced,
        leaders: [],
        strandedLeaders: [],
      },
    ];
  }

  get current(): ConnectivityPeriod {
    return this.epochs.at(-1)!;
  }

  during(from: Micros, to: Micros): readonly ConnectivityPeriod[] {
    const indexAt = (time: Micros) => lastIndexAtOrBefore(this.epochs, time, ({ since }) => since);
    return this.epochs.slice(indexAt(from), indexAt(to) + 1);
  }

  /**
   * Finds the latest unbroken stretch of time in which `holds` was true, and returns its start.
   * Returns null if there is none, or if it had ended by the time `after`.
   */
  startOfLatestPeriod(holds: (epoch: ConnectivityPeriod) => boolean, after: Micros): Micros | null {
    const last = this.epochs.findLastIndex(holds);
    if (last < 0 || (this.epochs[last + 1]?.since ?? Infinity) <= after) return null;
    return this.epochs[this.epochs.findLastIndex((epoch, at) => at < last && !holds(epoch)) + 1]!
      .since;
  }

  /**
   * Returns true if replica `to` is live and can exchange messages with replica `from` in both
   * directions.
   */
  reaches(
    {
      componentOfSite,
      isLiveByReplica,
      blockedPairs,
      silenced,
    }: Omit<ConnectivityPeriod, 'leaders' | 'strandedLeaders'>,
    from: Slot,
    to: Slot,
  ): boolean {
    const a = this.world.slots[from]!;
    const b = this.world.slots[to]!;
    const isBetween = ([x, y]: HostPair): boolean =>
      (x === a.host && y === b.host) || (x === b.host && y === a.host);
    return (
      isLiveByReplica[to]! &&
      componentOfSite[a.site] === componentOfSite[b.site] &&
      !blockedPairs.some(isBetween) &&
      !silenced.has(a.site * this.world.sites + b.site) &&
      !silenced.has(b.site * this.world.sites + a.site)
    );
  }

  cutChanged(now: Micros, fibre: number, cut: boolean): void {
    this.reachability.cutChanged(fibre, cut);
    this.reroute(now);
  }

  intervening(intervention: ResolvedIntervention): void {
    if (intervention.kind !== 'set' || intervention.what !== 'loss') return;
    if (intervention.value === 1) this.deadLinks.add(intervention.index);
    else if (!this.deadLinks.delete(intervention.index)) return;
    this.reroute(intervention.at);
  }

  pairChanged(now: Micros, fault: PairFault, pair: HostPair, on: boolean): void {
    if (on) this.blockedPairs.set(`${fault} ${pair.join()}`, pair);
    else this.blockedPairs.delete(`${fault} ${pair.join()}`);
    this.beginEpoch(now);
  }

  noted(now: Micros, _slot: Slot, { kind }: { readonly kind: string }): void {
    if (LEADERSHIP_NOTES.has(kind)) this.beginEpoch(now);
  }

  readonly crashed = (now: Micros): void => this.beginEpoch(now);
  readonly restarted = this.crashed;
  readonly paused = this.crashed;
  readonly resumed = this.crashed;
  readonly switched = this.crashed;

  private reroute(now: Micros): void {
    const { world, scenario, deadLinks, reachability } = this;
    this.silenced = blackholedRoutes(world, scenario, deadLinks, reachability.cutLinks);
    this.beginEpoch(now);
  }

  private beginEpoch(since: Micros): void {
    const { reachability, epochs } = this;
    const replicas = this.replicas();
    const network = {
      since,
      componentOfSite: reachability.componentOfSite,
      isLiveByReplica: replicas.map(({ up, paused }) => up && !paused),
      blockedPairs: [...this.blockedPairs.values()],
      silenced: this.silenced,
    };
    const hasMajority = ({ slot, service }: ReplicaView): boolean =>
      formsMajority(
        replicas.filter(
          (replica) => replica.service === service && this.reaches(network, slot, replica.slot),
        ),
        '',
      );
    const all = replicas.filter(
      ({ state, paused, protocol }) => state && !paused && protocol.facts(state).role === 'leader',
    );
    if (this.current.since === since) epochs.pop();
    epochs.push({
      ...network,
      leaders: all.filter(hasMajority).map(({ slot }) => slot),
      strandedLeaders: all.filter((leader) => !hasMajority(leader)).map(({ slot }) => slot),
    });
  }
}
