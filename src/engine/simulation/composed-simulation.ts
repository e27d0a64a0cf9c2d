/**
 * Implements the `Simulation` interface on top of a kernel and its observers, which compose.ts
 * creates. Most methods look up an observer or a replica and return its data.
 *
 * Some interventions name their target by role, such as "crash the current leader". `runUntil`
 * pauses the kernel wherever `IntentResolver` must choose the host or the time for such an
 * intervention. It also pauses to take metric samples. Neither kind of pause changes the order of
 * events.
 */
import type { DataKind, DisplayValue } from '../datatypes/record.ts';
import type { SessionStatus } from '../checker/verdict.ts';
import type { EventLog } from '../event-log/event-log.ts';
import type { EventLogLine } from '../event-log/happenings.ts';
import { CustomProtocolEventTimes } from '../event-log/declared-moments.ts';
import { ProtocolEventTimes } from '../event-log/moments.ts';
import type { LeaderlessGap } from '../measure/leadership.ts';
import type { WriteRecorder } from '../event-log/write-recorder.ts';
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import { Kernel } from '../kernel/kernel.ts';
import type { Flight, RunObserver, ReplicaView } from '../kernel/ports.ts';
import type { Measurer } from '../measure/measurer.ts';
import type { Measures } from '../measure/measures.ts';
import type { KeySubset } from '../measure/subset.ts';
import type {
  Content,
  ClientId,
  Key,
  Micros,
  OperationId,
  ReplicaStatusFacts,
  Value,
} from '../model.ts';
import { hostIdsOf, replicaIdsOnHosts } from '../protocol/record.ts';
import type { ReplicaInspection, ReadWriteAbility } from '../protocol/record.ts';
import { SimulatedClients } from '../workload/clients.ts';
import { blocksByHost } from './blocks-by-host.ts';
import { activeFaultsOf } from './faults.ts';
import type { ServiceCallQueries } from './flows.ts';
import type { ReplicaReadStatus } from './read-availability.ts';
import { cloneObservers } from '../kernel/observers.ts';
import { NoteRecorder } from './notes.ts';
import { getProtocolRecord } from './plain-parts.ts';
import type { EngineParts } from './plain-parts.ts';
import { modeAt } from '../scenario/presets.ts';
import { resolveInterventionOrThrow } from './resolve-intervention.ts';
import type { ModeSwitchResolver } from './resolve-intervention.ts';
import type {
  CloneOptions,
  Faults,
  NoteRecord,
  InterventionRefusal,
  Simulation,
} from './simulation.ts';
import { createModeSwitchResolver } from './switching.ts';
import type { Intervention, Mode, Run, Scenario } from '../scenario/types.ts';
import { idsAbsentFromLayout, withoutAbsentTargets } from '../scenario/layout/absent.ts';
import { EMPTY_RESOLUTION, applyResolutionToRun } from '../scenario/meaning.ts';
import type { InterventionResolution } from '../scenario/meaning.ts';
import { IntentResolver } from './meaning-resolver.ts';
import type { IntentResolverPort } from './meaning-resolver.ts';
import { PaymentTracker } from './payment-watch.ts';
import { activeProtocolOf, voterHostGroupsOf } from './active-protocol.ts';
import { interventionRefusalOf } from './intervention-refusal.ts';

export class ComposedSimulation implements Simulation {
  readonly scenario: Scenario;
  private readonly kernel: Kernel;
  private readonly parts: EngineParts;
  private currentRun: Run;
  /**
   * Chooses the host and time for interventions that name their target by role, such as "the
   * leader". It is undefined until the run has such an intervention.
   */
  private resolver: IntentResolver | undefined;
  private knownPlayed: Run | undefined;

