/**
 * Retransmits randomly lost messages as TCP does, with one connection for each pair of sender and
 * receiver.
 * - A lost message is resent after a round trip plus 200 ms (RFC 6298, with Linux's minimum). This
 *   timeout doubles each time that it expires.
 * - If a later message arrives first, the receiver reports the gap and the sender resends early
 *   (RFC 8985, RACK).
 * - Later messages wait at the receiver until the missing message arrives.
 *
 * Messages that are lost to a cut link, a `block` fault or the sender's crash are not resent. This
 * module does almost no work while no message is lost.
 *
 * The model is simpler than real TCP:
 * - Gap reports are never lost, and there is no limit on the data in flight (no window).
 * - A client that has moved resends from its old site.
 * - If a cut link makes a gap permanent, the messages that wait behind the gap are delivered.
 * - There is no tail loss probe. For a single packet, the probe would come no sooner than the
 *   timeout (RFC 8985, 7.2).
 */
import type { Micros } from '../model.ts';
import type { KernelCore } from './core.ts';
import { mixHash } from './random.ts';
import type { InFlightMessages } from './in-flight.ts';
import type { Network } from './spec.ts';
import type { TransitMessage } from './transit.ts';

/** Time added to the round trip to get the retransmission timeout. The value is Linux's TCP_RTO_MIN. */
const MIN_RTO_MARGIN: Micros = 200_000;
/** The sender abandons a lost message and its connection after this long without progress (as etcd does). */
const CONNECTION_TIMEOUT: Micros = 5_000_000;
/** Salt that gives each retransmission different random draws. */
const RESEND_SALT = 0x7c;

/** The parts of the transport that `TcpStreams` uses. */
export interface TcpStreamsPort {
  readonly network: Network;
  readonly inFlight: InFlightMessages;
  enqueue(transit: TransitMessage, place: number): void;
  lose(packet: TransitMessage, message: TransitMessage): void;
}

/**
 * The state of head-of-line blocking on one connection. The messages in `blockedMessages` have
 * arrived, but wait for the earlier messages in `missingMessages`. Both lists hold indices into the
 * list of in-flight messages.
 */
interface Gaps {
  readonly missingMessages: readonly number[];
  readonly blockedMessages: readonly number[];
}
const NO_GAPS: Gaps = { missingMessages: [], blockedMessages: [] };

/**
 * Upper bound on the number of clients plus replicas, so that a sender and a receiver can be packed into one number.
 */
const MAX_ENDPOINTS = 2 ** 20;
const connectionOf = ({ from, to }: TransitMessage): number => from * MAX_ENDPOINTS + to;

export type TcpStreamsFactory = (core: KernelCore, port: TcpStreamsPort) => TcpStreams;

/**
 * Models TCP connections: resends randomly lost messages, and holds back later messages so that
 * delivery is in order.
 */
export class TcpStreams {
  private readonly core: KernelCore;
  private readonly port: TcpStreamsPort;
  /** Out-of-order messages by connection. Only connections with a missing message have an entry. */
  private readonly gapsByConnection: Map<number, Gaps>;

  constructor(core: KernelCore, port: TcpStreamsPort, gaps?: ReadonlyMap<number, Gaps>) {
    this.core = core;
    this.port = port;
    this.gapsByConnection = new Map(gaps);
  }

  clone(core: KernelCore, port: TcpStreamsPort): TcpStreams {
    return new TcpStreams(core, port, this.gapsByConnection);
  }

  /**
   * Returns true if the message cannot be delivered yet. Either it was lost and will be resent, or
   * it has arrived before an earlier message.
   */
  defers(transit: TransitMessage, place: number): boolean {
    if (transit.doom !== null) {
      return transit.doom.why === 'loss' && this.retransmit(transit, place);
    }
    if (this.gapsByConnection.size === 0) return false;
    const connection = connectionOf(transit);
    const gaps = this.gapsByConnection.get(connection);
    if (!gaps) return false;
    transit.waits = this.isBlockedByGap(transit, gaps);
    if (transit.waits)
      this.gapsByConnection.set(connection, {
        ...gaps,
        blockedMessages: [...gaps.blockedMessages, place],
      });
    else this.close(transit);
    return transit.waits;
  }

