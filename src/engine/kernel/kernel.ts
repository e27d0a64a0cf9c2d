/**
 * The discrete-event kernel, which runs replicas, clients and the network in simulated time.
 *
 * `runUntil` repeatedly takes the earliest pending item, moves the clock to its time and processes
 * it. There are two kinds of item. An intervention is a fault, repair or request that the user or a
 * script added. An event is something that the kernel itself queued, such as a message arriving, a
 * timer firing or a disk sync finishing.
 *
 * `Transport` moves the messages, `ReplicaRunner` runs the protocols, and `ClientPort` is the
 * interface to the clients.
 *
 * A run must be exactly reproducible, which depends on these rules:
 * - Within one microsecond, interventions run first, in list order. Events follow, in the order in
 *   which they were queued.
 * - Everything that affects the run is added to the trace hash. Tests compare this hash to detect
 *   any change in behaviour.
 * - `clone` copies all mutable state, so a clone continues exactly as the original would.
 */
import { asSmallInteger } from '../model.ts';
import type { ClientId, Micros, Request } from '../model.ts';
import { kernelAssertions } from './assertions.ts';
import { KernelCore, EVENT_KINDS, eventKindOf, eventSubjectIndexOf } from './core.ts';
import { attemptCauseId, KeyedRandom } from './random.ts';
import { DeliveryFilter } from './delivery-filter.ts';
import { NO_REJECTIONS } from './host-queue.ts';
import { isAppliedAfter } from './intervention-order.ts';
import type { MessageInterceptor, InterceptionPort } from './interception.ts';
import { Transport } from './transport.ts';
import type { HostPair, PairFault } from './pairs.ts';
import { clientEndpoint } from './ports.ts';
import type { ClientActions, ClientPort, Flight, RunObserver, ReplicaView, Slot } from './ports.ts';
import { ReplicaRunner } from './replicas.ts';
import { createRequestTransit } from './envelopes.ts';
import type { ReplyMessage } from './envelopes.ts';
import type { FibreCondition, KernelSpec, ResolvedIntervention } from './spec.ts';
import { setPairFault, traceSetIntervention } from './fault-settings.ts';
import type { SetIntervention } from './fault-settings.ts';
import { switchMode } from './switch-mode.ts';
import type { RunningTimer } from './timers.ts';
import { TraceHasher, TRACE_EVENT_CODES } from './trace.ts';
import type { TransitMessage } from './transit.ts';

/**
 * By default, a fibre (a connection between two sites) is cut at its midpoint. The unit is
 * thousandths of the fibre's length.
 */
const DEFAULT_CUT_POSITION = 500;

/** A timer that a client has set. `token` is passed back to the client when the timer fires. */
interface Alarm {
  readonly client: ClientId;
  readonly token: number;
}

export class Kernel implements ClientActions {
  readonly clients: ClientPort;
  private readonly spec: KernelSpec;
  private readonly core: KernelCore;
  private readonly transport: Transport;
  private readonly deliveryFilter: DeliveryFilter;
  private readonly replicaSet: ReplicaRunner;
  private readonly interception: MessageInterceptor | null;
  private readonly alarms: (Alarm | undefined)[];
  private readonly freeAlarms: number[];
  /** Pending interventions, sorted by time. Those at the same time keep the order in which they were listed. */
  private pendingInterventions: readonly ResolvedIntervention[];
  private hasStarted: boolean;

  /**
   * Creates a kernel at time 0 that has not started yet. Attach observers before calling `start`.
   * `original` is the kernel to copy, and only `clone` passes it.
   */
  constructor(spec: KernelSpec, original?: Kernel, observers?: readonly RunObserver[]) {
    this.spec = spec;
    this.clients = original?.clients.clone() ?? spec.clients;
    this.core =
      original?.core.clone(observers) ??
      new KernelCore(
        new KeyedRandom(spec.seed, spec.onRandomDraw),
        spec.observers,
        spec.trace ?? new TraceHasher(),
      );
    const sites = spec.services.flatMap(({ replicas }) =>
      replicas.map(({ host }) => spec.hosts[host]!.site),
    );
    this.transport =
      original?.transport.clone(this.core) ??
      new Transport(this.core, spec.accessLinks, sites, spec.network, spec.streams ?? null);
    this.deliveryFilter =
      original?.deliveryFilter.clone(this.core, this.transport) ??
      new DeliveryFilter(this.core, this.transport, spec.hosts.length);
    this.replicaSet = new ReplicaRunner(
      this.core,
      this.transport,
      this.deliveryFilter,
      spec,
      original?.replicaSet,
    );
    const port = this.interceptionPort();
    this.interception =
      original?.interception?.clone(port) ?? spec.interception?.(port, spec) ?? null;
    this.alarms = original?.alarms.slice() ?? [];
    this.freeAlarms = original?.freeAlarms.slice() ?? [];
    this.pendingInterventions =
      original?.pendingInterventions ?? spec.interventions.toSorted((a, b) => a.at - b.at);
    this.hasStarted = original?.hasStarted ?? false;
  }

