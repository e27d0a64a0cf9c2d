/** A message as the kernel and the network know it. */
import type { MessageClass, Micros, OperationId, VersionId } from '../model.ts';
import type { Death, Endpoint, Flight, Leg } from './ports.ts';

export interface DeathRecord {
  readonly at: Micros;
  readonly why: Death;
  readonly fibre: number;
  readonly where: number;
}

/** Why a replica steps or a message leaves: the chain it belongs to, and its place in it. */
export interface Reason {
  /** What started the chain: `attemptCause` or `timerCause`. */
  readonly cause: number;
  readonly depth: number;
  /** From which the indices of the messages that follow are derived. */
  readonly index: number;
}

/** What the transport keeps of a message that was lost and is sent again (streams.ts). */
export interface Resent {
  /** Its packets that were lost, and when the first and the last of them left. */
  readonly losses: number;
  readonly since: Micros;
  readonly lastLeft: Micros;
  /** How often its time-out has run out in vain, and when it does so next. */
  readonly timeouts: number;
  readonly runsOutAt: Micros;
  /** By what the weather of the next one is drawn, in place of the message's index. */
  readonly weather: number;
}

/** Tells the route of a message when somebody asks for it. */
export interface Course {
  routeOf(transit: Transit): readonly Leg[];
}

const NOWHERE: Course = { routeOf: () => [] };

/** Numbers of the classes in weather keys and in the trace: they never change. */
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

/** Death of a message at an instant on a leg, at the place it has reached. */
export function deathOn(leg: Leg, at: Micros, why: 'cut' | 'loss'): DeathRecord {
  const done = Math.floor((1000 * (at - leg.enter)) / (leg.exit - leg.enter));
  return { at, why, fibre: leg.fibre, where: leg.forward ? done : 1000 - done };
}

/** One object from the step that makes a message to its end: nothing is made more often. */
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
  /** Tells apart the messages of one chain that share sender, receiver and class. */
  readonly index: number;
  readonly payload: object;
  /** Journal record of its sender that must be on the disk first, counted from the first ever. */
  readonly after: number;
  /** In order of leaving; -1 = it has not left. */
  id = -1;
  /** Of a message that was lost: when it leaves again, or did. */
  sentAt: Micros = 0;
  /** Sites the fibres of its route join. */
  fromSite = -1;
  toSite = -1;
  /** Time on the access leg before and after the fibres; 0 = no such leg. */
  accessBefore: Micros = 0;
  accessAfter: Micros = 0;
  /** Its route, or who can tell it. */
  course: readonly Leg[] | Course = NOWHERE;
  /** Arrival, were nothing to stop it. */
  dueAt: Micros = 0;
  /** How it will end if nothing changes: null = it arrives. */
  doom: DeathRecord | null = null;
  fate: Flight['fate'] = 'flying';
  death: DeathRecord | null = null;
  /** Instant of the queued event that counts; others that name this message are void. */
  queuedAt: Micros = -1;
  /** Queued events that name this message. */
  queued = 0;
  /** Null unless it was lost and has not come through yet. */
  resent: Resent | null = null;
  /** It has come, and waits for one that was sent before it. */
  waits = false;
  /** Its sender went down meanwhile: if it is lost, nobody sends it again. */
  abandoned = false;

  /** What a message is when a step makes it. One by one: an object of them would be half as large again. */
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

  /** Tells its weather from that of others of its chain. */
  get weather(): number {
    return this.resent === null ? this.index : this.resent.weather;
  }

  /** When its fate is decided: arrival, or death on the way. */
  get endsAt(): Micros {
    return this.doom === null ? this.dueAt : this.doom.at;
  }

  /** The same message before it has left, with another index. */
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
    copy.fate = this.fate;
    copy.death = this.death;
    copy.queuedAt = this.queuedAt;
    copy.queued = this.queued;
    copy.resent = this.resent;
    copy.waits = this.waits;
    copy.abandoned = this.abandoned;
    return copy;
  }
}
