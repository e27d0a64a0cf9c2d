import type { MessageClass, Micros, OperationId, VersionId } from '../model.ts';
import type { LossReason, Endpoint, Flight, RouteLeg } from './ports.ts';

/**
 * When, why and where a message was lost. `fibre` is the index of the connection between two sites
 * on which it was lost, or -1 if it was lost at an endpoint. `where` is the position along that
 * fibre, from 0 to 1000.
 */
export interface MessageLoss {
  readonly at: Micros;
  readonly why: LossReason;
  readonly fibre: number;
  readonly where: number;
}

/**
 * A position in a causal chain, which is the sequence of messages that follows from one client
 * request or timer. Each message has a position, and so does each step (a replica's handling of one
 * input).
 *
 * Random numbers, such as a message's delay, are derived from this position, so they do not depend
 * on unrelated traffic.
 */
export interface CausalContext {
  /** The client attempt (`attemptCauseId`) or timer (`timerCauseId`) that started this chain of messages. */
  readonly cause: number;
  readonly depth: number;
  /**
   * A hash that distinguishes steps with the same `cause`. It is derived from the message that
   * triggered the step.
   */
  readonly index: number;
}

/** The retransmission state of a message that has been lost at least once. */
export interface RetransmissionState {
  /**
   * The number of transmissions that were lost. `since` is when the first lost transmission was
   * sent, and `lastLeft` is when the latest one was sent.
   */
  readonly losses: number;
  readonly since: Micros;
  readonly lastLeft: Micros;
  /**
   * The number of retransmission timeouts so far. `runsOutAt` is the time at which the next timeout
   * expires.
   */
  readonly timeouts: number;
  readonly runsOutAt: Micros;
  /**
   * A salt for the random draws that decide the retransmission's network conditions (delay and
   * loss), so that they differ from the original's.
   */
  readonly weather: number;
}

/** Computes a message's route on demand. */
export interface RouteResolver {
  routeOf(transit: TransitMessage): readonly RouteLeg[];
}

const EMPTY_ROUTE: RouteResolver = { routeOf: () => [] };

/**
 * Returns the numeric code of a message class. The codes must never change, because random draws
 * and the trace hash depend on them.
 */
function messageClassCode(messageClass: MessageClass): number {
  switch (messageClass) {
    case 'request':
      return 0;
    case 'copy':
      return 1;
    case 'vote':
      return 2;
    case 'answer':
      return 3;
    case 'beat':
      return 4;
    case 'repair':
      return 5;
  }
}

/**
 * Returns the hop between two sites that the message is on at time `at`, or undefined if it is not
 * between sites at that time.
 */
export const routeLegAt = ({ route }: Flight, at: Micros): RouteLeg | undefined =>
  route.find(({ enter, exit, fibre }) => enter <= at && at < exit && fibre >= 0);

/**
 * Builds the `MessageLoss` for a message that is lost on hop `leg` at time `at`. It works out how
 * far along the hop's fibre (the connection between two sites) the message had got, in thousandths.
 */
export function lossOnLeg(leg: RouteLeg, at: Micros, why: 'cut' | 'loss'): MessageLoss {
  const done = Math.floor((1000 * (at - leg.enter)) / (leg.exit - leg.enter));
  return { at, why, fibre: leg.fibre, where: leg.forward ? done : 1000 - done };
}

/**
 * The kernel's record of a message on the network. One object is used from send to delivery, to
 * keep allocations down.
 */
