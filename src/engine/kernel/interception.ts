/**
 * Applies the user's interventions on single messages and timers. This module costs nothing until
 * it is used, and is left out of the Raft-only bundle that the page loads first. The interventions
 * are:
 * - drop: The message is lost at its current position. It is not retransmitted, whereas a randomly
 *   lost message is.
 * - hold: The message waits at its receiver while later messages on the connection overtake it.
 * - double: The message is sent again, with its own random delay and loss, and so arrives twice.
 * - answer: The user replies to a request in place of the replica (manual-reply.ts).
 * - timeout, give-up, resend: The user triggers what a timer would otherwise do (manual-timers.ts).
 *
 * If a scenario sets `manualFrom`, the user steps the run by hand from that time on. Every message
 * between hosts is then held until the user releases it, and no timer fires by itself.
 *
 * Replies and forwarded client requests must not take effect twice. If such a message is
 * duplicated, only the first copy to arrive is delivered.
 */
import type { Micros } from '../model.ts';
import type { KernelCore } from './core.ts';
import { mixHash } from './random.ts';
import type { DeliveryFilter } from './delivery-filter.ts';
import { isRelayed } from './envelopes.ts';
import type { Transport } from './transport.ts';
import type { ClientActions, ClientPort, Flight, RouteLeg } from './ports.ts';
import type { Replica } from './replica.ts';
import type { ReplicaRunner } from './replicas.ts';
import type {
  KernelSpec,
  ResolvedAnswerIntervention,
  ResolvedMessageIntervention,
  ResolvedTimerIntervention,
} from './spec.ts';
import { ManualReplier } from './manual-reply.ts';
import { applyTimerIntervention, canApplyTimerIntervention } from './manual-timers.ts';
import { TRACE_EVENT_CODES } from './trace.ts';
import { lossOnLeg, routeLegAt, TransitMessage } from './transit.ts';

/** The parts of the kernel that `MessageInterceptor` uses. */
export interface InterceptionPort {
  readonly core: KernelCore;
  readonly mail: Transport;
  readonly gate: DeliveryFilter;
  readonly clients: ClientPort;
  readonly replicas: readonly Replica[];
  readonly replicaSet: ReplicaRunner;
  readonly out: ClientActions;
  /** Delivers a message to its receiver now. */
  arrive(transit: TransitMessage): void;
  /** Schedules an intervention for a later time. */
  plan(act: ResolvedMessageIntervention): void;
}

/** Creates the `MessageInterceptor` of one kernel. */
export type InterceptionFactory = (port: InterceptionPort, spec: KernelSpec) => MessageInterceptor;

type InterceptedIntervention =
  | ResolvedMessageIntervention
  | ResolvedAnswerIntervention
  | ResolvedTimerIntervention;

/**
 * The actions that can be applied to a message. Only append to this list, because its indices are
 * part of the trace hash.
 */
const MESSAGE_ACTIONS: readonly ResolvedMessageIntervention['action'][] = [
  'drop',
  'double',
  'hold',
  'release',
];
/** Salt that gives a duplicate different random draws from the original. */
const DUPLICATE_SALT = 0x51;

/**
 * Applies the user's interventions on single messages and timers, such as dropping or holding one
 * message.
 */
export class MessageInterceptor {
  private readonly port: InterceptionPort;
  private readonly manualFrom: Micros;
  private readonly manualReply: ManualReplier;
  /**
   * The release time of each held message, by message id. This includes messages that are still on
   * their way and will be held on arrival.
   */
  private releaseTimes: ReadonlyMap<number, Micros>;
  private held: readonly TransitMessage[];
  /** The interventions whose target message has not been sent yet. */
  private awaitingTarget: readonly ResolvedMessageIntervention[];
  /** The times of the interventions that were abandoned because no message matched them. */
  private unmatchedInterventionTimes: readonly Micros[];
  private duplicateCount: number;
  /** Maps a duplicate message's id to the original's id, for messages that must take effect only once. */
  private readonly originalIdOf: Map<number, number>;
  /** Ids of duplicated messages that were already delivered once. Later copies have no effect. */
  private readonly deliveredDuplicateIds: Set<number>;

  constructor(port: InterceptionPort, manualFrom = Infinity, original?: MessageInterceptor) {
    this.port = port;
    this.manualFrom = manualFrom;
    this.manualReply = new ManualReplier(port, original?.manualReply);
    this.releaseTimes = original?.releaseTimes ?? new Map();
    this.held = original?.held.map((transit) => transit.clone()) ?? [];
    this.awaitingTarget = original?.awaitingTarget ?? [];
    this.unmatchedInterventionTimes = original?.unmatchedInterventionTimes ?? [];
    this.duplicateCount = original?.duplicateCount ?? 0;
    this.originalIdOf = new Map(original?.originalIdOf);
    this.deliveredDuplicateIds = new Set(original?.deliveredDuplicateIds);
  }

