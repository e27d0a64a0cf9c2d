/**
 * Runs the replicas of all services. For each input (a message, a timer, a finished disk sync or an
 * operator's request), it calls the protocol's `step` and then applies the effects that the step
 * recorded. It also applies the faults that affect a host: crashes, pauses, clock skew and slow
 * disks.
 *
 * An incoming message first passes the `DeliveryFilter`, which may drop or hold it, and then waits
 * in the host's queue if the host takes time to process inputs. An outgoing message is held back
 * until the journal records written before it are on disk, so a crash can never lose a record that
 * the protocol had to persist before sending. A replica that is down or paused never takes a step.
 */

import type { ReplicaInput, Micros, ProtocolTypes, Request } from '../model.ts';
import { kernelAssertions } from './assertions.ts';
import { Clocks } from './clocks.ts';
import { EVENT_KINDS } from './core.ts';
import type { KernelCore } from './core.ts';
import { Disk } from './disk.ts';
import { hashText, mixHash, timerCauseId } from './random.ts';
import { EffectCollector } from './effects.ts';
import type { HostPort, ProtocolNote } from './effects.ts';
import type { DueTimer, DeliveryFilter } from './delivery-filter.ts';
import type { HostQueue } from './host-queue.ts';
import { isRequestOrReply } from './envelopes.ts';
import type { ReplyMessage } from './envelopes.ts';
import type { Transport } from './transport.ts';
import { highestEpoch, toOperatorInput } from './operator.ts';
import type { OperatorRequest } from './operator.ts';
import { Outbox } from './outbox.ts';
import { createReplicas } from './replica.ts';
import type { Replica } from './replica.ts';
import { serviceTimeOf, workKindOf } from './service-time.ts';
import type { KernelSpec, ResolvedIntervention } from './spec.ts';
import { Timers, sampleTimerDelay } from './timers.ts';
import type { FiredTimer } from './timers.ts';
import { TRACE_EVENT_CODES } from './trace.ts';
import { TransitMessage } from './transit.ts';
import type { CausalContext } from './transit.ts';
import { createHostQueue, serviceTimesBySlot } from './queue-setup.ts';
import { randomDrawForTimer } from './timer-draw.ts';

const BOOT = hashText('boot');
const SWITCH = hashText('switch');

type SwitchIntervention = Extract<ResolvedIntervention, { kind: 'switch' }>;

/**
 * Feeds inputs to the protocol of every replica, and applies host faults such as crashes and
 * pauses.
 */
export class ReplicaRunner implements HostPort {
  readonly all: readonly Replica[];
  readonly byHost: readonly (readonly Replica[])[];
  private readonly core: KernelCore;
  private readonly transport: Transport;
  readonly clocks: Clocks;
  private readonly outbox: Outbox;
  private readonly disks: readonly Disk[];
  /**
   * The input queue of each host. An entry is null if the host's replicas process inputs instantly.
   */
  readonly hostQueues: readonly (HostQueue | null)[];
  private readonly serviceTimes: readonly Micros[];
  readonly timers: Timers;
  /** The name of each service's current protocol. Replicas that are down or paused may not have switched yet. */
  private readonly protocolNames: string[];
  private readonly deliveryFilter: DeliveryFilter;
  private readonly effects: EffectCollector;
  private readonly queueTimer: (at: Micros, timer: number) => void;

  constructor(
    core: KernelCore,
    transport: Transport,
    deliveryFilter: DeliveryFilter,
    spec: KernelSpec,
    original?: ReplicaRunner,
  ) {
    this.core = core;
    this.transport = transport;
    this.deliveryFilter = deliveryFilter;
    this.clocks = new Clocks(core, spec.hosts);
    this.all = original?.all.map((replica) => replica.clone()) ?? createReplicas(spec);
    this.byHost = spec.hosts.map((_, host) => this.all.filter((replica) => replica.host === host));
    this.outbox = new Outbox(core, transport, this.all);
    this.disks =
      original?.disks.map((disk) => disk.clone()) ??
      spec.hosts.map(({ disk }, host) => new Disk(host, disk));
    this.serviceTimes = serviceTimesBySlot(spec);
    this.hostQueues =
      original?.hostQueues.map((hostQueue) => hostQueue?.clone() ?? null) ??
      this.byHost.map((replicas, host) =>
        createHostQueue(replicas, spec.hosts[host]!, this.serviceTimes),
      );
    this.timers = original?.timers.clone() ?? new Timers();
    this.protocolNames =
      original?.protocolNames.slice() ?? spec.services.map((service) => service.protocol.name);
    this.effects = new EffectCollector(
      this,
      () => core.subscribers.noted.length > 0,
      spec.calls?.(this.all),
    );
    this.queueTimer = (at, timer) => core.schedule(at, EVENT_KINDS.timer, timer);
  }

