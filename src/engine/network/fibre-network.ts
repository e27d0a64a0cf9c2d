/**
 * Simulates a network of sites. A direct connection between two sites is called a fibre. A
 * message's route, and its times on each fibre, are fixed when it is sent. Later changes to a fibre
 * affect the message as follows:
 * - Cut: a message on the fibre is dropped at once. A message that has yet to enter the fibre is
 *   dropped when it reaches the cut.
 * - Heal: a message that has not yet reached the cut continues.
 * - Routing update, after `detectionDelay`: a message heading for a cut fibre is rerouted from its
 *   next site.
 * - A new loss or delay setting, or a storm: a message that has yet to enter the fibre is retimed
 *   on the same route.
 *
 * Retransmission, blocks, holds, duplicates and host queues are implemented in kernel/. As a
 * simplification, a fibre's capacity adds transmission time, but messages do not queue for the
 * fibre.
 */
import { createRandomPurpose } from '../kernel/random.ts';
import type { KeyedRandom } from '../kernel/random.ts';
import type { RouteLeg } from '../kernel/ports.ts';
import type { FibreCondition, Network } from '../kernel/spec.ts';
import { lossOnLeg } from '../kernel/transit.ts';
import type { MessageLoss, TransitMessage } from '../kernel/transit.ts';
import { asSmallInteger } from '../model.ts';
import type { Micros } from '../model.ts';
import { FibreConditions } from './conditions.ts';
import { FibreLatencies } from './latency.ts';
import type { PathLatencySpec } from './latency.ts';
import { FastPath } from './fast-path.ts';
import { routingTable } from './routing.ts';
import type { FibreSpec, RoutingTable } from './routing.ts';

export interface NetworkSpec {
  readonly sites: number;
  readonly fibres: readonly FibreSpec[];
  readonly paths?: readonly PathLatencySpec[];
  /** How long routing tables take to learn of a cut or heal. */
  readonly detectionDelay: Micros;
  /** Returns a message's size in bytes. It is needed only if a fibre has a capacity. */
  readonly bytes?: (transit: TransitMessage) => number;
}

/** The delay of a message between two replicas at the same site. */
const SAME_SITE_DELAY: Micros = 50;
const NOT_CUT = -1;
const LOSS = createRandomPurpose('loss');
const DUPLICATE = createRandomPurpose('duplicate');

const NOWHERE: readonly RouteLeg[] = [];

type LinkPath = readonly Pick<RouteLeg, 'fibre' | 'forward'>[];
type Flying = readonly (TransitMessage | undefined)[];

export class FibreNetwork implements Network {
  private readonly spec: NetworkSpec;
  /**
   * The routing table for a network without cuts. A message that has no working route follows this
   * table until it is lost at a cut.
   */
  private readonly faultFreeRoutes: RoutingTable;
  private readonly latencies: FibreLatencies;
  private cutPositions: Int16Array;
  private changedAt: Float64Array;
  /** For each fibre, 1 if the routing tables consider it cut, and 0 otherwise. */
  private isKnownCut: Uint8Array;
  private table: RoutingTable;
  /**
   * A cache of the paths computed from `table`, with the same indexing. Clones share the cache
   * until the table changes.
   */
  private pathCache: (LinkPath | undefined)[];
  /**
   * Caches the routes on which no fibre has a fault, so that messages on them skip hop-by-hop
   * planning. An entry is null if its route does not qualify. The cache is cleared when a fibre
   * changes.
   */
  private fastPaths: (FastPath | null | undefined)[];
  private readonly conditions: FibreConditions;
  private readonly hasDuplication: boolean;

