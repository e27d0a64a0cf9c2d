/**
 * User interventions on single messages. Costs nothing until used, and is left out of the Raft-only bundle that
 * the page loads first.
 * - drop: the message is lost where it is and, unlike a random loss, is not retransmitted
 * - hold: it waits at its receiver while later messages on the connection overtake it
 * - double: it is sent again with independent random draws and arrives twice
 * - answer: the user replies to a request (manual-reply.ts)
 * - timeout, give-up, resend: what a timer would do (manual-timers.ts)
 *
 * From a scenario's `manualFrom` on, every message between hosts is held until it is released, and no timer fires.
 *
 * Replies and forwarded client requests must not take effect twice, so only the first copy of these is delivered.
 */
import type { Micros } from '../model.ts';
import type { Core } from './core.ts';
import { mixHash } from './random.ts';
import type { DeliveryFilter } from './delivery-filter.ts';
import { isRelayed } from './envelopes.ts';
import type { Transport } from './transport.ts';
import type { ClientOut, ClientPort, Flight, Leg } from './ports.ts';
import type { Replica } from './replica.ts';
import type { Replicas } from './replicas.ts';
import type {
  KernelSpec,
  ResolvedAnswerIntervention,
  ResolvedMessageIntervention,
  ResolvedTimerIntervention,
} from './spec.ts';
import { ManualReply } from './manual-reply.ts';
import { fire, wouldFire } from './manual-timers.ts';
import { TRACED } from './trace.ts';
import { deathOn, linkUnder, Transit } from './transit.ts';

export interface InterceptionPort {
  readonly core: Core;
  readonly mail: Transport;
  readonly gate: DeliveryFilter;
  readonly clients: ClientPort;
  readonly replicas: readonly Replica[];
  readonly replicaSet: Replicas;
  readonly out: ClientOut;
  arrive(transit: Transit): void;
  plan(act: ResolvedMessageIntervention): void;
}

export type InterceptionFor = (port: InterceptionPort, spec: KernelSpec) => Interception;

type Intercepted =
  | ResolvedMessageIntervention
  | ResolvedAnswerIntervention
  | ResolvedTimerIntervention;

/** Only append to this list, because its indices are part of the trace hash. */
const MESSAGE_ACTIONS: readonly ResolvedMessageIntervention['action'][] = [
  'drop',
  'double',
  'hold',
  'release',
];
/** Salt that gives a duplicate different random draws from the original. */
const DUPLICATE_SALT = 0x51;

export class Interception {
  private readonly port: InterceptionPort;
  private readonly manualFrom: Micros;
  private readonly manualReply: ManualReply;
  /** Maps the id of each message that is held, or will be held on arrival, to the time of its release. */
  private releaseTimes: ReadonlyMap<number, Micros>;
  private held: readonly Transit[];
  private awaitingTarget: readonly ResolvedMessageIntervention[];
  /** Times of interventions whose target message does not exist. */
  private unmatchedInterventionTimes: readonly Micros[];
  private duplicateCount: number;
  /** Maps a duplicate message's id to the original's id, for messages that must take effect only once. */
  private readonly originalIdOf: Map<number, number>;
  /** Ids of duplicated messages that were already delivered once. Later copies have no effect. */
  private readonly deliveredDuplicateIds: Set<number>;

  constructor(port: InterceptionPort, manualFrom = Infinity, original?: Interception) {
    this.port = port;
    this.manualFrom = manualFrom;
    this.manualReply = new ManualReply(port, original?.manualReply);
    this.releaseTimes = original?.releaseTimes ?? new Map();
    this.held = original?.held.map((transit) => transit.clone()) ?? [];
    this.awaitingTarget = original?.awaitingTarget ?? [];
    this.unmatchedInterventionTimes = original?.unmatchedInterventionTimes ?? [];
    this.duplicateCount = original?.duplicateCount ?? 0;
    this.originalIdOf = new Map(original?.originalIdOf);
    this.deliveredDuplicateIds = new Set(original?.deliveredDuplicateIds);
  }

  clone(port: InterceptionPort): Interception {
    return new Interception(port, this.manualFrom, this);
  }

  get isManual(): boolean {
    return this.port.core.now >= this.manualFrom;
  }

  get waiting(): readonly Transit[] {
    return this.held;
  }