  get observers(): readonly RunObserver[] {
    return this.core.observers;
  }

  watch(observer: RunObserver): void {
    this.core.watch(observer);
  }

  /**
   * The current simulated time: the time of the last event, or the time that `runUntil` last
   * advanced to.
   */
  get now(): Micros {
    return this.core.now;
  }

  get events(): number {
    return this.core.processed;
  }

  /** The replicas of all services, indexed by `Slot`. Clones of the kernel do not share these objects. */
  get replicas(): readonly ReplicaView[] {
    return this.replicaSet.all;
  }

  timer(slot: Slot, name: string): RunningTimer | undefined {
    return this.replicaSet.timers.running(this.replicaSet.all[slot]!, name);
  }

  /** Returns the time on a replica's steady (monotonic) clock. */
  steady(slot: Slot): Micros {
    return this.replicaSet.clocks.monotonicClock(this.replicaSet.all[slot]!);
  }

  /**
   * For each fibre (connection between two sites), the position at which it is cut, or -1 if it is
   * intact. A position is measured from the fibre's end `a`, in thousandths of its length.
   */
  get cuts(): readonly number[] {
    return this.transport.network.cuts;
  }

  /** For each host, the number of inputs that are queued or being processed. */
  get queues(): readonly number[] {
    return this.replicaSet.hostQueues.map((queue) => queue?.length ?? 0);
  }

  /**
   * For each host, the work that arrived at its input queue (`offered`) and the requests that the
   * queue rejected (`rejections`).
   */
  get intake() {
    const { hostQueues } = this.replicaSet;
    return {
      offered: hostQueues.map((queue) => queue?.offered ?? null),
      rejections: hostQueues.map((queue) => queue?.rejections ?? NO_REJECTIONS),
    };
  }

  /** Message counts so far, including messages between clients and replicas. */
  get messages(): { readonly sent: number; readonly delivered: number; readonly lost: number } {
    const { sent, delivered, lost } = this.transport;
    return { sent, delivered, lost };
  }

  pairs(fault: PairFault): readonly HostPair[] {
    return this.deliveryFilter.pairs.list(fault);
  }

  /**
   * Returns the current condition of a fibre (a connection between two sites): its loss rate, its
   * extra delay, and whether it is in a storm (a period of added delay and loss). These are
   * reported even while the fibre is cut.
   */
  fibre(index: number): FibreCondition {
    return this.transport.network.condition(this.core.now, index);
  }

  /**
   * Returns the current condition of a host. `diskExtra` is the delay (µs) added to its disk syncs.
   * `waiting` is the number of messages that are queued because the host is paused.
   */
  host(index: number): { readonly diskExtra: Micros; readonly waiting: number } {
    return {
      diskExtra: this.replicaSet.extraDiskLatency(index),
      waiting: this.deliveryFilter.waitingAt(index),
    };
  }

  /**
   * Returns the messages in flight, plus those lost within the last `recentDeaths` microseconds (at
   * most 2 s).
   */
  flights(recentDeaths: Micros): readonly Flight[] {
    const { interception, deliveryFilter } = this;
    const waiting = interception
      ? [...deliveryFilter.waiting, ...interception.waiting]
      : deliveryFilter.waiting;
    return this.transport.inFlight.list(this.core.now, recentDeaths, waiting);
  }

  /** The messages that are in flight, wait for their sender's disk, or wait in their receiver's queue. */
  get unprocessedMessages(): readonly Flight[] {
    const { all, hostQueues } = this.replicaSet;
    return [
      ...this.flights(0).filter(({ death }) => !death),
      ...all.flatMap(({ held }) => held),
      ...hostQueues.flatMap((queue) => queue?.messages ?? []),
    ];
  }

  traceHash(): string {
    return this.core.trace.hash();
  }

  prefixHash(): number {
    return this.core.trace.prefixHash();
  }