  constructor(run: Run, scenario: Scenario, kernel: Kernel, parts: EngineParts) {
    this.parts = parts;
    this.currentRun = run;
    this.scenario = scenario;
    this.kernel = kernel;
    const { history } = this.clients;
    this.measurer?.attach({ replicas: this.replicas, history, calls: parts.flows?.calls(kernel) });
    this.eventLog?.attach(history, this.measurer, this.replicas);
    this.writeRecorder?.attach(this.replicas);
    this.observer(PaymentTracker)?.attach(this.replicas, history);
    this.observer(CustomProtocolEventTimes)?.attach(this.replicas);
    if (parts.Leadership) this.observer(parts.Leadership)?.attach(this.replicas);
    if (parts.Monitor) this.observer(parts.Monitor)?.attach(kernel);
  }

  get run(): Run {
    return this.currentRun;
  }
  get resolution(): InterventionResolution {
    return this.resolver?.resolution ?? EMPTY_RESOLUTION;
  }
  get played(): Run {
    const { resolver, run } = this;
    if (!resolver) return run;
    return (this.knownPlayed ??= applyResolutionToRun(
      run,
      resolver.resolution,
      resolver.scheduledCount,
    ));
  }
  get now(): Micros {
    return this.kernel.now;
  }
  get events(): number {
    return this.kernel.events;
  }
  get messages(): Kernel['messages'] {
    return this.kernel.messages;
  }
  get history(): readonly OperationRecord[] {
    return this.clients.history.records;
  }
  get operations(): Pick<History, 'length' | 'at' | 'ofClient'> {
    return this.clients.history;
  }
  get manualOperations(): readonly OperationRecord[] {
    return this.clients.history.manualOperations;
  }
  get notes(): readonly NoteRecord[] {
    return this.observer(NoteRecorder)?.records.toArray() ?? [];
  }
  leaderlessGap(service: string): LeaderlessGap | undefined {
    const { Leadership } = this.parts;
    const index = Object.keys(this.scenario.services).indexOf(service);
    return Leadership ? this.observer(Leadership)?.latestGap(index, this.now) : undefined;
  }

  get moments(): ProtocolEventTimes {
    return this.observer(ProtocolEventTimes) ?? new ProtocolEventTimes();
  }
  get writes(): WriteRecorder {
    const recorder = this.writeRecorder;
    if (!recorder) throw new Error('this simulation was composed without an event log');
    return recorder;
  }
  get policyChanges(): Simulation['policyChanges'] {
    const { policies } = this.parts;
    return (policies && this.observer(policies.Log)?.changes) ?? [];
  }
  get interventionWarnings(): Simulation['interventionWarnings'] {
    const { Monitor } = this.parts;
    return (Monitor && this.observer(Monitor)?.warnings) ?? [];
  }
  get chronicle(): readonly EventLogLine[] {
    return this.eventLog?.lines ?? [];
  }
  get replicas(): readonly ReplicaView[] {
    return this.kernel.replicas;
  }
  get unprocessedMessages(): readonly Flight[] {
    return this.kernel.unprocessedMessages;
  }
  get queues(): readonly number[] {
    return this.kernel.queues;
  }
  get congestion(): Simulation['congestion'] {
    const { waitingRoom, retrying, skipped } = this.clients;
    const { rate, waiting } = waitingRoom;
    return { ...this.kernel.intake, rate, waiting, retrying, skipped };
  }
  get requests(): Simulation['requests'] {
    const { history, log, waitingRoom, firstTries } = this.clients;
    const measurer = this.requireMeasurer();
    const queued = waitingRoom.tickets.filter((ticket) => typeof ticket !== 'number');
    return { history, log, queued, firstTries, measurer, lostWrites: measurer.lostWrites };
  }
  firstTry(id: OperationId): OperationId | undefined {
    return this.clients.firstTries.get(id);
  }
  get cuts(): readonly number[] {
    return this.kernel.cuts;
  }

  get faults(): Faults {
    const { scenario, kernel, parts } = this;
    const faults = activeFaultsOf(scenario, kernel, this.clients);
    return { ...faults, ...parts.messageFaults?.(scenario, kernel) };
  }

  get flows(): ServiceCallQueries | null {
    return this.parts.flows?.of(this, this.kernel) ?? null;
  }