  /** Called when a message is delivered or lost for good. Releases later messages that it was blocking. */
  close(transit: TransitMessage): void {
    const connection = connectionOf(transit);
    const gaps = this.gapsByConnection.get(connection);
    if (!gaps) return;
    const { places } = this.port.inFlight;
    const isOtherMessage = (place: number): boolean => places[place] !== transit;
    const missing = gaps.missingMessages.filter(isOtherMessage);
    const waiting = gaps.blockedMessages.filter(isOtherMessage);
    transit.resent = null;
    transit.waits = false;
    const isFree = (place: number): boolean =>
      !missing.some((lost) => places[lost]!.resent && places[lost]!.id < places[place]!.id);
    const next = waiting.filter(isFree).toSorted((a, b) => places[a]!.id - places[b]!.id);
    for (const place of next) this.deliver(places[place]!, place);
    const left = {
      missingMessages: [...missing, ...next],
      blockedMessages: waiting.filter((place) => !isFree(place)),
    };
    if (left.missingMessages.length === 0) this.gapsByConnection.delete(connection);
    else this.gapsByConnection.set(connection, left);
  }

  private deliver(transit: TransitMessage, place: number): void {
    transit.waits = false;
    transit.dueAt = this.core.now;
    this.port.enqueue(transit, place);
  }

  private retransmit(transit: TransitMessage, place: number): boolean {
    const { sentAt, dueAt, resent, abandoned } = transit;
    if (abandoned) return false;
    const { losses, since } = resent ?? { losses: 0, since: sentAt };
    const timeouts = resent ? resent.timeouts + (resent.runsOutAt === sentAt ? 1 : 0) : 0;
    const runsOutAt = sentAt + (2 * (dueAt - sentAt) + MIN_RTO_MARGIN) * 2 ** timeouts;
    if (runsOutAt > since + CONNECTION_TIMEOUT) return false;
    const packet = transit.clone();
    if (resent === null) this.openGap(connectionOf(transit), place);
    const drawIndex = mixHash(transit.index, RESEND_SALT + losses);
    transit.resent = {
      losses: losses + 1,
      since,
      lastLeft: sentAt,
      timeouts,
      runsOutAt,
      weather: drawIndex,
    };
    this.scheduleResend(transit, place, runsOutAt);
    this.port.lose(packet, transit);
    return true;
  }

  private openGap(connection: number, place: number): void {
    const { missingMessages, blockedMessages } = this.gapsByConnection.get(connection) ?? NO_GAPS;
    this.gapsByConnection.set(connection, {
      missingMessages: [...missingMessages, place],
      blockedMessages,
    });
  }

  /**
   * Returns true if a message sent before `transit` is still missing. It may also trigger a fast
   * retransmit of the missing message.
   */
  private isBlockedByGap(transit: TransitMessage, { missingMessages }: Gaps): boolean {
    const { places } = this.port.inFlight;
    const earlier = missingMessages.filter((place) => places[place]!.id < transit.id);
    for (const place of earlier) this.fastRetransmit(places[place]!, place, transit);
    return earlier.length > 0;
  }

  /**
   * Resends the message `lost` as soon as the sender learns that the message `later` has arrived
   * (fast retransmit). To allow for reordering, the sender waits until at least 1.25 round trips
   * after it last sent `lost` (RFC 8985, 6.2).
   */
  private fastRetransmit(lost: TransitMessage, place: number, later: TransitMessage): void {
    if (!lost.resent || later.sentAt < lost.resent.lastLeft) return;
    const { lastLeft } = lost.resent;
    const oneWayDelay = later.dueAt - later.sentAt;
    const resendAt = Math.max(this.core.now + oneWayDelay, lastLeft + Math.ceil(2.5 * oneWayDelay));
    if (resendAt < lost.sentAt) this.scheduleResend(lost, place, resendAt);
  }

  private scheduleResend(transit: TransitMessage, place: number, at: Micros): void {
    transit.sentAt = at;
    this.port.network.send(at, transit, this.core.draws);
    this.port.enqueue(transit, place);
  }
}
