/**
 * Carries messages from sender to receiver, and delivers or drops them.
 *
 * When a message is sent, the network model computes its whole route in advance. The model also
 * decides when the message will arrive, or when and where it will be lost. Each message therefore
 * needs only one queued event, however long its route is. When a fibre (a connection between two
 * sites) changes, the affected messages get new events, and their old events are ignored when they
 * fire.
 */
import { asSmallInteger } from '../model.ts';
import type { Micros } from '../model.ts';
import { kernelAssertions } from './assertions.ts';
import { EVENT_KINDS } from './core.ts';
import type { KernelCore } from './core.ts';
import { sampleDelay } from './delay.ts';
import { mixHash, createRandomPurpose } from './random.ts';
import { InFlightMessages } from './in-flight.ts';
import type { Endpoint, Slot } from './ports.ts';
import type { ClientAccessHopSpec, Network } from './spec.ts';
import type { TcpStreams, TcpStreamsFactory, TcpStreamsPort } from './streams.ts';
import { TRACE_EVENT_CODES } from './trace.ts';
import type { MessageLoss, TransitMessage } from './transit.ts';
import { lossOnLeg, routeLegAt } from './transit.ts';

const ACCESS = createRandomPurpose('access');
/** Salt that gives a duplicate different random draws from the original. */
const DUPLICATE_SALT = 0x2d;

export class Transport implements TcpStreamsPort {
  readonly network: Network;
  readonly inFlight: InFlightMessages;
  sent = 0;
  delivered = 0;
  lost = 0;
  private readonly core: KernelCore;
  private readonly accessLinks: readonly ClientAccessHopSpec[];
  private readonly replicaSites: readonly number[];
  /**
   * The current site of each client. It starts as the site given in the client's entry of
   * `accessLinks`.
   */
  private readonly clientSites: number[];
  /**
   * The layer that retransmits lost messages as TCP does. If it is null, a lost message stays lost.
   */
  private readonly streams: TcpStreams | null;

  constructor(
    core: KernelCore,
    accessLinks: readonly ClientAccessHopSpec[],
    replicaSites: readonly number[],
    network: Network,
    streams: TcpStreamsFactory | null,
    original?: Transport,
  ) {
    this.core = core;
    this.accessLinks = accessLinks;
    this.replicaSites = replicaSites;
    this.network = network;
    this.inFlight = original?.inFlight.clone() ?? new InFlightMessages();
    this.clientSites = original?.clientSites.slice() ?? accessLinks.map(({ site }) => site);
    this.streams = original?.streams?.clone(core, this) ?? streams?.(core, this) ?? null;
    if (!original) return;
    this.sent = original.sent;
    this.delivered = original.delivered;
    this.lost = original.lost;
  }

  clone(core: KernelCore): Transport {
    return new Transport(
      core,
      this.accessLinks,
      this.replicaSites,
      this.network.clone(),
      null,
      this,
    );
  }

  post(transit: TransitMessage): void {
    const { from, to } = transit;
    const { core } = this;
    transit.id = this.sent++;
    transit.sentAt = core.now;
    transit.fromSite = this.siteOf(from);
    transit.toSite = this.siteOf(to);
    if (from < 0) transit.accessBefore = this.accessLatency(from, transit);
    if (to < 0) transit.accessAfter = this.accessLatency(to, transit);
    this.network.send(core.now, transit, core.draws);
    kernelAssertions.active?.sent(transit);
    this.enqueue(transit, this.inFlight.add(transit));
    core.sent(transit);
  }

  /** Returns true if the network randomly duplicates this message. */
  doubles(transit: TransitMessage): boolean {
    return this.network.duplicates(transit, this.core.draws);
  }

  duplicate(transit: TransitMessage): TransitMessage {
    return transit.twin(mixHash(transit.index, DUPLICATE_SALT));
  }

  /**
   * Handles the delivery event of the in-flight message at index `place`. Returns the message, or null if it does not
   * arrive now.
   */
  ring(place: number): TransitMessage | null {
    const transit = this.inFlight.places[place]!;
    transit.queued--;
    const isDue = transit.status === 'flying' && transit.queuedAt === this.core.now;
    if (isDue && transit.arrivalEvents === 0 && this.streams?.defers(transit, place)) return null;
    const counts = isDue && ++transit.arrivalEvents === 1;
    const { doom } = transit;
    if (counts && doom) this.die(transit, doom);
    if (transit.queued === 0 && !transit.waits) this.inFlight.remove(place);
    return counts && !doom ? transit : null;
  }

  /** Marks a message as delivered. `numbers` are the message's fields to include in the trace hash. */
  deliver(transit: TransitMessage, numbers: readonly number[] | null = null): void {
    kernelAssertions.active?.delivering(transit);
    transit.status = 'delivered';
    this.delivered++;
    this.core.ended(TRACE_EVENT_CODES.delivered, transit, numbers);
    this.core.delivered(transit);
  }

  die(transit: TransitMessage, death: MessageLoss): void {
    this.recordLoss(transit, death);
    for (const observer of this.core.subscribers.died) observer.died(transit);
    this.streams?.close(transit);
  }

