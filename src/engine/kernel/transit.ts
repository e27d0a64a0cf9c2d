import type { MessageClass, Micros, OperationId, VersionId } from '../model.ts';
import type { LossReason, Endpoint, Flight, Leg } from './ports.ts';

export interface DeathRecord {
  readonly at: Micros;
  readonly why: LossReason;
  readonly fibre: number;
  readonly where: number;
}

export interface Reason {
  /** The client attempt (`attemptCause`) or timer (`timerCause`) that started this chain of messages. */
  readonly cause: number;
  readonly depth: number;
  /** Distinguishes messages with the same `cause`. It is a hash derived from the message that triggered them. */
  readonly index: number;
}

export interface Resent {
  /** The number of lost transmissions, and the send times of the first (`since`) and last (`lastLeft`). */
  readonly losses: number;
  readonly since: Micros;
  readonly lastLeft: Micros;
  /** Number of retransmission timeouts so far. `runsOutAt` is when the next one fires. */
  readonly timeouts: number;
  readonly runsOutAt: Micros;
  /** Salt that gives the retransmitted packet a different random delay and loss from the original. */
  readonly weather: number;
}

export interface RouteResolver {
  routeOf(transit: Transit): readonly Leg[];
}

const EMPTY_ROUTE: RouteResolver = { routeOf: () => [] };

/** Message class codes. They must never change: random draws and the trace hash use them. */
function numberOf(messageClass: MessageClass): number {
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

/** The hop of a message that is on a link between two sites at time `at`. */
export const linkUnder = ({ route }: Flight, at: Micros): Leg | undefined =>
  route.find(({ enter, exit, fibre }) => enter <= at && at < exit && fibre >= 0);

/** Describes a drop on hop `leg` at time `at`. The result's `where` is in thousandths of the link's length. */
export function deathOn(leg: Leg, at: Micros, why: 'cut' | 'loss'): DeathRecord {
  const done = Math.floor((1000 * (at - leg.enter)) / (leg.exit - leg.enter));
  return { at, why, fibre: leg.fibre, where: leg.forward ? done : 1000 - done };
}

/** A message in transit. One object is reused from send to delivery, to keep allocations down. */
export class Transit implements Flight {
  readonly service: number;
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly messageClass: MessageClass;
  readonly classIndex: number;
  readonly kind: string;
  readonly serves: OperationId;
  readonly carries: readonly VersionId[];
  readonly reason: Reason;
  /** Distinguishes messages of one causal chain with the same sender, receiver and class. */
  readonly index: number;
  readonly payload: object;
  /** The message is sent only once the sender's journal is synced up to this absolute position. */
  readonly after: number;
  /** Assigned in send order; -1 until the message is sent. */
  id = -1;
  /** When the message was sent. For a retransmission, this is the retransmission time, which may be in the future. */
  sentAt: Micros = 0;
  fromSite = -1;
  toSite = -1;
  /** Time on the client's access link at the start and at the end of the route; 0 if that end is not a client. */
  accessBefore: Micros = 0;
  accessAfter: Micros = 0;
  course: readonly Leg[] | RouteResolver = EMPTY_ROUTE;
  /** The time at which the message will arrive if it is not dropped. */
  dueAt: Micros = 0;
  /** How the message will be lost if the network stays as it is; null if it will arrive. */
  doom: DeathRecord | null = null;
  status: Flight['status'] = 'flying';
  death: DeathRecord | null = null;
  /**
   * The time of this message's current delivery event. Queued events with any other time are left over from
   * rescheduling, and are ignored.
   */
  queuedAt: Micros = -1;
  /** Number of queued events that refer to this message. */
  queued = 0;
  /** A message that was rescheduled back to its first time has two events then, and only the first may count. */
  arrivalEvents = 0;
  /** Retransmission state; null unless the message was lost and is still undelivered. */
  resent: Resent | null = null;
  /** True if the message has arrived but is waiting for an earlier one (in-order delivery). */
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
    reason: Reason,
    index: number,
    payload: object,
    after: number,
  ) {
    this.service = service;
    this.from = from;
    this.to = to;
    this.messageClass = messageClass;
    this.classIndex = numberOf(messageClass);
    this.kind = kind;
    this.serves = serves;
    this.carries = carries;
    this.reason = reason;
    this.index = index;
    this.payload = payload;
    this.after = after;
  }

  get route(): readonly Leg[] {
    if ('routeOf' in this.course) this.course = this.course.routeOf(this);
    return this.course;
  }

  get cause(): number {
    return this.reason.cause;
  }
  get depth(): number {
    return this.reason.depth;
  }

  /** A salt that gives each message its own random delay and loss, even if one event caused several messages. */
  get weather(): number {
    return this.resent === null ? this.index : this.resent.weather;
  }

  get endsAt(): Micros {
    return this.doom === null ? this.dueAt : this.doom.at;
  }

  twin(index: number): Transit {
    const { service, from, to, messageClass, kind, serves, carries, reason, payload, after } = this;
    return new Transit(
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

  clone(): Transit {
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