  runUntil(t: Micros): void {
    while (this.decidesAt < t) {
      this.advanceTo(this.decidesAt);
      this.meaningResolver.decide(this.resolverPort);
      this.knownPlayed = undefined;
    }
    this.advanceTo(t);
  }

  private get decidesAt(): Micros {
    return Math.max(this.resolver?.decidesAt ?? Infinity, this.now);
  }

  private advanceTo(t: Micros): void {
    const { kernel, measurer } = this;
    if (measurer) this.sampleUntil(t, measurer);
    kernel.runUntil(t);
  }

  /** Advances to `t`, pausing at each sample time to take measurements. Pausing does not affect the run. */
  private sampleUntil(t: Micros, measurer: Measurer): void {
    const { kernel } = this;
    while (measurer.sampleAt <= t && kernel.nextAt() < Infinity) {
      kernel.runUntil(measurer.sampleAt);
      measurer.sample(kernel.messages);
    }
  }
  nextAt(): Micros {
    return Math.min(this.kernel.nextAt(), this.decidesAt + 1);
  }
  traceHash(): string {
    return this.kernel.traceHash();
  }
  prefixHash(): number {
    return this.kernel.prefixHash();
  }
  flights(recentDeaths: Micros): readonly Flight[] {
    return this.kernel.flights(recentDeaths);
  }
  operation(id: OperationId): OperationRecord | undefined {
    return this.clients.history.operation(id);
  }

  measures(part?: KeySubset): Measures {
    const measurer = this.requireMeasurer();
    const { partly } = this.parts;
    return part && partly ? partly.measuresIn(this, measurer, part) : measurer.measures(this.now);
  }

  session(client: ClientId): SessionStatus {
    return this.requireMeasurer().session(client);
  }

  facts(slot: number): ReplicaStatusFacts | undefined {
    const replica = this.replicas[slot];
    return replica?.state && replica.protocol.facts(replica.state);
  }

  timer(slot: number, name: string): ReturnType<Simulation['timer']> {
    return this.kernel.timer(slot, name);
  }

  held(slot: number, key: Key): Value | undefined {
    const replica = this.replicas[slot];
    return replica?.state && replica.protocol.held(replica.state, key);
  }

  readStatuses(id: string, key: Key): readonly (ReplicaReadStatus | null)[] {
    const { scenario, kernel, replicas } = this;
    const service = Object.keys(scenario.services).indexOf(id);
    const measurer = this.requireMeasurer();
    const readStatusOf = this.parts.partly?.looksAt(activeProtocolOf(this, this.parts, id), key, {
      reachedFrom: (slot) => measurer.reachedFrom(slot),
      steady: (slot) => kernel.steady(slot),
    });
    return replicas.map((replica) =>
      replica.service === service && readStatusOf ? readStatusOf(replica) : null,
    );
  }

  hinted(slot: number, key: Key): Value | undefined {
    const replica = this.replicas[slot];
    const hints = replica?.state ? replica.protocol.hintsFor(replica.state) : [];
    return hints.findLast(({ version }) => version.key === key)?.version.value;
  }

  replicaHosts(id: string, key: Key): readonly string[] {
    const { record, ground: setup } = activeProtocolOf(this, this.parts, id);
    return hostIdsOf(setup, record.owners(setup, key));
  }

  abilities(id: string, key: Key, joined: readonly string[]): readonly ReadWriteAbility[] | null {
    const { record, ground: setup } = activeProtocolOf(this, this.parts, id);
    return record.abilities?.(setup, key, replicaIdsOnHosts(setup.hosts, joined)) ?? null;
  }

  deciders(id: string, key: Key, among: readonly string[]): readonly (readonly string[])[] {
    return voterHostGroupsOf(this, this.parts, id, key, among);
  }

  initialContent(id: string, key: Key): Content {
    const written = this.scenario.services[id]?.initial[key];
    return written === undefined ? { data: null } : this.kindOf(id, key).initial(written);
  }

  show(id: string, key: Key, content: Content): DisplayValue | null {
    const { show } = this.kindOf(id, key);
    return show && content.data !== null ? show(content) : null;
  }

