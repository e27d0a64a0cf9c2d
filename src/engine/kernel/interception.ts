/**
 * What hands do to single messages. Nothing here is looked at while no hand has touched one, and a page that
 * begins with plain Raft carries none of it.
 *
 *   drop      dies where it is; unlike what the weather takes, nobody sends it again
 *   hold      goes on to its receiver and waits there; others of its connection overtake it
 *   double    leaves its sender once more, with weather of its own, and arrives twice
 *   answer    a request is answered by a person: stand-in.ts
 *
 * Some messages must not take effect twice: an answer, and what copies pass on for a client, since a refusal
 * of it is final. Their connections see to it: of two that are the same the first to come is let in.
 */
import type { Micros } from '../model.ts';
import type { Core } from './core.ts';
import { mix } from './draws.ts';
import type { Gate } from './gate.ts';
import { isRelayed } from './letters.ts';
import type { Mail } from './mail.ts';
import type { ClientPort, Flight } from './ports.ts';
import type { Replica } from './replica.ts';
import type { AnswerAct, MessageAct } from './spec.ts';
import { StandIn } from './stand-in.ts';
import { TRACED } from './trace.ts';
import { deathOn, Transit } from './transit.ts';

/** What the kernel does for it. */
export interface InterceptionPort {
  readonly core: Core;
  readonly mail: Mail;
  readonly gate: Gate;
  readonly clients: ClientPort;
  /** By slot. */
  readonly replicas: readonly Replica[];
  /** A message that was held is at its receiver's door. */
  arrive(transit: Transit): void;
  /** At a later moment. */
  plan(act: MessageAct): void;
}

export type InterceptionFor = (port: InterceptionPort) => Interception;

/** Numbers of the deeds in the trace: only ever append. */
const DEEDS: readonly MessageAct['deed'][] = ['drop', 'double', 'hold', 'release'];
/** Tells the weather of what was sent twice from that of the first. */
const TWICE = 0x51;

export class Interception {
  private readonly port: InterceptionPort;
  private readonly standIn: StandIn;
  /** By number of a message that is held, or will be once it has come: until when. */
  private stopped: ReadonlyMap<number, Micros>;
  /** Those of them that have come. */
  private held: readonly Transit[];
  /** Acts whose message has yet to come. */
  private awaited: readonly MessageAct[];
  /** Moments of acts whose message does not exist. */
  private missed: readonly Micros[];
  private doubled: number;
  /** By number of a message that must take effect once: the first of its kind. */
  private readonly same: Map<number, number>;
  /** First ones of which one has been let in. */
  private readonly letIn: Set<number>;

  constructor(port: InterceptionPort, original?: Interception) {
    this.port = port;
    this.standIn = new StandIn(port, original?.standIn);
    this.stopped = original?.stopped ?? new Map();
    this.held = original?.held.map((transit) => transit.clone()) ?? [];
    this.awaited = original?.awaited ?? [];
    this.missed = original?.missed ?? [];
    this.doubled = original?.doubled ?? 0;
    this.same = new Map(original?.same);
    this.letIn = new Set(original?.letIn);
  }

  clone(port: InterceptionPort): Interception {
    return new Interception(port, this);
  }

  /** Messages that wait for a hand. */
  get waiting(): readonly Transit[] {
    return this.held;
  }

  /** Whether a hand holds this message, wherever it is. */
  holds({ id }: Pick<Flight, 'id'>): boolean {
    return this.stopped.has(id);
  }

  /** Whether there is anything to ask for. */
  get any(): boolean {
    return this.stopped.size + this.awaited.length + this.missed.length > 0;
  }

  /** Moments of acts that met nothing, and never will. */
  get inVain(): readonly Micros[] {
    const gone = this.awaited.filter(({ serves }) => this.port.clients.isOver(serves));
    return [...this.missed, ...gone.map(({ at }) => at)];
  }

  /** Whether it would change anything now. */
  changes(act: MessageAct | AnswerAct): boolean {
    if (act.kind === 'answer') return this.standIn.changes(act);
    const transit = this.find(act);
    if (!transit) return false;
    if (act.deed === 'hold') return !this.holds(transit);
    return act.deed !== 'release' || this.holds(transit);
  }

  carryOut(act: MessageAct | AnswerAct): void {
    if (act.kind === 'answer') return this.standIn.carryOut(act);
    const { core, clients } = this.port;
    const transit = this.find(act);
    core.traced(TRACED.message, transit?.id ?? -1);
    core.trace.integer(DEEDS.indexOf(act.deed));
    if (transit) return this.handle(act, transit);
    // It is gone; a hold of the next one alike is another act.
    if (act.isOwn) return;
    if (act.deed === 'release') {
      // What was to be held when it comes is let in.
      this.awaited = this.awaited.filter((hold) => hold.deed !== 'hold' || !isSame(hold, act));
    } else if (act.serves === 0 || clients.isOver(act.serves)) {
      this.missed = [...this.missed, act.at];
    } else this.awaited = [...this.awaited, act];
  }

  /** A message has come to its receiver. True: it is not let in, or not yet. */
  keeps(transit: Transit): boolean {
    return this.stops(transit) || this.standIn.takes(transit);
  }

