/**
 * Sites joined by fibres. A message's route is fixed when it leaves, with the times
 * at which it enters and leaves each fibre; what happens to fibres afterwards changes its end:
 *
 *   cut f     on f: dies where it is | will enter f: will die at the cut | otherwise: nothing
 *   heal f    would have died at the cut of f and has not got there: goes on as if never cut
 *   + delay   tables change: would enter f: takes a new way from the next site it reaches
 *
 *   set, storm    will enter f: its times and its end are planned anew, on the same way
 *
 * What is lost may be sent again (kernel/streams.ts). Blocks and holds act where a message arrives
 * (kernel/gate.ts). A duplicate is a message of its own, with its own way and weather (kernel/mail.ts).
 * Simplified: a message's own size takes time on a fibre with a capacity; messages do not queue for
 * the fibre behind each other. Queues are modelled at hosts (kernel/intake.ts).
 */
import { purpose } from '../kernel/draws.ts';
import type { Draws } from '../kernel/draws.ts';
import type { Leg } from '../kernel/ports.ts';
import type { FibreCondition, Network } from '../kernel/spec.ts';
import { deathOn } from '../kernel/transit.ts';
import type { DeathRecord, Transit } from '../kernel/transit.ts';
import { unboxed } from '../model.ts';
import type { Micros } from '../model.ts';
import { Conditions } from './conditions.ts';
import { Latencies } from './latency.ts';
import type { PathSpec } from './latency.ts';
import { PlainWay } from './plain-way.ts';
import { routingTable } from './routing.ts';
import type { FibreSpec, RoutingTable } from './routing.ts';

export interface NetworkSpec {
  readonly sites: number;
  readonly fibres: readonly FibreSpec[];
  readonly paths?: readonly PathSpec[];
  /** How long routing tables take to learn of a cut or a repair. */
  readonly detectionDelay: Micros;
  /** Size of a message; needed where a fibre has a capacity. */
  readonly bytes?: (transit: Transit) => number;
}

/** Between two replicas at one site. */
const LOCAL: Micros = 50;
const WHOLE = -1;
const LOSS = purpose('loss');
const DUPLICATE = purpose('duplicate');

const NOWHERE: readonly Leg[] = [];

type Way = readonly Pick<Leg, 'fibre' | 'forward'>[];
type Flying = readonly (Transit | undefined)[];

export class FibreNetwork implements Network {
  private readonly spec: NetworkSpec;
  /** The tables of the whole network; what is followed where the current tables know no way. */
  private readonly intact: RoutingTable;
  private readonly latencies: Latencies;
  private position: Int16Array;
  private changedAt: Float64Array;
  /** What the routing tables take for cut. */
  private known: Uint8Array;
  private table: RoutingTable;
  /** Those looked up in `table` so far, in its order; clones share both until the tables change. */
  private ways: (Way | undefined)[];
  /** The same since a fibre last changed; null: something may happen on that one. */
  private plainWays: (PlainWay | null | undefined)[];
  private readonly conditions: Conditions;
  /** Whether any fibre makes two of a message. */
  private readonly doubles: boolean;

  constructor(spec: NetworkSpec, original?: FibreNetwork) {
    this.spec = spec;
    this.intact = original?.intact ?? routingTable(spec.sites, spec.fibres, () => false);
    this.latencies =
      original?.latencies ?? new Latencies(spec.sites, spec.fibres, spec.paths ?? []);
    this.table = original?.table ?? this.intact;
    this.ways = original?.ways ?? new Array<Way>(this.table.length);
    this.plainWays = original?.plainWays ?? new Array<PlainWay>(this.table.length);
    this.doubles = spec.fibres.some(({ duplication }) => duplication);
    this.position = original?.position.slice() ?? new Int16Array(spec.fibres.length).fill(WHOLE);
    this.changedAt = original?.changedAt.slice() ?? new Float64Array(spec.fibres.length);
    this.known = original?.known.slice() ?? new Uint8Array(spec.fibres.length);
    this.conditions = original?.conditions.clone() ?? new Conditions(spec.fibres);
  }

  get detectionDelay(): Micros {
    return this.spec.detectionDelay;
  }

  get cuts(): readonly number[] {
    return Array.from(this.position);
  }

  clone(): FibreNetwork {
    return new FibreNetwork(this.spec, this);
  }

  send(now: Micros, transit: Transit, draws: Draws): void {
    const { fromSite, toSite, resent } = transit;
    const place = toSite * this.spec.sites + fromSite;
    let way = this.plainWays[place];
    if (way === undefined) way = this.plainWays[place] = this.plainWay(fromSite, toSite, draws);
    if (way === null || resent !== null) return this.plan(now, transit, draws);
    transit.course = way;
    transit.dueAt = now + (way.duration(transit) || LOCAL);
  }