  holds({ id }: Pick<Flight, 'id'>): boolean {
    return this.releaseTimes.has(id) || (this.isManual && this.held.some((one) => one.id === id));
  }

  /** True if any message is held, or any intervention is waiting for its message or has missed it. */
  get any(): boolean {
    return (
      this.releaseTimes.size + this.awaitingTarget.length + this.unmatchedInterventionTimes.length >
      0
    );
  }

  /** The times of the interventions that failed because their target message was never found in flight. */
  get inVain(): readonly Micros[] {
    const gone = this.awaitingTarget.filter(({ serves }) => this.port.clients.isOver(serves));
    return [...this.unmatchedInterventionTimes, ...gone.map(({ at }) => at)];
  }

  /** The times of the interventions that have not met their message so far. */
  get unmatched(): readonly Micros[] {
    return this.awaitingTarget.map(({ at }) => at);
  }

  changes(act: Intercepted): boolean {
    if (act.kind === 'answer') return this.manualReply.wouldChange(act);
    if (act.kind !== 'message') return wouldFire(this.port, act);
    const transit = this.find(act);
    if (!transit) return false;
    if (act.action === 'hold') return !this.holds(transit);
    return act.action !== 'release' || (this.holds(transit) && !this.isBehindCut(transit));
  }

  apply(act: Intercepted): void {
    if (act.kind === 'answer') return this.manualReply.apply(act);
    if (act.kind !== 'message') return fire(this.port, act);
    const { core, clients } = this.port;
    const transit = this.find(act);
    core.traced(TRACED.message, transit?.id ?? -1);
    core.trace.integer(MESSAGE_ACTIONS.indexOf(act.action));
    if (transit) return this.handle(act, transit);
    // A timed hold expired (`isOwn`) after its message had gone. Stop here, so as not to cancel a newer hold.
    if (act.isOwn) return;
    if (act.action === 'release') {
      // A release cancels any hold that is still waiting for the message to be sent.
      this.awaitingTarget = this.awaitingTarget.filter(
        (hold) => hold.action !== 'hold' || !isSame(hold, act),
      );
    } else if (act.serves === 0 || clients.isOver(act.serves)) {
      this.unmatchedInterventionTimes = [...this.unmatchedInterventionTimes, act.at];
    } else this.awaitingTarget = [...this.awaitingTarget, act];
  }

  /** Called when a message arrives. Returns true if the message must be dropped or held back instead of delivered. */
  intercepts(transit: Transit): boolean {
    return this.holdsOnArrival(transit) || this.manualReply.tryAnswer(transit);
  }

  private holdsOnArrival(transit: Transit): boolean {
    const waits =
      this.isManual && transit.from >= 0 && transit.to >= 0 && transit.from !== transit.to;
    if (
      !waits &&
      this.awaitingTarget.length + this.releaseTimes.size + this.originalIdOf.size === 0
    )
      return false;
    const act = this.awaitingTarget.find((one) => this.isTarget(one, transit));
    if (act) {
      this.awaitingTarget = this.awaitingTarget.filter((one) => one !== act);
      this.handle(act, transit);
      if (transit.status === 'died') return true;
    }
    if (!waits && !this.holds(transit)) return this.discardIfDuplicate(transit);
    this.wait(transit);
    return true;
  }

  private handle(act: ResolvedMessageIntervention, transit: Transit): void {
    const { core } = this.port;
    for (const observer of core.subscribers.touched)
      observer.touched(core.now, act.action, transit);
    switch (act.action) {
      case 'drop':
        return this.drop(transit);
      case 'double':
        return this.duplicate(transit);
      case 'hold':
        return this.hold(act, transit);
      case 'release':
        return this.release(act, transit);
    }
  }

  private drop(transit: Transit): void {
    const { core, mail } = this.port;
    const { now } = core;
    const isHere = this.removeFromHeld(transit);
    const leg = !isHere && linkUnder(transit, now);
    const end = { at: now, why: 'loss', fibre: -1, where: -1 } as const;
    mail.die(transit, leg ? deathOn(leg, now, 'loss') : end);
    const place = mail.inFlight.places.indexOf(transit);
    // A message that waits for an earlier one has no delivery event to remove it from `inFlight`, so do it here.
    if (place >= 0 && transit.queued === 0) mail.inFlight.remove(place);
  }

