/** The replicas at work: inputs in, effects out, with their timers and the disks they share. */
import type { Input, Micros, ProtocolTypes, ReplicaId, Request } from '../model.ts';
import { Clocks } from './clocks.ts';
import { EVENT } from './core.ts';
import type { Core } from './core.ts';
import { Disk } from './disk.ts';
import { between, hashText, mix, purpose, timerCause } from './draws.ts';
import { Effects } from './effects.ts';
import type { HostPort, Note } from './effects.ts';
import type { DueTimer, Gate } from './gate.ts';
import { Intake } from './intake.ts';
import { isClientLeg } from './letters.ts';
import type { ReplyMessage } from './letters.ts';
import type { Mail } from './mail.ts';
import { Outbox } from './outbox.ts';
import { replicasOf } from './replica.ts';
import type { Replica } from './replica.ts';
import type { HostSpec, KernelSpec, ResolvedIntervention } from './spec.ts';
import { Timers } from './timers.ts';
import type { FiredTimer } from './timers.ts';
import { TRACED } from './trace.ts';
import { Transit } from './transit.ts';
import type { Reason } from './transit.ts';

const TIMEOUT = purpose('timeout');
const BOOT = hashText('boot');
const CONFIGURE = hashText('configure');
const SWITCH = hashText('switch');
/** Inputs that may wait at a host that does not say. */
const QUEUE = 32;

type SwitchAct = Extract<ResolvedIntervention, { kind: 'switch' }>;

export class Replicas implements HostPort {
  /** By slot. */
  readonly all: readonly Replica[];
  readonly byHost: readonly (readonly Replica[])[];
  private readonly core: Core;
  private readonly mail: Mail;
  readonly clocks: Clocks;
  private readonly outbox: Outbox;
  private readonly disks: readonly Disk[];
  /** By host; null where no replica takes time. */
  private readonly intakes: readonly (Intake | null)[];
  /** By slot: the service time of an ordinary input. */
  private readonly units: readonly Micros[];
  private readonly timers: Timers;
  /** By service: the protocol that answers now, on every replica that could hear of it. */
  private readonly protocols: string[];
  private readonly gate: Gate;
  private readonly effects: Effects;
  private readonly queueTimer: (at: Micros, timer: number) => void;

  constructor(core: Core, mail: Mail, gate: Gate, spec: KernelSpec, original?: Replicas) {
    this.core = core;
    this.mail = mail;
    this.gate = gate;
    this.clocks = new Clocks(core, spec.hosts);
    this.all = original?.all.map((replica) => replica.clone()) ?? replicasOf(spec);
    this.byHost = spec.hosts.map((_, host) => this.all.filter((replica) => replica.host === host));
    this.outbox = new Outbox(core, mail, this.all);
    this.disks =
      original?.disks.map((disk) => disk.clone()) ??
      spec.hosts.map(({ disk }, host) => new Disk(host, disk));
    this.units = spec.services.flatMap(({ replicas }) =>
      replicas.map(({ serviceMicros }) => serviceMicros ?? 0),
    );
    this.intakes =
      original?.intakes.map((intake) => intake?.clone() ?? null) ??
      this.byHost.map((replicas, host) => this.intakeOf(replicas, spec.hosts[host]!));
    this.timers = original?.timers.clone() ?? new Timers();
    this.protocols = original?.protocols.slice() ?? spec.services.map((each) => each.protocol.name);
    this.effects = new Effects(this, core.audience.noted.length > 0, spec.calls?.(this.all));
    this.queueTimer = (at, timer) => core.schedule(at, EVENT.timer, timer);
  }

  boot(replica: Replica): void {
    const { core } = this;
    const again = replica.boots > 0;
    replica.boot();
    core.traced(TRACED.started, replica.slot);
    const told = again ? core.audience.restarted : [];
    for (const observer of told) observer.restarted(core.now, replica.slot);
    this.begin(replica, timerCause(replica.slot, BOOT, replica.boots));
  }

  private begin(replica: Replica, cause: number): void {
    const input = {
      kind: 'started',
      now: this.clocks.shown(replica),
      steady: this.clocks.steady(replica),
    } as const;
    this.step(replica, input, { cause, depth: 0, index: 0 });
  }