  private plainWay(from: number, to: number, draws: Draws): PlainWay | null {
    const hops = this.wayOf(from, to).map(({ fibre, forward }) => {
      const isPlain = this.position[fibre] === WHOLE && this.conditions.isPlain(fibre);
      const isOpen = isPlain && this.spec.fibres[fibre]!.capacity === undefined;
      return isOpen ? this.latencies.hop(fibre, forward, draws) : null;
    });
    return hops.every((hop) => hop !== null) && !draws.isRecorded ? new PlainWay(hops) : null;
  }

  /** A fibre or the tables have changed. */
  private forgetPlainWays(): void {
    this.plainWays = new Array<PlainWay>(this.table.length);
  }

  /** Leg by leg, with all that a message may meet. */
  private plan(now: Micros, transit: Transit, draws: Draws): void {
    const at = now + transit.accessBefore;
    const access = at > now ? [{ fibre: -1, forward: true, enter: now, exit: at }] : NOWHERE;
    this.lead(transit, access, transit.fromSite, at, draws);
    if (transit.route.length === 0) transit.dueAt = now + LOCAL;
    this.foresee(transit, now, draws);
  }

  duplicates(transit: Transit, draws: Draws): boolean {
    if (!this.doubles) return false;
    const { route, from, to, classIndex, cause, index } = transit;
    const fibre = route.length > 0 ? route[0]!.fibre : -1;
    const share = fibre < 0 ? 0 : (this.spec.fibres[fibre]!.duplication ?? 0);
    if (share === 0) return false;
    return draws.uniform(DUPLICATE, fibre, from, to, classIndex, cause, index) < share;
  }

  cut(now: Micros, fibre: number, where: number, flying: Flying, draws: Draws): boolean {
    if (this.position[fibre] !== WHOLE) return false;
    this.position[fibre] = where;
    this.changedAt[fibre] = now;
    this.forgetPlainWays();
    // Cuts are rare and flights few: looking at all of them is cheaper than an index kept per message.
    for (const transit of flying) {
      if (transit?.fate !== 'flying') continue;
      const leg = transit.route.find((each) => each.fibre === fibre && now < each.exit);
      if (!leg) continue;
      if (leg.enter <= now) transit.doom = deathOn(leg, now, 'cut');
      else this.foresee(transit, now, draws);
    }
    return true;
  }