  private stops(transit: Transit): boolean {
    if (this.awaited.length + this.stopped.size + this.same.size === 0) return false;
    const act = this.awaited.find((one) => this.isMeant(one, transit));
    if (act) {
      this.awaited = this.awaited.filter((one) => one !== act);
      this.handle(act, transit);
      if (transit.fate === 'died') return true;
    }
    if (!this.holds(transit)) return this.isRepeat(transit);
    this.wait(transit);
    return true;
  }

  private handle(act: MessageAct, transit: Transit): void {
    const { core } = this.port;
    for (const observer of core.audience.touched) observer.touched(core.now, act.deed, transit);
    switch (act.deed) {
      case 'drop':
        return this.drop(transit);
      case 'double':
        return this.double(transit);
      case 'hold':
        return this.hold(act, transit);
      case 'release':
        return this.release(act, transit);
    }
  }

  private drop(transit: Transit): void {
    const { core, mail } = this.port;
    const { now } = core;
    const isHere = this.takeOut(transit);
    const leg = transit.route.find(({ enter, exit }) => enter <= now && now < exit);
    const onItsWay = !isHere && leg !== undefined && leg.fibre >= 0;
    const end = { at: now, why: 'loss', fibre: -1, where: -1 } as const;
    mail.die(transit, onItsWay ? deathOn(leg, now, 'loss') : end);
    const place = mail.inFlight.places.indexOf(transit);
    // One that waited for an earlier one has no event left that would take it away.
    if (place >= 0 && transit.queued === 0) mail.inFlight.remove(place);
  }

  private double(transit: Transit): void {
    const { mail, clients, replicas } = this.port;
    // What was meant for the protocol before a switch of mode nobody can read any more, however often it comes.
    if (transit.id < (replicas[transit.to]?.since ?? 0)) return;
    const twin = transit.twin(mix(transit.index, TWICE + this.doubled++));
    mail.post(twin);
    if (transit.from < 0) return clients.sentAgain(transit.serves);
    if (transit.to >= 0 && !isRelayed(transit, this.port.replicas)) return;
    const first = this.same.get(transit.id) ?? transit.id;
    this.same.set(transit.id, first).set(twin.id, first);
  }

  private hold(act: MessageAct, transit: Transit): void {
    const until = this.port.core.now + act.duration;
    this.stopped = new Map([...this.stopped, [transit.id, until]]);
    if (until < Infinity) {
      this.port.plan({ ...act, deed: 'release', at: until, nth: transit.id, isOwn: true });
    }
    // It waits already, for its pair of hosts or for its host: from now on for this hand.
    if (this.takeOut(transit)) this.wait(transit);
  }

  private release({ at, isOwn }: MessageAct, transit: Transit): void {
    // It may have been let go and held anew meanwhile.
    if (isOwn && this.stopped.get(transit.id) !== at) return;
    this.stopped = new Map([...this.stopped].filter(([id]) => id !== transit.id));
    if (!this.takeOut(transit)) return;
    transit.fate = 'flying';
    transit.dueAt = this.port.core.now;
    if (!this.isRepeat(transit) && !this.standIn.takes(transit)) this.port.arrive(transit);
  }

  /** Of several that are the same the first is let in; the others come, and nobody hears of them. */
  private isRepeat(transit: Transit): boolean {
    const first = this.same.get(transit.id);
    if (first === undefined) return false;
    if (!this.letIn.has(first)) {
      this.letIn.add(first);
      return false;
    }
    this.port.mail.deliver(transit);
    return true;
  }

  private wait(transit: Transit): void {
    const { core } = this.port;
    transit.fate = 'waiting';
    this.held = [...this.held, transit];
    for (const observer of core.audience.waiting) observer.waiting(core.now, transit, 'held');
  }

  /** True if it was waiting at its receiver. */
  private takeOut(transit: Transit): boolean {
    if (transit.fate !== 'waiting') return false;
    this.held = this.held.filter((one) => one !== transit);
    this.port.gate.withdraw(transit);
    return true;
  }

  private find(act: MessageAct): Transit | undefined {
    const { core, mail, gate } = this.port;
    const flying = mail.inFlight.places.filter(
      (one): one is Transit => one?.fate === 'flying' && one.sentAt <= core.now,
    );
    const all = [...flying, ...gate.waiting, ...this.held];
    if (act.isOwn) return all.find(({ id }) => id === act.nth);
    return all.filter((one) => this.isMeant(act, one)).toSorted((a, b) => a.id - b.id)[act.nth];
  }

  private isMeant(act: MessageAct, transit: Transit): boolean {
    const { hosts } = act;
    if (transit.serves !== act.serves || transit.messageClass !== act.messageClass) return false;
    const { from, to } = transit;
    if (hosts === null || from < 0 || to < 0) return hosts === null && (from < 0 || to < 0);
    const { replicas } = this.port;
    if (isRelayed(transit, replicas) !== act.relayed) return false;
    return replicas[from]!.host === hosts[0] && replicas[to]!.host === hosts[1];
  }
}

const isSame = (a: MessageAct, b: MessageAct): boolean =>
  a.serves === b.serves &&
  a.messageClass === b.messageClass &&
  a.relayed === b.relayed &&
  String(a.hosts) === String(b.hosts);