  boot(replica: Replica): void {
    const { core } = this;
    const isRestart = replica.boots > 0;
    replica.boot();
    core.traced(TRACE_EVENT_CODES.started, replica.slot);
    const restartObservers = isRestart ? core.subscribers.restarted : [];
    for (const observer of restartObservers) observer.restarted(core.now, replica.slot);
    this.begin(replica, timerCauseId(replica.slot, BOOT, replica.boots));
  }

  private begin(replica: Replica, cause: number): void {
    const now = this.clocks.wallClock(replica);
    const steady = this.clocks.monotonicClock(replica);
    this.step(replica, { kind: 'started', now, steady }, { cause, depth: 0, index: 0 });
  }

  receive(transit: TransitMessage): void {
    const replica = this.all[transit.to]!;
    const { from } = transit;
    if (!this.deliveryFilter.admits(transit, from < 0 ? -1 : this.all[from]!.host, replica)) return;
    if (!replica.up) return this.outbox.refuse(replica, transit, 'down');
    const hostQueue = this.hostQueues[replica.host];
    const micros = hostQueue ? serviceTimeOf(replica, transit, this.serviceTimes[transit.to]!) : 0;
    if (!hostQueue || micros === 0) return this.handleMessage(replica, transit);
    const endsAt = hostQueue.offer(this.core.now, transit, micros, workKindOf(replica, transit));
    if (endsAt === null) this.outbox.refuse(replica, transit, 'overload');
    else if (endsAt < Infinity) this.core.schedule(endsAt, EVENT_KINDS.served, replica.host);
  }

  onServiceDone(host: number): void {
    const { core } = this;
    const served = this.hostQueues[host]?.finishCurrent(core.now);
    if (!served) return;
    if (served.nextAt < Infinity) core.schedule(served.nextAt, EVENT_KINDS.served, host);
    this.handleMessage(this.all[served.done.to]!, served.done);
  }