  clone(port: InterceptionPort): MessageInterceptor {
    return new MessageInterceptor(port, this.manualFrom, this);
  }

  get isManual(): boolean {
    return this.port.core.now >= this.manualFrom;
  }

  get waiting(): readonly TransitMessage[] {
    return this.held;
  }

  holds({ id }: Pick<Flight, 'id'>): boolean {
    return (
      this.releaseTimes.has(id) || (this.isManual && this.held.some((transit) => transit.id === id))
    );
  }

  /**
   * True if any message is held, or if any intervention is still waiting for its target message or
   * failed to find it.
   */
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

  /** The times of the interventions that are still waiting for their target message to be sent. */
  get unmatched(): readonly Micros[] {
    return this.awaitingTarget.map(({ at }) => at);
  }

  /** Returns true if applying the intervention now would have any effect. */
  changes(act: InterceptedIntervention): boolean {
    if (act.kind === 'answer') return this.manualReply.wouldChange(act);
    if (act.kind !== 'message') return canApplyTimerIntervention(this.port, act);
    const transit = this.find(act);
    if (!transit) return false;
    if (act.action === 'hold') return !this.holds(transit);
    return act.action !== 'release' || (this.holds(transit) && !this.isBehindCut(transit));
  }

  apply(act: InterceptedIntervention): void {
    if (act.kind === 'answer') return this.manualReply.apply(act);
    if (act.kind !== 'message') return applyTimerIntervention(this.port, act);
    const { core, clients } = this.port;
    const transit = this.find(act);
    core.traced(TRACE_EVENT_CODES.message, transit?.id ?? -1);
    core.trace.integer(MESSAGE_ACTIONS.indexOf(act.action));
    if (transit) return this.handle(act, transit);
    // No matching message was found. A timed hold schedules its own release, marked `isOwn`. If the
    // held message is gone by then, ignore that release: the code below would let it cancel a newer
    // hold.
    if (act.isOwn) return;
    if (act.action === 'release') {
      // A release cancels any hold that is still waiting for the message to be sent.
      this.awaitingTarget = this.awaitingTarget.filter(
        (hold) => hold.action !== 'hold' || !hasSameTarget(hold, act),
      );
    } else if (act.serves === 0 || clients.isOver(act.serves)) {
      this.unmatchedInterventionTimes = [...this.unmatchedInterventionTimes, act.at];
    } else this.awaitingTarget = [...this.awaitingTarget, act];
  }

  /** Called when a message arrives. Returns true if the message must be dropped or held back instead of delivered. */
  intercepts(transit: TransitMessage): boolean {
    return this.holdsOnArrival(transit) || this.manualReply.tryAnswer(transit);
  }

  private holdsOnArrival(transit: TransitMessage): boolean {
    const waits =
      this.isManual && transit.from >= 0 && transit.to >= 0 && transit.from !== transit.to;
    if (
      !waits &&
      this.awaitingTarget.length + this.releaseTimes.size + this.originalIdOf.size === 0
    )
      return false;
    const act = this.awaitingTarget.find((candidate) => this.isTarget(candidate, transit));
    if (act) {
      this.awaitingTarget = this.awaitingTarget.filter((other) => other !== act);
      this.handle(act, transit);
      if (transit.status === 'died') return true;
    }
    if (!waits && !this.holds(transit)) return this.discardIfDuplicate(transit);
    this.wait(transit);
    return true;
  }