  /**
   * Returns an independent copy of the kernel. If `observers` is given, the copy uses them instead
   * of clones of this kernel's observers.
   */
  clone(observers?: readonly RunObserver[]): Kernel {
    return new Kernel(this.spec, this, observers);
  }

  /** Boots the replicas in index order and starts the clients at time 0. Call once, before `runUntil`. */
  start(): void {
    if (this.hasStarted) throw new Error('the kernel has started already');
    this.hasStarted = true;
    const leave = kernelAssertions.active?.enter(this.spec, this.core);
    try {
      for (const replica of this.replicaSet.all) this.replicaSet.boot(replica);
      this.clients.start(0, this);
    } finally {
      leave?.();
    }
  }

  /**
   * Returns the time of the next event or intervention, or Infinity if there is none. Nothing may
   * actually happen at that time: postponing a timer leaves an event for the old deadline in the
   * queue.
   */
  nextAt(): Micros {
    return Math.min(this.core.queue.nextTime(), this.pendingInterventions[0]?.at ?? Infinity);
  }

  runUntil(t: Micros): void {
    if (!this.hasStarted) throw new Error('the kernel has not started');
    const leave = kernelAssertions.active?.enter(this.spec, this.core);
    try {
      this.advance(t);
    } finally {
      leave?.();
    }
  }

  private advance(t: Micros): void {
    const { core } = this;
    for (;;) {
      const eventAt = core.queue.nextTime();
      const intervention = this.pendingInterventions[0];
      if (intervention && intervention.at <= eventAt) {
        if (intervention.at > t) break;
        this.pendingInterventions = this.pendingInterventions.slice(1);
        kernelAssertions.active?.advancing(core.now, intervention.at);
        core.now = asSmallInteger(intervention.at);
        this.apply(intervention);
      } else {
        if (eventAt > t || eventAt === Infinity) break;
        kernelAssertions.active?.advancing(core.now, eventAt);
        core.now = asSmallInteger(eventAt);
        this.processEvent(core.queue.pop());
      }
    }
    if (t > core.now && t < Infinity) core.now = asSmallInteger(t);
  }

  /**
   * Schedules an intervention. Interventions are applied in the order that `isAppliedAfter`
   * defines, and ties are applied in the order in which they were added. Throws a RangeError unless
   * the intervention's time is in the future.
   */
  intervene(intervention: ResolvedIntervention): void {
    if (!(intervention.at > this.core.now)) throw new RangeError('an intervention in the past');
    const later = this.pendingInterventions.findIndex((pending) =>
      isAppliedAfter(pending, intervention),
    );
    this.pendingInterventions = this.pendingInterventions.toSpliced(
      later < 0 ? this.pendingInterventions.length : later,
      0,
      intervention,
    );
  }

  request(client: ClientId, slot: Slot, request: Request, attempt: number): void {
    const to = this.replicaSet.all[slot];
    if (!to) throw new RangeError(`no replica ${slot}`);
    const reason = { cause: attemptCauseId(request.id, attempt), depth: 0, index: 0 };
    this.transport.post(createRequestTransit(to, clientEndpoint(client), request, reason, 0));
  }

  setAlarm(client: ClientId, at: Micros, token: number): void {
    const place = this.freeAlarms.pop() ?? this.alarms.length;
    this.alarms[place] = { client, token };
    this.core.schedule(Math.max(at, this.core.now), EVENT_KINDS.alarm, place);
  }

  draw(purpose: string, client: ClientId, ordinal: number): number {
    return this.core.draws.client(purpose, client, ordinal);
  }

  /**
   * The `MessageInterceptor`, which tracks the single messages that the user has dropped, held or
   * duplicated. Null if this build of the engine has none.
   */
  get touched(): MessageInterceptor | null {
    return this.interception;
  }

  private interceptionPort(): InterceptionPort {
    const { core, transport, deliveryFilter, clients, replicaSet } = this;
    return {
      core,
      mail: transport,
      gate: deliveryFilter,
      clients,
      replicas: replicaSet.all,
      replicaSet,
      out: this,
      arrive: (transit) => this.arrive(transit),
      plan: (intervention) => this.intervene(intervention),
    };
  }