  /**
   * Records the loss of `packet`, which was one transmission of `message`, and notifies the
   * observers. `message` itself will be retransmitted.
   */
  lose(packet: TransitMessage, message: TransitMessage): void {
    packet.id = this.sent++;
    this.recordLoss(packet, { ...packet.doom!, why: 'resent' });
    for (const observer of this.core.subscribers.resent) observer.resent(packet, message);
  }

  /**
   * Handles the crash of a replica. Drops the replica's pending retransmissions, and the
   * out-of-order messages that were buffered for it. If `losesMessages` is true, also drops the
   * replica's outgoing messages that are still in flight.
   */
  forget(slot: Slot, losesMessages: boolean): void {
    const { now } = this.core;
    const { places } = this.inFlight;
    const gone = places.flatMap((transit, place) => {
      if (transit?.status !== 'flying') return [];
      // Mark the messages that the crashed replica has already sent as `abandoned`. They can still
      // arrive, but they are not resent if they are lost.
      if (transit.from === slot) transit.abandoned = true;
      const isLostOutgoing = transit.from === slot && (losesMessages || transit.sentAt > now);
      return isLostOutgoing || (transit.to === slot && transit.waits) ? [place] : [];
    });
    for (const place of gone) {
      const transit = places[place]!;
      const why = transit.from === slot ? 'loss' : 'down';
      const leg = losesMessages && why === 'loss' && routeLegAt(transit, now);
      transit.sentAt = Math.min(transit.sentAt, now);
      this.die(transit, leg ? lossOnLeg(leg, now, 'loss') : { at: now, fibre: -1, where: -1, why });
      if (transit.queued === 0) this.inFlight.remove(place);
    }
  }

  moveClient(client: number, site: number): void {
    this.clientSites[client] = site;
  }

  cut(fibre: number, where: number): void {
    const { core, inFlight, network } = this;
    core.traced(TRACE_EVENT_CODES.cut, fibre);
    core.trace.integer(where);
    if (network.cut(core.now, fibre, where, inFlight.places, core.draws))
      this.onLinkChanged(fibre, true);
  }

  heal(fibre: number): void {
    const { core, inFlight, network } = this;
    core.traced(TRACE_EVENT_CODES.heal, fibre);
    if (network.heal(core.now, fibre, inFlight.places, core.draws))
      this.onLinkChanged(fibre, false);
  }

  set(fibre: number, what: 'loss' | 'extra', value: number): void {
    const { core, inFlight, network } = this;
    network.set(core.now, fibre, what, value, inFlight.places, core.draws);
    this.updateInFlight();
  }

  storm(fibre: number, duration: Micros): void {
    const { core, inFlight, network } = this;
    core.traced(TRACE_EVENT_CODES.storm, fibre);
    core.trace.whole(duration);
    network.storm(core.now, fibre, core.now + duration, inFlight.places, core.draws);
    this.updateInFlight();
  }

  updateTables(): void {
    const { core, inFlight, network } = this;
    core.traced(TRACE_EVENT_CODES.tables, 0);
    network.updateTables(core.now, inFlight.places, core.draws);
    this.updateInFlight();
  }

  private onLinkChanged(fibre: number, cut: boolean): void {
    const { core, network } = this;
    core.schedule(core.now + network.detectionDelay, EVENT_KINDS.tables, 0);
    for (const observer of core.subscribers.cutChanged) observer.cutChanged(core.now, fibre, cut);
    this.updateInFlight();
  }

  /**
   * Updates the messages in flight after a fibre (a connection between two sites) is cut or healed.
   * Drops the messages that are lost immediately. Reschedules the messages whose arrival or loss
   * now happens at a different time.
   */
  private updateInFlight(): void {
    this.inFlight.places.forEach((transit, place) => {
      if (transit?.status !== 'flying' || transit.endsAt === transit.queuedAt) return;
      if (transit.doom && transit.endsAt === this.core.now) this.die(transit, transit.doom);
      else this.enqueue(transit, place);
    });
  }

  enqueue(transit: TransitMessage, place: number): void {
    transit.queuedAt = transit.endsAt;
    transit.queued++;
    this.core.schedule(transit.queuedAt, EVENT_KINDS.transit, place);
  }

  private siteOf(end: Endpoint): number {
    return end < 0 ? this.clientSites[-1 - end]! : this.replicaSites[end]!;
  }

  /**
   * Samples the latency of the link between a client and its site. The result is at least 1
   * microsecond.
   */
  private accessLatency(end: Endpoint, { from, to, cause, index }: TransitMessage): Micros {
    const client = -1 - end;
    const drawn = this.core.draws.uniform(ACCESS, client, from, to, 0, cause, index);
    return asSmallInteger(Math.max(1, sampleDelay(this.accessLinks[client]!.delay, drawn)));
  }

  private recordLoss(transit: TransitMessage, death: MessageLoss): void {
    transit.status = 'died';
    transit.death = death;
    this.lost++;
    this.core.ended(TRACE_EVENT_CODES.died, transit, null);
    this.core.trace.integer(death.fibre);
    this.core.trace.integer(death.where);
    this.inFlight.died(transit, this.core.now);
  }
}
