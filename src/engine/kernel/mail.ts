/** Messages from leaving to their end: one queued event each, whatever the length of the route. */
import { unboxed } from '../model.ts';
import type { Micros } from '../model.ts';
import { EVENT } from './core.ts';
import type { Core } from './core.ts';
import { sample } from './delay.ts';
import { mix, purpose } from './draws.ts';
import { InFlight } from './in-flight.ts';
import type { Endpoint, Slot } from './ports.ts';
import type { AccessSpec, Network } from './spec.ts';
import type { Streams, StreamsFor, StreamPort } from './streams.ts';
import { TRACED } from './trace.ts';
import type { DeathRecord, Transit } from './transit.ts';

const ACCESS = purpose('access');
/** Tells a duplicate's weather from its original's. */
const DUPLICATE = 0x2d;

export class Mail implements StreamPort {
  readonly network: Network;
  readonly inFlight: InFlight;
  sent = 0;
  delivered = 0;
  lost = 0;
  private readonly core: Core;
  private readonly access: readonly AccessSpec[];
  /** Site of each replica slot. */
  private readonly sites: readonly number[];
  /** Site of each client: that of its access until it is moved. */
  private readonly clientSites: number[];
  /** Null: messages are datagrams, and what is lost is lost. */
  private readonly streams: Streams | null;

  constructor(
    core: Core,
    access: readonly AccessSpec[],
    sites: readonly number[],
    network: Network,
    streams: StreamsFor | null,
    original?: Mail,
  ) {
    this.core = core;
    this.access = access;
    this.sites = sites;
    this.network = network;
    this.inFlight = original?.inFlight.clone() ?? new InFlight();
    this.clientSites = original?.clientSites.slice() ?? access.map(({ site }) => site);
    this.streams = original?.streams?.clone(core, this) ?? streams?.(core, this) ?? null;
    if (!original) return;
    this.sent = original.sent;
    this.delivered = original.delivered;
    this.lost = original.lost;
  }

  clone(core: Core): Mail {
    return new Mail(core, this.access, this.sites, this.network.clone(), null, this);
  }

  /** Sends a message on its way. */
  post(transit: Transit): void {
    const { from, to } = transit;
    const { core } = this;
    transit.id = this.sent++;
    transit.sentAt = core.now;
    transit.fromSite = this.siteOf(from);
    transit.toSite = this.siteOf(to);
    if (from < 0) transit.accessBefore = this.accessTime(from, transit);
    if (to < 0) transit.accessAfter = this.accessTime(to, transit);
    this.network.send(core.now, transit, core.draws);
    this.enqueue(transit, this.inFlight.add(transit));
    core.sent(transit);
  }

  /** Whether the network makes two of a message that has just left. */
  doubles(transit: Transit): boolean {
    return this.network.duplicates(transit, this.core.draws);
  }

  /** A second message like the first, with weather of its own. */
  duplicate(transit: Transit): Transit {
    return transit.twin(mix(transit.index, DUPLICATE));
  }

  /** A queued event names a place: the message that arrives now, or null (it died, or the event is void). */
  ring(place: number): Transit | null {
    const transit = this.inFlight.places[place]!;
    transit.queued--;
    const counts = transit.fate === 'flying' && transit.queuedAt === this.core.now;
    if (counts && this.streams?.keeps(transit, place)) return null;
    const { doom } = transit;
    if (counts && doom) this.die(transit, doom);
    if (transit.queued === 0 && !transit.waits) this.inFlight.remove(place);
    return counts && !doom ? transit : null;
  }

  /** `numbers`: as its protocol tells them. */
  deliver(transit: Transit, numbers: readonly number[] | null = null): void {
    transit.fate = 'delivered';
    this.delivered++;
    this.core.ended(TRACED.delivered, transit, numbers);
    this.core.delivered(transit);
  }

  die(transit: Transit, death: DeathRecord): void {
    this.bury(transit, death);
    for (const observer of this.core.audience.died) observer.died(transit);
    this.streams?.close(transit);
  }

  /** The packet that is lost becomes a flight of its own, which ends here; the message goes on. */
  lose(packet: Transit, message: Transit): void {
    packet.id = this.sent++;
    this.bury(packet, { ...packet.doom!, why: 'resent' });
    for (const observer of this.core.audience.resent) observer.resent(packet, message);
  }