  constructor(spec: NetworkSpec, original?: FibreNetwork) {
    this.spec = spec;
    this.faultFreeRoutes =
      original?.faultFreeRoutes ?? routingTable(spec.sites, spec.fibres, () => false);
    this.latencies =
      original?.latencies ?? new FibreLatencies(spec.sites, spec.fibres, spec.paths ?? []);
    this.table = original?.table ?? this.faultFreeRoutes;
    this.pathCache = original?.pathCache ?? new Array<LinkPath>(this.table.length);
    this.fastPaths = original?.fastPaths ?? new Array<FastPath>(this.table.length);
    this.hasDuplication = spec.fibres.some(({ duplication }) => duplication);
    this.cutPositions =
      original?.cutPositions.slice() ?? new Int16Array(spec.fibres.length).fill(NOT_CUT);
    this.changedAt = original?.changedAt.slice() ?? new Float64Array(spec.fibres.length);
    this.isKnownCut = original?.isKnownCut.slice() ?? new Uint8Array(spec.fibres.length);
    this.conditions = original?.conditions.clone() ?? new FibreConditions(spec.fibres);
  }

  get detectionDelay(): Micros {
    return this.spec.detectionDelay;
  }

  get cuts(): readonly number[] {
    return Array.from(this.cutPositions);
  }

  clone(): FibreNetwork {
    return new FibreNetwork(this.spec, this);
  }

  send(now: Micros, transit: TransitMessage, draws: KeyedRandom): void {
    const { fromSite, toSite, resent } = transit;
    const place = toSite * this.spec.sites + fromSite;
    let path = this.fastPaths[place];
    if (path === undefined) path = this.fastPaths[place] = this.fastPath(fromSite, toSite, draws);
    if (path === null || resent !== null) return this.planRoute(now, transit, draws);
    transit.course = path;
    transit.dueAt = now + (path.duration(transit) || SAME_SITE_DELAY);
  }

  private fastPath(from: number, to: number, draws: KeyedRandom): FastPath | null {
    const hops = this.pathBetween(from, to).map(({ fibre, forward }) => {
      const isPlain = this.cutPositions[fibre] === NOT_CUT && this.conditions.isUnimpaired(fibre);
      const isOpen = isPlain && this.spec.fibres[fibre]!.capacity === undefined;
      return isOpen ? this.latencies.hop(fibre, forward, draws) : null;
    });
    return hops.every((hop) => hop !== null) && !draws.isRecorded ? new FastPath(hops) : null;
  }

  private clearFastPaths(): void {
    this.fastPaths = new Array<FastPath>(this.table.length);
  }

  private planRoute(now: Micros, transit: TransitMessage, draws: KeyedRandom): void {
    const at = now + transit.accessBefore;
    const access = at > now ? [{ fibre: -1, forward: true, enter: now, exit: at }] : NOWHERE;
    this.completeRoute(transit, access, transit.fromSite, at, draws);
    if (transit.route.length === 0) transit.dueAt = now + SAME_SITE_DELAY;
    this.predictDrop(transit, now, draws);
  }

  duplicates(transit: TransitMessage, draws: KeyedRandom): boolean {
    if (!this.hasDuplication) return false;
    const { route, from, to, classIndex, cause, index } = transit;
    const fibre = route.length > 0 ? route[0]!.fibre : -1;
    const share = fibre < 0 ? 0 : (this.spec.fibres[fibre]!.duplication ?? 0);
    if (share === 0) return false;
    return draws.uniform(DUPLICATE, fibre, from, to, classIndex, cause, index) < share;
  }

  cut(now: Micros, fibre: number, where: number, flying: Flying, draws: KeyedRandom): boolean {
    if (this.cutPositions[fibre] !== NOT_CUT) return false;
    this.cutPositions[fibre] = where;
    this.changedAt[fibre] = now;
    this.clearFastPaths();
    // Scan all messages in flight to find those that the cut affects. An index of messages by fibre
    // is not worth keeping, because cuts are rare.
    for (const transit of flying) {
      if (transit?.status !== 'flying') continue;
      const leg = transit.route.find(
        (candidate) => candidate.fibre === fibre && now < candidate.exit,
      );
      if (!leg) continue;
      if (leg.enter <= now) transit.doom = lossOnLeg(leg, now, 'cut');
      else this.predictDrop(transit, now, draws);
    }
    return true;
  }