  private processEvent(value: number): void {
    const subject = eventSubjectIndexOf(value);
    switch (eventKindOf(value)) {
      case EVENT_KINDS.transit:
        return this.onArrivalEvent(subject);
      case EVENT_KINDS.timer:
        return this.interception?.isManual ? undefined : this.replicaSet.onTimerEvent(subject);
      case EVENT_KINDS.sync:
        return this.replicaSet.onSyncDone(subject);
      case EVENT_KINDS.alarm:
        return this.interception?.isManual ? undefined : this.fireAlarm(subject);
      case EVENT_KINDS.lazySync:
        return this.replicaSet.lazySyncEvent(subject);
      case EVENT_KINDS.served:
        return this.replicaSet.onServiceDone(subject);
      default:
        return this.transport.updateTables();
    }
  }

  private onArrivalEvent(place: number): void {
    const transit = this.transport.ring(place);
    if (transit && !this.interception?.intercepts(transit)) this.arrive(transit);
  }

  private arrive(transit: TransitMessage): void {
    if (transit.to >= 0) return this.replicaSet.receive(transit);
    this.transport.deliver(transit);
    const { id, reply } = transit.payload as ReplyMessage;
    this.clients.reply(this.core.now, -1 - transit.to, id, reply, this);
  }

  private fireAlarm(place: number): void {
    const { core } = this;
    const { client, token } = this.alarms[place]!;
    this.alarms[place] = undefined;
    this.freeAlarms.push(place);
    core.traced(TRACE_EVENT_CODES.alarm, client);
    core.trace.whole(token);
    this.clients.alarm(core.now, client, token, this);
  }

  private rerouteClients(cause: 'network' | 'hosts'): void {
    this.clients.reroute?.({ cause, cuts: this.cuts, isUp: (slot) => this.replicas[slot]!.up });
  }

  private apply(intervention: ResolvedIntervention): void {
    const { core, transport, replicaSet } = this;
    for (const observer of core.subscribers.intervening) observer.intervening(intervention);
    switch (intervention.kind) {
      case 'cut':
        intervention.fibres.forEach((fibre, i) =>
          transport.cut(fibre, intervention.where?.[i] ?? DEFAULT_CUT_POSITION),
        );
        return this.rerouteClients('network');
      case 'heal':
        intervention.fibres.forEach((fibre) => transport.heal(fibre));
        return this.rerouteClients('network');
      case 'crash':
        replicaSet.crash(intervention.host, intervention.losesMessages);
        return this.rerouteClients('hosts');
      case 'restart':
        replicaSet.restart(intervention.host);
        return this.rerouteClients('hosts');
      case 'block':
      case 'unblock':
      case 'hold':
      case 'release':
        for (const pair of intervention.pairs)
          setPairFault(core, this.deliveryFilter.pairs, intervention.kind, pair);
        return intervention.kind === 'release' ? replicaSet.releaseHeld() : undefined;
      case 'pause':
        return replicaSet.pause(intervention.host);
      case 'resume':
        return replicaSet.resume(intervention.host);
      case 'skew':
        return replicaSet.skew(intervention.host, intervention.offset);
      case 'set':
        return this.applySetting(intervention);
      case 'storm':
        return intervention.fibres.forEach((fibre) =>
          transport.storm(fibre, intervention.duration),
        );
      case 'move':
        core.traced(TRACE_EVENT_CODES.move, intervention.client);
        core.trace.integer(intervention.slot);
        transport.moveClient(intervention.client, intervention.place);
        this.clients.move(intervention.client, intervention);
        return this.rerouteClients('network');
      case 'members':
        core.traced(TRACE_EVENT_CODES.members, intervention.service);
        intervention.members.forEach((id) => core.trace.integer(id));
        return replicaSet.deliverOperatorRequest(intervention);
      case 'takeover':
      case 'transfer':
        core.traced(TRACE_EVENT_CODES[intervention.kind], intervention.service);
        core.trace.integer(intervention.to);
        return replicaSet.deliverOperatorRequest(intervention);
      case 'switch':
        return switchMode(core, replicaSet, this.clients, intervention);
      case 'message':
      case 'answer':
      case 'timeout':
      case 'give-up':
      case 'resend':
        return this.interception?.apply(intervention);
      case 'invoke':
        core.traced(TRACE_EVENT_CODES.invoke, intervention.client);
        core.trace.deeply(intervention.request);
        return this.clients.act(core.now, intervention.client, intervention.request, this);
    }
  }

  private applySetting(intervention: SetIntervention): void {
    const { what, index, value } = intervention;
    traceSetIntervention(this.core, intervention);
    if (what === 'disk') this.replicaSet.slowDisk(index, value);
    else if (what === 'rate') this.clients.setAdmissionRate(this.core.now, value, this);
    else this.transport.set(index, what, value);
  }
}