  private handle(act: ResolvedMessageIntervention, transit: TransitMessage): void {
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

  private drop(transit: TransitMessage): void {
    const { core, mail } = this.port;
    const { now } = core;
    const isHere = this.removeFromHeld(transit);
    const leg = !isHere && routeLegAt(transit, now);
    const end = { at: now, why: 'loss', fibre: -1, where: -1 } as const;
    mail.die(transit, leg ? lossOnLeg(leg, now, 'loss') : end);
    const place = mail.inFlight.places.indexOf(transit);
    // A message normally leaves `inFlight` when its delivery event is processed. A message that is
    // blocked behind an earlier, lost message has no such event queued, so remove it here.
    if (place >= 0 && transit.queued === 0) mail.inFlight.remove(place);
  }

  private duplicate(transit: TransitMessage): void {
    const { mail, clients, replicas } = this.port;
    // A message with an id below the receiver's `since` was sent before the service switched
    // protocol. The receiver cannot read such a message, so do not duplicate it.
    if (transit.id < (replicas[transit.to]?.since ?? 0)) return;
    const twin = transit.twin(mixHash(transit.index, DUPLICATE_SALT + this.duplicateCount++));
    mail.post(twin);
    if (transit.from < 0) return clients.sentAgain(transit.serves);
    if (transit.to >= 0 && !isRelayed(transit, this.port.replicas)) return;
    const first = this.originalIdOf.get(transit.id) ?? transit.id;
    this.originalIdOf.set(transit.id, first).set(twin.id, first);
  }

  private hold(act: ResolvedMessageIntervention, transit: TransitMessage): void {
    const until = this.port.core.now + act.duration;
    this.releaseTimes = new Map([...this.releaseTimes, [transit.id, until]]);
    if (until < Infinity) {
      this.port.plan({ ...act, action: 'release', at: until, nth: transit.id, isOwn: true });
    }
    // If the message is already waiting for another reason, move it to the list of held messages.
    if (this.removeFromHeld(transit)) this.wait(transit);
  }

  private release({ at, isOwn }: ResolvedMessageIntervention, transit: TransitMessage): void {
    // `isOwn` marks the automatic release at the end of a timed hold. Ignore that release if the
    // message has since been held again.
    if (isOwn && this.releaseTimes.get(transit.id) !== at) return;
    if (this.isBehindCut(transit)) return;
    this.releaseTimes = new Map([...this.releaseTimes].filter(([id]) => id !== transit.id));
    if (!this.removeFromHeld(transit)) return;
    transit.status = 'flying';
    transit.dueAt = this.port.core.now;
    if (!this.discardIfDuplicate(transit) && !this.manualReply.tryAnswer(transit))
      this.port.arrive(transit);
  }

  /**
   * Returns true if the user is stepping the run by hand and the message's route crosses a cut
   * fibre (a connection between two sites).
   *
   * In such a run, a message counts as still on its way until the user delivers it. So even a cut
   * made after the message was sent blocks it.
   */
  private isBehindCut({ route }: TransitMessage): boolean {
    return this.isManual && crossesCut(route, this.port.mail.network.cuts);
  }

  /**
   * Discards this copy of a message if another copy has already been delivered, and returns true if
   * it did so. A discarded copy is recorded as delivered, but is not passed to the receiver.
   */
  private discardIfDuplicate(transit: TransitMessage): boolean {
    const first = this.originalIdOf.get(transit.id);
    if (first === undefined) return false;
    if (!this.deliveredDuplicateIds.has(first)) {
      this.deliveredDuplicateIds.add(first);
      return false;
    }
    this.port.mail.deliver(transit);
    return true;
  }

  private wait(transit: TransitMessage): void {
    const { core } = this.port;
    transit.status = 'waiting';
    this.held = [...this.held, transit];
    for (const observer of core.subscribers.waiting) observer.waiting(core.now, transit, 'held');
  }

  private removeFromHeld(transit: TransitMessage): boolean {
    if (transit.status !== 'waiting') return false;
    this.held = this.held.filter((other) => other !== transit);
    this.port.gate.withdraw(transit);
    return true;
  }

  private find(act: ResolvedMessageIntervention): TransitMessage | undefined {
    const { core, mail, gate } = this.port;
    const flying = mail.inFlight.places.filter(
      (place): place is TransitMessage => place?.status === 'flying' && place.sentAt <= core.now,
    );
    const all = [...flying, ...gate.waiting, ...this.held];
    if (act.isOwn) return all.find(({ id }) => id === act.nth);
    return all.filter((transit) => this.isTarget(act, transit)).toSorted((a, b) => a.id - b.id)[
      act.nth
    ];
  }

  private isTarget(act: ResolvedMessageIntervention, transit: TransitMessage): boolean {
    const { hosts } = act;
    if (transit.serves !== act.serves || transit.messageClass !== act.messageClass) return false;
    const { from, to } = transit;
    if (hosts === null || from < 0 || to < 0) return hosts === null && (from < 0 || to < 0);
    const { replicas } = this.port;
    if (isRelayed(transit, replicas) !== act.relayed) return false;
    return replicas[from]!.host === hosts[0] && replicas[to]!.host === hosts[1];
  }
}

/**
 * Returns true if any fibre (connection between two sites) on `route` is cut. `cuts` has an entry
 * for each fibre, which is -1 if the fibre is intact.
 */
export const crossesCut = (route: readonly RouteLeg[], cuts: readonly number[]): boolean =>
  route.some(({ fibre }) => fibre >= 0 && cuts[fibre]! >= 0);

const hasSameTarget = (a: ResolvedMessageIntervention, b: ResolvedMessageIntervention): boolean =>
  a.serves === b.serves &&
  a.messageClass === b.messageClass &&
  a.relayed === b.relayed &&
  String(a.hosts) === String(b.hosts);