  heal(now: Micros, fibre: number, flying: Flying, draws: Draws): boolean {
    if (this.position[fibre] === WHOLE) return false;
    this.position[fibre] = WHOLE;
    this.changedAt[fibre] = now;
    this.forgetPlainWays();
    for (const transit of flying) {
      if (transit?.fate === 'flying' && transit.doom?.fibre === fibre) {
        this.foresee(transit, now, draws);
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
    draws: Draws,
  ): void {
    this.conditions.set(now, fibre, what, value);
    this.retime(now, fibre, flying, draws);
  }

  storm(now: Micros, fibre: number, until: Micros, flying: Flying, draws: Draws): void {
    this.conditions.storm(now, fibre, until);
    this.retime(now, fibre, flying, draws);
  }

  condition(now: Micros, fibre: number): FibreCondition {
    return this.conditions.at(now, fibre);
  }

  updateTables(now: Micros, flying: Flying, draws: Draws): void {
    let changed = false;
    this.position.forEach((where, fibre) => {
      const isCut = where === WHOLE ? 0 : 1;
      // A change younger than the delay has not been noticed yet; one undone in time never is.
      if (this.known[fibre] === isCut || this.changedAt[fibre]! + this.spec.detectionDelay > now)
        return;
      this.known[fibre] = isCut;
      changed = true;
    });
    if (!changed) return;
    this.table = routingTable(
      this.spec.sites,
      this.spec.fibres,
      (fibre) => this.known[fibre] === 1,
    );
    this.ways = new Array<Way>(this.table.length);
    this.forgetPlainWays();
    for (const transit of flying) {
      if (transit?.fate === 'flying') this.replan(transit, now, draws);
    }
  }

  /** A message that would enter a fibre the tables take for cut takes a new way from its next site. */
  private replan(transit: Transit, now: Micros, draws: Draws): void {
    const { route } = transit;
    const next = route.findIndex((leg) => leg.fibre >= 0 && leg.enter >= now);
    if (next < 0) return;
    const { fibre, forward, enter } = route[next]!;
    if (transit.doom && transit.doom.at < enter) return;
    if (!route.some((leg, i) => i >= next && leg.fibre >= 0 && this.known[leg.fibre] === 1)) return;
    const { a, b } = this.spec.fibres[fibre]!;
    this.lead(transit, route.slice(0, next), forward ? a : b, enter, draws);
    this.foresee(transit, now, draws);
  }

  /** Completes a route from a site, which the message reaches at `at`. */
  private lead(
    transit: Transit,
    before: readonly Leg[],
    from: number,
    at: Micros,
    draws: Draws,
  ): void {
    const way = this.wayOf(from, transit.toSite);
    const { accessAfter } = transit;
    const route = new Array<Leg>(before.length + way.length + (accessAfter > 0 ? 1 : 0));
    let legs = 0;
    let time = at;
    for (const leg of before) route[legs++] = leg;
    for (const { fibre, forward } of way) {
      const enter = time;
      time += this.crossing(fibre, forward, enter, transit, draws);
      route[legs++] = { fibre, forward, enter, exit: time };
    }
    if (accessAfter > 0) {
      route[legs] = { fibre: -1, forward: false, enter: time, exit: time + accessAfter };
      time += accessAfter;
    }
    transit.course = route;
    transit.dueAt = time;
  }

  /** The fibres from one site to another, by the tables as they are. */
  private wayOf(from: number, to: number): Way {
    const row = to * this.spec.sites;
    const known = this.ways[row + from];
    if (known) return known;
    // Without a way the message still goes where people expect it to go, and dies at the cut.
    const table = this.table[row + from]! >= 0 ? this.table : this.intact;
    const way = [];
    for (let site = from; site !== to;) {
      const fibre = table[row + site]!;
      if (fibre < 0) throw new Error(`sites ${site} and ${to} are not joined`);
      const { a, b } = this.spec.fibres[fibre]!;
      way.push({ fibre, forward: site === a });
      site = site === a ? b : a;
    }
    return (this.ways[row + from] = way);
  }

  /** Messages that have yet to enter a fibre which has changed keep their way, at other times. */
  private retime(now: Micros, fibre: number, flying: Flying, draws: Draws): void {
    this.forgetPlainWays();
    for (const transit of flying) {
      if (transit?.fate !== 'flying') continue;
      const first = transit.route.findIndex((leg) => leg.fibre === fibre && leg.enter >= now);
      if (first < 0) continue;
      let time = transit.route[first]!.enter;
      transit.course = transit.route.map((leg, i) => {
        if (i < first) return leg;
        const enter = time;
        const access = leg.exit - leg.enter;
        time +=
          leg.fibre < 0 ? access : this.crossing(leg.fibre, leg.forward, enter, transit, draws);
        return { ...leg, enter, exit: time };
      });
      transit.dueAt = time;
      this.foresee(transit, now, draws);
    }
  }

  private crossing(
    fibre: number,
    forward: boolean,
    enter: Micros,
    transit: Transit,
    draws: Draws,
  ): Micros {
    const usual = this.latencies.crossing(fibre, forward, transit, draws);
    const { capacity } = this.spec.fibres[fibre]!;
    const bytes = capacity === undefined ? 0 : (this.spec.bytes?.(transit) ?? 0);
    const onTheWire = bytes === 0 ? 0 : Math.ceil((bytes * 1_000_000) / capacity!);
    return unboxed(this.conditions.crossing(fibre, enter, usual, onTheWire));
  }

  /** How the message will end if nothing changes: the first loss or cut that it has yet to meet. */
  private foresee(transit: Transit, now: Micros, draws: Draws): void {
    transit.doom = null;
    for (const leg of transit.route) {
      if (leg.fibre < 0 || leg.exit < now) continue;
      if (this.position[leg.fibre] === WHOLE && this.conditions.isPlain(leg.fibre)) continue;
      transit.doom = this.doomOn(leg, transit, now, draws);
      if (transit.doom) return;
    }
  }

  private doomOn(leg: Leg, transit: Transit, now: Micros, draws: Draws): DeathRecord | null {
    const { fibre, forward, enter, exit } = leg;
    if (this.conditions.flaps(fibre, enter, draws)) return deathOn(leg, enter, 'loss');
    const loss = this.conditions.loss(fibre, enter);
    const length = exit - enter;
    let lostAt = Infinity;
    if (loss > 0) {
      const drawn = lossDraw(draws, fibre, transit);
      // Given a loss, drawn / loss is uniform: how far it gets.
      if (drawn < loss) lostAt = enter + Math.floor((drawn / loss) * length);
    }
    const where = this.position[fibre]!;
    if (where !== WHOLE) {
      const share = forward ? where : 1000 - where;
      const cutAt = enter + Math.floor((length * share) / 1000);
      if (cutAt >= now && cutAt <= lostAt) return { at: cutAt, why: 'cut', fibre, where };
    }
    return lostAt === Infinity ? null : deathOn(leg, lostAt, 'loss');
  }
}

/** Weather of a message on a fibre, keyed by what caused it. */
function lossDraw(draws: Draws, fibre: number, transit: Transit): number {
  const { from, to, classIndex, cause, weather } = transit;
  return draws.uniform(LOSS, fibre, from, to, classIndex, cause, weather);
}