  /** Inputs at each host, the one being worked on included; 0 where nothing takes time. */
  get queues(): readonly number[] {
    return this.intakes.map((intake) => intake?.length ?? 0);
  }

  /** A message reached its end, a replica: it is taken at once, waits its turn, or is refused. */
  receive(transit: Transit): void {
    const replica = this.all[transit.to]!;
    const { from } = transit;
    if (!this.gate.admits(transit, from < 0 ? -1 : this.all[from]!.host, replica)) return;
    if (!replica.up) return this.outbox.refuse(replica, transit, 'down');
    const intake = this.intakes[replica.host];
    const micros = intake ? this.serviceMicros(replica, transit) : 0;
    if (!intake || micros === 0) return this.take(replica, transit);
    const endsAt = intake.offer(this.core.now, transit, micros);
    if (endsAt === null) this.outbox.refuse(replica, transit, 'overload');
    else if (endsAt < Infinity) this.core.schedule(endsAt, EVENT.served, replica.host);
  }

  /** The work on the first input of a host's queue has ended. */
  servedEvent(host: number): void {
    const { core } = this;
    const served = this.intakes[host]?.end(core.now);
    if (!served) return;
    if (served.nextAt < Infinity) core.schedule(served.nextAt, EVENT.served, host);
    this.take(this.all[served.done.to]!, served.done);
  }

  /** A replica steps a message. */
  private take(replica: Replica, transit: Transit): void {
    const { core, mail } = this;
    const { from, to, cause } = transit;
    if (transit.id < replica.since) {
      // Meant for the protocol that answered before a switch of mode: what is there now cannot read it.
      return mail.die(transit, { at: core.now, why: 'switch', fibre: -1, where: -1 });
    }
    const message = transit.payload as ProtocolTypes['Message'];
    mail.deliver(transit, isClientLeg(transit) ? null : replica.protocol.numbers?.(message));
    const now = this.clocks.shown(replica);
    const steady = this.clocks.steady(replica);
    const index = mix(mix(transit.index, from), transit.classIndex);
    const reason = { cause, depth: transit.depth + 1, index };
    if (transit.kind === 'request') {
      const request = transit.payload as Request;
      core.invoked(to, request);
      replica.open.set(request.id, from);
      this.step(replica, { kind: 'invoke', now, steady, request }, reason);
    } else if (transit.kind === 'reply') {
      const { id, reply } = transit.payload as ReplyMessage;
      this.step(replica, { kind: 'returned', now, steady, id, reply }, reason);
    } else {
      const { id: sender } = this.all[from]!;
      this.step(replica, { kind: 'deliver', now, steady, from: sender, message }, reason);
    }
  }

  private serviceMicros({ protocol, slot }: Replica, transit: Transit): Micros {
    const unit = this.units[slot]!;
    if (unit === 0 || isClientLeg(transit) || !protocol.serviceMicros) return unit;
    return protocol.serviceMicros(transit.payload as ProtocolTypes['Message'], unit);
  }

  private intakeOf(replicas: readonly Replica[], { queue }: HostSpec): Intake | null {
    const takesTime = replicas.some(({ slot }) => this.units[slot]! > 0);
    return takesTime ? new Intake(queue ?? QUEUE) : null;
  }

  timerEvent(named: number): void {
    const { now } = this.core;
    const timer = this.timers.ring(now, named, this.all, this.queueTimer);
    if (!timer) return;
    const replica = this.all[timer.replica]!;
    if (replica.paused) this.gate.defer({ timer: named, deadline: now }, replica.host);
    else this.timeout(replica, timer);
  }

  private timeout(replica: Replica, timer: FiredTimer): void {
    const { core } = this;
    core.traced(TRACED.timeout, replica.slot);
    const hash = hashText(timer.name);
    core.trace.integer(hash);
    const cause = timerCause(replica.slot, hash, timer.firings);
    const now = this.clocks.shown(replica);
    const steady = this.clocks.steady(replica);
    const input = { kind: 'timeout', now, steady, timer: timer.name } as const;
    this.step(replica, input, { cause, depth: 0, index: 0 });
  }