  private handleMessage(replica: Replica, transit: TransitMessage): void {
    const { core, transport } = this;
    const { from, to, cause } = transit;
    if (transit.id < replica.since) {
      // Drop messages sent before a mode switch, which the new protocol cannot read.
      return transport.die(transit, { at: core.now, why: 'switch', fibre: -1, where: -1 });
    }
    const message = transit.payload as ProtocolTypes['Message'];
    transport.deliver(
      transit,
      isRequestOrReply(transit) ? null : replica.protocol.numbers?.(message),
    );
    const now = this.clocks.wallClock(replica);
    const steady = this.clocks.monotonicClock(replica);
    const index = mixHash(mixHash(transit.index, from), transit.classIndex);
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

  onTimerEvent(timerIndex: number): void {
    const { now } = this.core;
    const timer = this.timers.onQueuedEvent(now, timerIndex, this.all, this.queueTimer);
    if (!timer) return;
    const replica = this.all[timer.replica]!;
    if (replica.paused)
      this.deliveryFilter.defer({ timer: timerIndex, deadline: now }, replica.host);
    else this.timeout(replica, timer);
  }

  private timeout(replica: Replica, timer: FiredTimer): void {
    const { core } = this;
    core.traced(TRACE_EVENT_CODES.timeout, replica.slot);
    const hash = hashText(timer.name);
    core.trace.integer(hash);
    const cause = timerCauseId(replica.slot, hash, timer.firingCount);
    const now = this.clocks.wallClock(replica);
    const steady = this.clocks.monotonicClock(replica);
    const input = { kind: 'timeout', now, steady, timer: timer.name } as const;
    this.step(replica, input, { cause, depth: 0, index: 0 });
  }

  onSyncDone(host: number): void {
    const { core } = this;
    const replicas = this.byHost[host]!;
    if (!this.disks[host]!.finishSync(core.now, replicas)) return;
    core.traced(TRACE_EVENT_CODES.synced, host);
    for (const replica of replicas) this.flushSynced(replica);
    this.beginSync(host);
    // On a disk with zero latency, `beginSync` completes its sync immediately. More messages may
    // then be ready to send, so flush again.
    for (const replica of replicas) this.flushSynced(replica);
  }

  crash(host: number, losesMessages = false): void {
    const { core } = this;
    core.traced(TRACE_EVENT_CODES.crash, host);
    this.disks[host]!.crash();
    for (const replica of this.byHost[host]!) {
      if (!replica.up) continue;
      this.timers.cancelAll(replica);
      const lost = replica.crash();
      this.transport.forget(replica.slot, losesMessages);
      for (const observer of core.subscribers.crashed)
        observer.crashed(core.now, replica.slot, lost);
    }
    // If the host was paused when it crashed, it has a backlog of messages. Receive them now, so
    // that they fail like any message sent to a crashed host.
    for (const item of this.deliveryFilter.drain(host))
      if (item instanceof TransitMessage) this.receiveDeferred(item);
    for (const transit of this.hostQueues[host]?.clear() ?? []) {
      this.outbox.refuse(this.all[transit.to]!, transit, 'down');
    }
  }

  restart(host: number): void {
    this.core.traced(TRACE_EVENT_CODES.restart, host);
    for (const replica of this.byHost[host]!) if (!replica.up) this.boot(replica);
  }

  pause(host: number): void {
    const { core } = this;
    core.traced(TRACE_EVENT_CODES.pause, host);
    for (const replica of this.byHost[host]!) {
      if (!replica.up || replica.paused) continue;
      replica.paused = true;
      for (const observer of core.subscribers.paused) observer.paused(core.now, replica.slot);
    }
    // Move the host's queued messages to the delivery filter, which holds them until the host resumes. They are then
    // processed before newer messages. For simplicity, any partly processed message starts again.
    for (const transit of this.hostQueues[host]?.clear() ?? []) {
      this.deliveryFilter.admits(transit, -1, this.all[transit.to]!);
    }
  }

  /**
   * Resumes a paused host. It first sends the messages whose disk sync has finished, then processes its queued inputs.
   */
  resume(host: number): void {
    const { core } = this;
    core.traced(TRACE_EVENT_CODES.resume, host);
    for (const replica of this.byHost[host]!) {
      if (!replica.paused) continue;
      replica.paused = false;
      for (const observer of core.subscribers.resumed) observer.resumed(core.now, replica.slot);
      this.applyPendingSwitches(replica);
      this.flushSynced(replica);
    }
    for (const item of this.deliveryFilter.drain(host)) {
      if (item instanceof TransitMessage) this.receiveDeferred(item);
      else this.fireDeferredTimer(item);
    }
  }

  /**
   * Delivers a request to change the membership or the leader to the replicas that it concerns.
   * Replicas that are down or paused miss the request.
   */
  deliverOperatorRequest(request: OperatorRequest): void {
    const { now: order } = this.core;
    const epoch = highestEpoch(this.all, request.service);
    for (const replica of this.all) {
      if (replica.service !== request.service || !replica.up || replica.paused) continue;
      const times = {
        now: this.clocks.wallClock(replica),
        steady: this.clocks.monotonicClock(replica),
        order,
      };
      const input = toOperatorInput(request, replica.id, times, epoch);
      if (!input) continue;
      const cause = timerCauseId(replica.slot, hashText(input.kind), order);
      this.step(replica, input, { cause, depth: 0, index: 0 });
    }
  }

  /**
   * Switches a service's mode, and returns true if that changes its protocol. Crashed or paused replicas switch when
   * they recover.
   */
  switchMode({ service, protocol, succeed }: SwitchIntervention): boolean {
    const protocolChanged = this.protocolNames[service] !== protocol.name;
    this.protocolNames[service] = protocol.name;
    // After the switch, each replica must recognise the messages of the old protocol. Message ids
    // increase in send order, so store the next id (`sent`) in `replica.since`: any lower id is
    // from before the switch. Send times would not do, because messages from before and after the
    // switch can have the same time.
    const { sent } = this.transport;
    for (const replica of this.all) {
      if (replica.service !== service) continue;
      if (protocolChanged) {
        replica.since = sent;
        replica.outdated = true;
      }
      replica.missed = [...replica.missed, succeed];
      this.applyPendingSwitches(replica);
    }
    return protocolChanged;
  }

  private applyPendingSwitches(replica: Replica): void {
    if (replica.paused || !replica.catchUp()) return;
    this.timers.cancelAll(replica);
    this.begin(replica, timerCauseId(replica.slot, SWITCH, this.core.now));
  }

  skew(host: number, offset: Micros): void {
    this.core.traced(TRACE_EVENT_CODES.skew, host);
    this.core.trace.whole(offset);
    for (const replica of this.byHost[host]!) replica.clockOffset = offset;
  }

  slowDisk(host: number, extra: Micros): void {
    this.disks[host]!.extraSyncLatency = extra;
  }

  extraDiskLatency(host: number): Micros {
    return this.disks[host]!.extraSyncLatency;
  }

  releaseHeld(): void {
    const free = this.deliveryFilter.release(({ from, to }) => [
      this.all[from]!.host,
      this.all[to]!.host,
    ]);
    for (const transit of free) this.receiveDeferred(transit);
  }

  private receiveDeferred(transit: TransitMessage): void {
    transit.status = 'flying';
    transit.dueAt = this.core.now;
    this.receive(transit);
  }

  /**
   * Fires a timer that expired while its host was paused, or that the user triggers by hand. Does
   * nothing if the timer's deadline is no longer `deadline`.
   */
  fireDeferredTimer({ timer: timerIndex, deadline }: DueTimer): void {
    const timer = this.timers.fire(timerIndex, deadline, this.all);
    if (timer) this.timeout(this.all[timer.replica]!, timer);
  }

  setTimer(
    replica: Replica,
    name: string,
    min: Micros,
    max: Micros,
    reason: CausalContext,
    mean = 0,
  ): void {
    const { core, timers } = this;
    const timer = timers.indexOf(replica, name);
    let wait = min;
    if (max > min) {
      const draw = randomDrawForTimer(core.draws, replica.slot, timers.nameHash(timer), reason);
      wait = sampleTimerDelay(min, max, mean, draw);
    }
    const deadline = core.now + this.clocks.toSimulatedDuration(replica, wait);
    timers.set(timer, core.now, deadline, this.queueTimer);
  }

  cancelTimer(replica: Replica, name: string): void {
    this.timers.cancel(replica, name);
  }

  syncsAtOnce({ host }: Replica): boolean {
    return this.disks[host]!.takesNoTime;
  }

  /** After a disk sync, sends the waiting messages and notifies the protocol, unless the replica is paused. */
  private flushSynced(replica: Replica): void {
    if (replica.paused) return;
    if (replica.held.length > 0) {
      for (const transit of replica.release()) this.outbox.send(replica, transit);
    }
    const synced = replica.takeAnnounced();
    if (!synced) return;
    const { record, reason } = synced;
    const now = this.clocks.wallClock(replica);
    const steady = this.clocks.monotonicClock(replica);
    this.step(replica, { kind: 'synced', now, steady, record }, reason);
  }

  private step(replica: Replica, input: ReplicaInput<ProtocolTypes>, reason: CausalContext): void {
    const { core, effects } = this;
    kernelAssertions.active?.stepping(replica);
    effects.begin(replica, reason, input.kind === 'synced');
    replica.step(input, effects);
    core.stepped(replica.slot, input);
    if (replica.unsynced) this.requestSync(replica);
    for (let i = 0; i < effects.bufferedCount; i++) this.applyEffect(replica, effects.buffer[i]!);
  }

  private applyEffect(replica: Replica, effect: TransitMessage | ProtocolNote): void {
    const { core } = this;
    if (!(effect instanceof TransitMessage)) {
      core.noted(replica.slot, effect);
    } else if (effect.after > replica.onDisk) {
      replica.held.push(effect);
    } else {
      this.outbox.send(replica, effect);
    }
  }

  private requestSync(replica: Replica): void {
    if (replica.wantsSync) return this.beginSync(replica.host);
    const at = replica.planLazySync(this.core.now);
    if (at !== null) this.core.schedule(at, EVENT_KINDS.lazySync, replica.slot);
  }

  lazySyncEvent(slot: number): void {
    const replica = this.all[slot]!;
    if (replica.lazySync(this.core.now)) this.beginSync(replica.host);
  }

  private beginSync(host: number): void {
    const { core } = this;
    const endsAt = this.disks[host]!.beginSync(core.now, this.byHost[host]!, core.draws);
    if (endsAt < Infinity) core.schedule(endsAt, EVENT_KINDS.sync, host);
  }
}