  heal(now: Micros, fibre: number, flying: Flying, draws: KeyedRandom): boolean {
    if (this.cutPositions[fibre] === NOT_CUT) return false;
    this.cutPositions[fibre] = NOT_CUT;
    this.changedAt[fibre] = now;
    this.clearFastPaths();
    for (const transit of flying) {
      if (transit?.status === 'flying' && transit.doom?.fibre === fibre) {
        this.predictDrop(transit, now, draws);
      }
    }
    return true;
  }

  set(
    now: Micros,
    fibre: number,
    what: 'loss' | 'extra',
    value: number,
    flying: Flying,
    draws: KeyedRandom,
  ): void {
    this.conditions.set(now, fibre, what, value);
    this.recomputeArrivals(now, fibre, flying, draws);
  }

  storm(now: Micros, fibre: number, until: Micros, flying: Flying, draws: KeyedRandom): void {
    this.conditions.addStorm(now, fibre, until);
    this.recomputeArrivals(now, fibre, flying, draws);
  }

  condition(now: Micros, fibre: number): FibreCondition {
    return this.conditions.at(now, fibre);
  }

  updateTables(now: Micros, flying: Flying, draws: KeyedRandom): void {
    let changed = false;
    this.cutPositions.forEach((where, fibre) => {
      const isCut = where === NOT_CUT ? 0 : 1;
      // Routing notices a cut or heal only once it has lasted for `detectionDelay`.
      if (
        this.isKnownCut[fibre] === isCut ||
        this.changedAt[fibre]! + this.spec.detectionDelay > now
      )
        return;
      this.isKnownCut[fibre] = isCut;
      changed = true;
    });
    if (!changed) return;
    this.table = routingTable(
      this.spec.sites,
      this.spec.fibres,
      (fibre) => this.isKnownCut[fibre] === 1,
    );
    this.pathCache = new Array<LinkPath>(this.table.length);
    this.clearFastPaths();
    for (const transit of flying) {
      if (transit?.status === 'flying') this.reroute(transit, now, draws);
    }
  }

  /** Reroutes a message from its next site if its route uses a fibre now known to be cut. */
  private reroute(transit: TransitMessage, now: Micros, draws: KeyedRandom): void {
    const { route } = transit;
    const next = route.findIndex((leg) => leg.fibre >= 0 && leg.enter >= now);
    if (next < 0) return;
    const { fibre, forward, enter } = route[next]!;
    if (transit.doom && transit.doom.at < enter) return;
    if (!route.some((leg, i) => i >= next && leg.fibre >= 0 && this.isKnownCut[leg.fibre] === 1))
      return;
    const { a, b } = this.spec.fibres[fibre]!;
    this.completeRoute(transit, route.slice(0, next), forward ? a : b, enter, draws);
    this.predictDrop(transit, now, draws);
  }

  private completeRoute(
    transit: TransitMessage,
    before: readonly RouteLeg[],
    from: number,
    at: Micros,
    draws: KeyedRandom,
  ): void {
    const path = this.pathBetween(from, transit.toSite);
    const { accessAfter } = transit;
    const route = new Array<RouteLeg>(before.length + path.length + (accessAfter > 0 ? 1 : 0));
    let legs = 0;
    let time = at;
    for (const leg of before) route[legs++] = leg;
    for (const { fibre, forward } of path) {
      const enter = time;
      time += this.crossingTime(fibre, forward, enter, transit, draws);
      route[legs++] = { fibre, forward, enter, exit: time };
    }
    if (accessAfter > 0) {
      route[legs] = { fibre: -1, forward: false, enter: time, exit: time + accessAfter };
      time += accessAfter;
    }
    transit.course = route;
    transit.dueAt = time;
  }