  syncEvent(host: number): void {
    const { core } = this;
    const replicas = this.byHost[host]!;
    if (!this.disks[host]!.end(core.now, replicas)) return;
    core.traced(TRACED.synced, host);
    for (const replica of replicas) this.letGo(replica);
    this.beginSync(host);
    // A disk that is slow no longer has just synced the rest at once.
    for (const replica of replicas) this.letGo(replica);
  }

  crash(host: number): void {
    const { core } = this;
    core.traced(TRACED.crash, host);
    this.disks[host]!.crash();
    for (const replica of this.byHost[host]!) {
      if (!replica.up) continue;
      this.timers.cancelAll(replica);
      const lost = replica.crash();
      this.mail.forget(replica.slot);
      for (const observer of core.audience.crashed) observer.crashed(core.now, replica.slot, lost);
    }
    // What waited for a paused host finds it down.
    for (const item of this.gate.drain(host)) if (item instanceof Transit) this.receiveLate(item);
    for (const transit of this.intakes[host]?.clear() ?? []) {
      this.outbox.refuse(this.all[transit.to]!, transit, 'down');
    }
  }

  restart(host: number): void {
    this.core.traced(TRACED.restart, host);
    for (const replica of this.byHost[host]!) if (!replica.up) this.boot(replica);
  }

  /** From now on the host's replicas take nothing in and no timer fires; their state stays. */
  pause(host: number): void {
    const { core } = this;
    core.traced(TRACED.pause, host);
    for (const replica of this.byHost[host]!) {
      if (!replica.up || replica.paused) continue;
      replica.paused = true;
      for (const observer of core.audience.paused) observer.paused(core.now, replica.slot);
    }
    // Simplified: what it was working on is begun anew once it goes on, before all that comes now.
    for (const transit of this.intakes[host]?.clear() ?? []) {
      this.gate.admits(transit, -1, this.all[transit.to]!);
    }
  }

  /** The host goes on: what the disk has finished leaves, then all that waited comes in, in order. */
  resume(host: number): void {
    const { core } = this;
    core.traced(TRACED.resume, host);
    for (const replica of this.byHost[host]!) {
      if (!replica.paused) continue;
      replica.paused = false;
      for (const observer of core.audience.resumed) observer.resumed(core.now, replica.slot);
      this.catchUp(replica);
      this.letGo(replica);
    }
    for (const item of this.gate.drain(host)) {
      if (item instanceof Transit) this.receiveLate(item);
      else this.fireLate(item);
    }
  }

  /** An operator tells every replica of a service that can hear who shall decide from now on. */
  configure(service: number, members: readonly ReplicaId[]): void {
    const { now } = this.core;
    for (const replica of this.all) {
      if (replica.service !== service || !replica.up || replica.paused) continue;
      const [own, steady] = [this.clocks.shown(replica), this.clocks.steady(replica)];
      const input = { kind: 'configure', now: own, steady, members, order: now } as const;
      const cause = timerCause(replica.slot, CONFIGURE, now);
      this.step(replica, input, { cause, depth: 0, index: 0 });
    }
  }

  /**
   * Each replica of a service acts by itself: now, or once it is up and not paused. True if another
   * protocol answers from now on.
   */
  switchMode({ service, protocol, succeed }: SwitchAct): boolean {
    const anew = this.protocols[service] !== protocol.name;
    this.protocols[service] = protocol.name;
    // Not the time: messages may have left before at this very instant, and others leave below.
    const { sent } = this.mail;
    for (const replica of this.all) {
      if (replica.service !== service) continue;
      if (anew) {
        replica.since = sent;
        replica.outdated = true;
      }
      replica.missed = [...replica.missed, succeed];
      this.catchUp(replica);
    }
    return anew;
  }

  /** What a live replica has missed of the switches happens now. */
  private catchUp(replica: Replica): void {
    if (replica.paused || !replica.catchUp()) return;
    this.timers.cancelAll(replica);
    this.begin(replica, timerCause(replica.slot, SWITCH, this.core.now));
  }