  private duplicate(transit: Transit): void {
    const { mail, clients, replicas } = this.port;
    // A message from before a mode switch is unreadable to the new protocol, so do not duplicate it.
    if (transit.id < (replicas[transit.to]?.since ?? 0)) return;
    const twin = transit.twin(mixHash(transit.index, DUPLICATE_SALT + this.duplicateCount++));
    mail.post(twin);
    if (transit.from < 0) return clients.sentAgain(transit.serves);
    if (transit.to >= 0 && !isRelayed(transit, this.port.replicas)) return;
    const first = this.originalIdOf.get(transit.id) ?? transit.id;
    this.originalIdOf.set(transit.id, first).set(twin.id, first);
  }

  private hold(act: ResolvedMessageIntervention, transit: Transit): void {
    const until = this.port.core.now + act.duration;
    this.releaseTimes = new Map([...this.releaseTimes, [transit.id, until]]);
    if (until < Infinity) {
      this.port.plan({ ...act, action: 'release', at: until, nth: transit.id, isOwn: true });
    }
    // If the message is already waiting for another reason, move it to the list of held messages.
    if (this.removeFromHeld(transit)) this.wait(transit);
  }

  private release({ at, isOwn }: ResolvedMessageIntervention, transit: Transit): void {
    // `isOwn` means that a hold has timed out. Ignore the timeout if the message was since held again.
    if (isOwn && this.releaseTimes.get(transit.id) !== at) return;
    if (this.isBehindCut(transit)) return;
    this.releaseTimes = new Map([...this.releaseTimes].filter(([id]) => id !== transit.id));
    if (!this.removeFromHeld(transit)) return;
    transit.status = 'flying';
    transit.dueAt = this.port.core.now;
    if (!this.discardIfDuplicate(transit) && !this.manualReply.tryAnswer(transit))
      this.port.arrive(transit);
  }

  /** A message that waits for a manual delivery counts as still on its way, so a later cut blocks it. */
  private isBehindCut({ route }: Transit): boolean {
    return this.isManual && crossesCut(route, this.port.mail.network.cuts);
  }

  /** Discards a duplicate of a delivered message, recording it as delivered. Returns true if it did. */
  private discardIfDuplicate(transit: Transit): boolean {
    const first = this.originalIdOf.get(transit.id);
    if (first === undefined) return false;
    if (!this.deliveredDuplicateIds.has(first)) {
      this.deliveredDuplicateIds.add(first);
      return false;
    }
    this.port.mail.deliver(transit);
    return true;
  }

  private wait(transit: Transit): void {
    const { core } = this.port;
    transit.status = 'waiting';
    this.held = [...this.held, transit];
    for (const observer of core.subscribers.waiting) observer.waiting(core.now, transit, 'held');
  }

  private removeFromHeld(transit: Transit): boolean {
    if (transit.status !== 'waiting') return false;
    this.held = this.held.filter((one) => one !== transit);
    this.port.gate.withdraw(transit);
    return true;
  }

  private find(act: ResolvedMessageIntervention): Transit | undefined {
    const { core, mail, gate } = this.port;
    const flying = mail.inFlight.places.filter(
      (place): place is Transit => place?.status === 'flying' && place.sentAt <= core.now,
    );
    const all = [...flying, ...gate.waiting, ...this.held];
    if (act.isOwn) return all.find(({ id }) => id === act.nth);
    return all.filter((one) => this.isTarget(act, one)).toSorted((a, b) => a.id - b.id)[act.nth];
  }

  private isTarget(act: ResolvedMessageIntervention, transit: Transit): boolean {
    const { hosts } = act;
    if (transit.serves !== act.serves || transit.messageClass !== act.messageClass) return false;
    const { from, to } = transit;
    if (hosts === null || from < 0 || to < 0) return hosts === null && (from < 0 || to < 0);
    const { replicas } = this.port;
    if (isRelayed(transit, replicas) !== act.relayed) return false;
    return replicas[from]!.host === hosts[0] && replicas[to]!.host === hosts[1];
  }
}

export const crossesCut = (route: readonly Leg[], cuts: readonly number[]): boolean =>
  route.some(({ fibre }) => fibre >= 0 && cuts[fibre]! >= 0);

const isSame = (a: ResolvedMessageIntervention, b: ResolvedMessageIntervention): boolean =>
  a.serves === b.serves &&
  a.messageClass === b.messageClass &&
  a.relayed === b.relayed &&
  String(a.hosts) === String(b.hosts);