export class TransitMessage implements Flight {
  readonly service: number;
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly messageClass: MessageClass;
  readonly classIndex: number;
  readonly kind: string;
  readonly serves: OperationId;
  readonly carries: readonly VersionId[];
  readonly reason: CausalContext;
  /** Distinguishes messages of one causal chain with the same sender, receiver and class. */
  readonly index: number;
  readonly payload: object;
  /**
   * This message is not sent until the sender has `after` journal records on disk, counted from the
   * start of the run.
   */
  readonly after: number;
  /** The message's id, which is assigned in send order. It is -1 until the message is sent. */
  id = -1;
  /** When the message was sent. For a retransmission, this is the retransmission time, which may be in the future. */
  sentAt: Micros = 0;
  fromSite = -1;
  toSite = -1;
  /**
   * The time that the message spends on the link between a client and its site. `accessBefore`
   * applies if the sender is a client, and `accessAfter` if the receiver is a client. Otherwise
   * they are 0.
   */
  accessBefore: Micros = 0;
  accessAfter: Micros = 0;
  /** The message's route, or an object that computes the route when it is first needed. */
  course: readonly RouteLeg[] | RouteResolver = EMPTY_ROUTE;
  /** The time at which the message will arrive if it is not dropped. */
  dueAt: Micros = 0;
  /** How the message will be lost if the network stays as it is; null if it will arrive. */
  doom: MessageLoss | null = null;
  status: Flight['status'] = 'flying';
  death: MessageLoss | null = null;
  /**
   * The time of this message's current delivery event. Queued events with any other time are left over from
   * rescheduling, and are ignored.
   */
  queuedAt: Micros = -1;
  /** Number of queued events that refer to this message. */
  queued = 0;
  /**
   * How many of this message's queued events have fired at its current due time. If the message was
   * rescheduled and then moved back to its original time, two events are queued for that time. Only
   * the first may deliver the message.
   */
  arrivalEvents = 0;
  /** Retransmission state; null unless the message was lost and is still undelivered. */
  resent: RetransmissionState | null = null;
  /**
   * True if the message has arrived but must wait for an earlier message, because delivery is in
   * order.
   */
  waits = false;
  /** True if the sender crashed after sending this message, so it will not be retransmitted if lost. */
  abandoned = false;

  /** Takes positional arguments, because an options object would allocate 50% more memory per message. */
  constructor(
    service: number,
    from: Endpoint,
    to: Endpoint,
    messageClass: MessageClass,
    kind: string,
    serves: OperationId,
    carries: readonly VersionId[],
    reason: CausalContext,
    index: number,
    payload: object,
    after: number,
  ) {
    this.service = service;
    this.from = from;
    this.to = to;
    this.messageClass = messageClass;
    this.classIndex = messageClassCode(messageClass);
    this.kind = kind;
    this.serves = serves;
    this.carries = carries;
    this.reason = reason;
    this.index = index;
    this.payload = payload;
    this.after = after;
  }

  get route(): readonly RouteLeg[] {
    if ('routeOf' in this.course) this.course = this.course.routeOf(this);
    return this.course;
  }

  get cause(): number {
    return this.reason.cause;
  }
  get depth(): number {
    return this.reason.depth;
  }

  /**
   * The salt for the random draws that decide this message's network conditions (delay and loss).
   * It differs between messages even if one event caused them all.
   */
  get weather(): number {
    return this.resent === null ? this.index : this.resent.weather;
  }

  get endsAt(): Micros {
    return this.doom === null ? this.dueAt : this.doom.at;
  }

  /** Returns a new, unsent message with the same content and the given `index`. */
  twin(index: number): TransitMessage {
    const { service, from, to, messageClass, kind, serves, carries, reason, payload, after } = this;
    return new TransitMessage(
      service,
      from,
      to,
      messageClass,
      kind,
      serves,
      carries,
      reason,
      index,
      payload,
      after,
    );
  }

  clone(): TransitMessage {
    const copy = this.twin(this.index);
    copy.id = this.id;
    copy.sentAt = this.sentAt;
    copy.fromSite = this.fromSite;
    copy.toSite = this.toSite;
    copy.accessBefore = this.accessBefore;
    copy.accessAfter = this.accessAfter;
    copy.course = this.course;
    copy.dueAt = this.dueAt;
    copy.doom = this.doom;
    copy.status = this.status;
    copy.death = this.death;
    copy.queuedAt = this.queuedAt;
    copy.queued = this.queued;
    copy.arrivalEvents = this.arrivalEvents;
    copy.resent = this.resent;
    copy.waits = this.waits;
    copy.abandoned = this.abandoned;
    return copy;
  }
}