  /** A machine went down: what it had yet to send again is gone, and what waited there for earlier messages. */
  forget(slot: Slot): void {
    const { now } = this.core;
    const { places } = this.inFlight;
    const gone = places.flatMap((transit, place) => {
      if (transit?.fate !== 'flying') return [];
      // What is on its way arrives, unless it is lost: nobody is left to send it again.
      if (transit.from === slot) transit.abandoned = true;
      const isDue = transit.from === slot && transit.sentAt > now;
      return isDue || (transit.to === slot && transit.waits) ? [place] : [];
    });
    for (const place of gone) {
      const transit = places[place]!;
      const why = transit.from === slot ? 'loss' : 'down';
      transit.sentAt = Math.min(transit.sentAt, now);
      this.die(transit, { at: now, fibre: -1, where: -1, why });
      if (transit.queued === 0) this.inFlight.remove(place);
    }
  }

  /** What is sent to or by a client from now on goes to, or leaves from, this site. */
  moveClient(client: number, site: number): void {
    this.clientSites[client] = site;
  }

  cut(fibre: number, where: number): void {
    const { core, inFlight, network } = this;
    core.traced(TRACED.cut, fibre);
    core.trace.integer(where);
    if (network.cut(core.now, fibre, where, inFlight.places, core.draws)) this.changed(fibre, true);
  }

  heal(fibre: number): void {
    const { core, inFlight, network } = this;
    core.traced(TRACED.heal, fibre);
    if (network.heal(core.now, fibre, inFlight.places, core.draws)) this.changed(fibre, false);
  }

  /** A fibre's loss or its added time, for messages that enter it from now on. */
  set(fibre: number, what: 'loss' | 'extra', value: number): void {
    const { core, inFlight, network } = this;
    network.set(core.now, fibre, what, value, inFlight.places, core.draws);
    this.followNetwork();
  }

  storm(fibre: number, duration: Micros): void {
    const { core, inFlight, network } = this;
    core.traced(TRACED.storm, fibre);
    core.trace.whole(duration);
    network.storm(core.now, fibre, core.now + duration, inFlight.places, core.draws);
    this.followNetwork();
  }

  updateTables(): void {
    const { core, inFlight, network } = this;
    core.traced(TRACED.tables, 0);
    network.updateTables(core.now, inFlight.places, core.draws);
    this.followNetwork();
  }

  private changed(fibre: number, cut: boolean): void {
    const { core, network } = this;
    core.schedule(core.now + network.detectionDelay, EVENT.tables, 0);
    for (const observer of core.audience.cutChanged) observer.cutChanged(core.now, fibre, cut);
    this.followNetwork();
  }

  /** The network changed what becomes of some messages: ends those that end now, queues the others. */
  private followNetwork(): void {
    this.inFlight.places.forEach((transit, place) => {
      if (transit?.fate !== 'flying' || transit.endsAt === transit.queuedAt) return;
      if (transit.doom && transit.endsAt === this.core.now) this.die(transit, transit.doom);
      else this.enqueue(transit, place);
    });
  }

  enqueue(transit: Transit, place: number): void {
    transit.queuedAt = transit.endsAt;
    transit.queued++;
    this.core.schedule(transit.queuedAt, EVENT.transit, place);
  }

  private siteOf(end: Endpoint): number {
    return end < 0 ? this.clientSites[-1 - end]! : this.sites[end]!;
  }

  /** Time on the access leg of a client: at least 1. */
  private accessTime(end: Endpoint, { from, to, cause, index }: Transit): Micros {
    const client = -1 - end;
    const drawn = this.core.draws.uniform(ACCESS, client, from, to, 0, cause, index);
    return unboxed(Math.max(1, sample(this.access[client]!.delay, drawn)));
  }

  private bury(transit: Transit, death: DeathRecord): void {
    transit.fate = 'died';
    transit.death = death;
    this.lost++;
    this.core.ended(TRACED.died, transit, null);
    this.core.trace.integer(death.fibre);
    this.core.trace.integer(death.where);
    this.inFlight.died(transit, this.core.now);
  }
}