  lacks(id: string, key: Key, content: Content, other: Content): boolean {
    const { join, show } = this.kindOf(id, key);
    const displayed = (value: Content): string => JSON.stringify(show ? show(value) : value.data);
    return join !== undefined && displayed(join(content, other)) !== displayed(content);
  }

  private kindOf(id: string, key: Key): DataKind {
    return this.parts.kindsOf(this.scenario.services[id]!)(key);
  }

  inside(slot: number): ReplicaInspection | undefined {
    const replica = this.replicas[slot];
    if (!replica?.state) return undefined;
    return getProtocolRecord(this.parts, replica.protocol.name).inside(replica.state);
  }

  blocks(id: string): ReturnType<Simulation['blocks']> {
    return blocksByHost(this, this.parts, id);
  }

  intervene(intervention: Intervention): InterventionRefusal | null {
    if (intervention.at <= this.now) return { kind: 'in-the-past' };
    const host =
      intervention.meant && this.meaningResolver.hostFor(intervention, this.resolverPort);
    const aimed = { ...intervention, ...(host && { host }) };
    const refusal = interventionRefusalOf(this, this.kernel, this.parts, aimed);
    if (refusal) return refusal;
    this.replay(intervention);
    return null;
  }

  replay(intervention: Intervention): void {
    if (!(intervention.at > this.now)) throw new RangeError('an intervention in the past');
    if (intervention.meant || this.resolver)
      this.meaningResolver.add(intervention, this.resolverPort);
    else this.schedule(intervention);
    const interventions = [...this.currentRun.interventions, intervention];
    this.currentRun = { ...this.currentRun, interventions };
    this.knownPlayed = undefined;
  }

  private schedule(intervention: Intervention): void {
    const played = withoutAbsentTargets(intervention, idsAbsentFromLayout(this.scenario, this.run));
    if (played)
      this.kernel.intervene(resolveInterventionOrThrow(this.scenario, played, this.modeSwitching));
  }

  private get meaningResolver(): IntentResolver {
    return (this.resolver ??= new IntentResolver(this.run.interventions));
  }

  private get resolverPort(): IntentResolverPort {
    return {
      scenario: this.scenario,
      kernel: this.kernel,
      schedule: (intervention) => this.schedule(intervention),
    };
  }

  watch(observer: RunObserver): void {
    this.kernel.watch(observer);
  }

  clone({ measured = true }: CloneOptions = {}): Simulation {
    const leftOut: unknown[] = measured ? [] : [this.measurer, this.eventLog, this.writeRecorder];
    const observers = this.kernel.observers.filter((observer) => !leftOut.includes(observer));
    const kernel = this.kernel.clone(cloneObservers(observers));
    const copy = new ComposedSimulation(this.run, this.scenario, kernel, this.parts);
    copy.resolver = this.resolver?.clone();
    copy.knownPlayed = this.knownPlayed;
    return copy;
  }

  mode(service: string): Mode {
    return modeAt(this.scenario, this.played.interventions, service, this.now);
  }

  private get modeSwitching(): ModeSwitchResolver {
    return createModeSwitchResolver(this.scenario, this.currentRun.seed, this.parts);
  }

  private requireMeasurer(): Measurer {
    const { measurer } = this;
    if (!measurer) throw new Error('this simulation was composed without measures');
    return measurer;
  }

  private get clients(): SimulatedClients {
    return this.kernel.clients as SimulatedClients;
  }
  private get measurer(): Measurer | undefined {
    const { measuring } = this.parts;
    return measuring ? this.observer(measuring.Measurer) : undefined;
  }
  private get eventLog(): EventLog | undefined {
    const { measuring } = this.parts;
    return measuring ? this.observer(measuring.EventLog) : undefined;
  }
  private get writeRecorder(): WriteRecorder | undefined {
    const { measuring } = this.parts;
    return measuring ? this.observer(measuring.WriteRecorder) : undefined;
  }
  observer<T extends RunObserver>(kind: abstract new (...given: never[]) => T): T | undefined {
    return this.kernel.observers.find((observer): observer is T => observer instanceof kind);
  }
}