  private pathBetween(from: number, to: number): LinkPath {
    const row = to * this.spec.sites;
    const known = this.pathCache[row + from];
    if (known) return known;
    // If cuts leave no route, send the message along the route that it would take without them. The
    // map then shows the message being dropped at the cut.
    const table = this.table[row + from]! >= 0 ? this.table : this.faultFreeRoutes;
    const path = [];
    for (let site = from; site !== to;) {
      const fibre = table[row + site]!;
      if (fibre < 0) throw new Error(`sites ${site} and ${to} are not joined`);
      const { a, b } = this.spec.fibres[fibre]!;
      path.push({ fibre, forward: site === a });
      site = site === a ? b : a;
    }
    return (this.pathCache[row + from] = path);
  }

  /**
   * Recomputes the arrival times of messages that have yet to enter the changed fibre. Routes stay
   * the same.
   */
  private recomputeArrivals(now: Micros, fibre: number, flying: Flying, draws: KeyedRandom): void {
    this.clearFastPaths();
    for (const transit of flying) {
      if (transit?.status !== 'flying') continue;
      const first = transit.route.findIndex((leg) => leg.fibre === fibre && leg.enter >= now);
      if (first < 0) continue;
      let time = transit.route[first]!.enter;
      transit.course = transit.route.map((leg, i) => {
        if (i < first) return leg;
        const enter = time;
        const access = leg.exit - leg.enter;
        time +=
          leg.fibre < 0 ? access : this.crossingTime(leg.fibre, leg.forward, enter, transit, draws);
        return { ...leg, enter, exit: time };
      });
      transit.dueAt = time;
      this.predictDrop(transit, now, draws);
    }
  }

  private crossingTime(
    fibre: number,
    forward: boolean,
    enter: Micros,
    transit: TransitMessage,
    draws: KeyedRandom,
  ): Micros {
    const usual = this.latencies.crossingTime(fibre, forward, transit, draws);
    const { capacity } = this.spec.fibres[fibre]!;
    const bytes = capacity === undefined ? 0 : (this.spec.bytes?.(transit) ?? 0);
    const onTheWire = bytes === 0 ? 0 : Math.ceil((bytes * 1_000_000) / capacity!);
    return asSmallInteger(this.conditions.crossingTime(fibre, enter, usual, onTheWire));
  }

  /** Records in `transit.doom` the first random loss or cut that lies ahead of the message, if any. */
  private predictDrop(transit: TransitMessage, now: Micros, draws: KeyedRandom): void {
    transit.doom = null;
    for (const leg of transit.route) {
      if (leg.fibre < 0 || leg.exit < now) continue;
      if (this.cutPositions[leg.fibre] === NOT_CUT && this.conditions.isUnimpaired(leg.fibre))
        continue;
      transit.doom = this.dropOn(leg, transit, now, draws);
      if (transit.doom) return;
    }
  }

  private dropOn(
    leg: RouteLeg,
    transit: TransitMessage,
    now: Micros,
    draws: KeyedRandom,
  ): MessageLoss | null {
    const { fibre, forward, enter, exit } = leg;
    if (this.conditions.flaps(fibre, enter, draws)) return lossOnLeg(leg, enter, 'loss');
    const loss = this.conditions.lossProbability(fibre, enter);
    const length = exit - enter;
    let lostAt = Infinity;
    if (loss > 0) {
      const drawn = lossDraw(draws, fibre, transit);
      // If the message is lost, also pick the point on the fibre where that happens. No new random
      // number is needed, because `drawn / loss` is then uniform in [0, 1).
      if (drawn < loss) lostAt = enter + Math.floor((drawn / loss) * length);
    }
    const where = this.cutPositions[fibre]!;
    if (where !== NOT_CUT) {
      const share = forward ? where : 1000 - where;
      const cutAt = enter + Math.floor((length * share) / 1000);
      if (cutAt >= now && cutAt <= lostAt) return { at: cutAt, why: 'cut', fibre, where };
    }
    return lostAt === Infinity ? null : lossOnLeg(leg, lostAt, 'loss');
  }
}

function lossDraw(draws: KeyedRandom, fibre: number, transit: TransitMessage): number {
  const { from, to, classIndex, cause, weather } = transit;
  return draws.uniform(LOSS, fibre, from, to, classIndex, cause, weather);
}