  /** The host's clock shows the true time plus `offset` from now on. */
  skew(host: number, offset: Micros): void {
    this.core.traced(TRACED.skew, host);
    this.core.trace.whole(offset);
    for (const replica of this.byHost[host]!) replica.clockOffset = offset;
  }

  /** Syncs that begin from now on take `extra` micros more. */
  slowDisk(host: number, extra: Micros): void {
    this.disks[host]!.extra = extra;
  }

  /** Added to every sync of a host's disk, in micros. */
  diskExtra(host: number): Micros {
    return this.disks[host]!.extra;
  }

  /** Delivers the messages that are no longer held, in the order in which they arrived. */
  releaseHeld(): void {
    const free = this.gate.release(({ from, to }) => [this.all[from]!.host, this.all[to]!.host]);
    for (const transit of free) this.receiveLate(transit);
  }

  /** A message that had to wait arrives now, if nothing else stands in its way. */
  private receiveLate(transit: Transit): void {
    transit.fate = 'flying';
    transit.dueAt = this.core.now;
    this.receive(transit);
  }

  /** A timer that ran out meanwhile; what came in before it may have set it anew. */
  private fireLate({ timer: named, deadline }: DueTimer): void {
    const timer = this.timers.fire(named, deadline, this.all);
    if (timer) this.timeout(this.all[timer.replica]!, timer);
  }

  arm(replica: Replica, name: string, min: Micros, max: Micros, { cause, index }: Reason): void {
    const { core, timers } = this;
    const timer = timers.of(replica, name);
    let wait = min;
    if (max > min) {
      const hash = timers.hash(timer);
      const draw = core.draws.uniform(TIMEOUT, replica.slot, hash, 0, 0, cause, index);
      wait = between(min, max, draw);
    }
    timers.set(timer, core.now + this.clocks.trueSpan(replica, wait), this.queueTimer);
  }

  cancel(replica: Replica, name: string): void {
    this.timers.cancel(replica, name);
  }

  syncsAtOnce({ host }: Replica): boolean {
    return this.disks[host]!.takesNoTime;
  }

  /**
   * Effects whose records are on the disk by now leave, and the replica hears of what it wanted to hear
   * of, unless its process is paused.
   */
  private letGo(replica: Replica): void {
    if (replica.paused) return;
    if (replica.held.length > 0) {
      for (const transit of replica.release()) this.outbox.leave(replica, transit);
    }
    const synced = replica.takeAnnounced();
    if (!synced) return;
    const { record, reason } = synced;
    const now = this.clocks.shown(replica);
    const steady = this.clocks.steady(replica);
    this.step(replica, { kind: 'synced', now, steady, record }, reason);
  }

  private step(replica: Replica, input: Input<ProtocolTypes>, reason: Reason): void {
    const { core, effects } = this;
    effects.begin(replica, reason, input.kind === 'synced');
    replica.step(input, effects);
    core.stepped(replica.slot, input);
    if (replica.unsynced) this.wantSync(replica);
    for (let i = 0; i < effects.count; i++) this.carryOut(replica, effects.list[i]!);
  }

  private carryOut(replica: Replica, effect: Transit | Note): void {
    const { core } = this;
    if (!(effect instanceof Transit)) {
      core.noted(replica.slot, effect);
    } else if (effect.after > replica.onDisk) {
      replica.held.push(effect);
    } else {
      this.outbox.leave(replica, effect);
    }
  }

  private wantSync(replica: Replica): void {
    if (replica.wantsSync) return this.beginSync(replica.host);
    const at = replica.planLazySync(this.core.now);
    if (at !== null) this.core.schedule(at, EVENT.lazySync, replica.slot);
  }

  /** The interval of a periodic commit log is over. */
  lazySyncEvent(slot: number): void {
    const replica = this.all[slot]!;
    if (replica.lazySync(this.core.now)) this.beginSync(replica.host);
  }

  private beginSync(host: number): void {
    const { core } = this;
    const endsAt = this.disks[host]!.begin(core.now, this.byHost[host]!, core.draws);
    if (endsAt < Infinity) core.schedule(endsAt, EVENT.sync, host);
  }
}
