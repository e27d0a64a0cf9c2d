/**
 * Collects the metrics of a run. The `Measurer` observes the simulation kernel (messages, steps and
 * faults) and the history of operations. It passes each event on to the individual meters and
 * online checkers, and `measures` gathers their results. Unlike the checkers, the meters may read
 * the state of the replicas.
 *
 * The measurer is cloned together with its simulation, so every stateful part must be copied in
 * `clone`. Replicas are identified by their "slot", an index over the replicas of all services.
 */
import { LinearizabilityChecker, verdictSinceSwitch } from '../checker/linearizability.ts';
import { SessionChecker } from '../checker/sessions.ts';
import type { Staleness } from '../checker/staleness.ts';
import { findValueViolation } from '../checker/values.ts';
import type { SessionStatus, Violation } from '../checker/verdict.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import type { ReadonlyChunkedList } from '../history/chunked-list.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import type { HostPair, PairFault } from '../kernel/pairs.ts';
import type { Flight, CloneableObserver, ReplicaView, Slot } from '../kernel/ports.ts';
import type {
  ProtocolInfo,
  ClientId,
  ReplicaInput,
  Key,
  Micros,
  OperationId,
  ProtocolTypes,
  Reply,
  Request,
  VersionId,
} from '../model.ts';
import { AvailabilityMeter } from './availability.ts';
import { haveReplicasConverged, ConvergenceMeter } from './convergence.ts';
import { formsMajority } from './voters.ts';
import { measureDivergence, countLaggingReplicas, countPendingHints } from './divergence.ts';
import { TrafficMeter } from './traffic-meter.ts';
import { FreshnessMeter } from './freshness.ts';
import type { CrdtConsistencyMeter } from './crdt-consistency.ts';
import { OperationFlags } from './marks.ts';
import { OPERATION_FLAG } from './measures.ts';
import type {
  FoundViolation,
  MissingWritesSummary,
  LostWrite,
  Measures,
  ViolationCause,
} from './measures.ts';
import type { MissedWriteTracker, VersionNote } from './missed-writes.ts';
import { ReplicaReachability } from './reachability.ts';
import { MeterSampler } from './sampler.ts';
import { ReachabilityPeriodMeter } from './series.ts';
import { BatchedSessionChecker } from './session-rounds.ts';
import { StaleReadTracker } from './stale-reads.ts';
import { ledgerViolationOf } from './wallet/ledger-violation.ts';
import { WalletTracker } from './wallet/tracker.ts';
import type { LiveRunState, IndexedScenario } from './world.ts';

const LATEST_SESSIONS = 20;
const NONE_LOST = new ChunkedList<LostWrite>();
/**
 * The cause of every violation in a run that uses only Raft. Only a bug can make Raft inconsistent.
 */
const BUG: ViolationCause = { kind: 'bug' };

export class Measurer implements CloneableObserver {
  readonly world: IndexedScenario;
  wallets: WalletTracker;
  private readonly replicasByService: ReadonlyMap<string, readonly Slot[]>;
  private runState: LiveRunState | null = null;
  private checker = new LinearizabilityChecker();
  private sessions: BatchedSessionChecker;
  private trafficMeter = new TrafficMeter();
  private availability = new AvailabilityMeter();
  /** The tracker of stale reads and lost writes. It is null if no service can have any. */
  private readonly missedWrites: MissedWriteTracker | null;
  /**
   * Equal to `missedWrites` while stale reads or lost writes are possible, and otherwise null, so
   * that the costly tracking is skipped. For example, it is null for a Raft service until that
   * service switches to Dynamo.
   */
  private activeMissedWrites: MissedWriteTracker | null;
  private readonly crdtMeter: CrdtConsistencyMeter | null;
  private convergence: ConvergenceMeter;
  private sampler = new MeterSampler();
  private series: ReachabilityPeriodMeter;
  private marks = new OperationFlags();
  private violations = new ChunkedList<FoundViolation>();
  private staleReads = new StaleReadTracker();
  private freshness = new FreshnessMeter();
  private reachability: ReplicaReachability;
  private epoch: Measures['epoch'] = { since: 0, switched: false, verdict: 'ok', violations: 0 };
  /**
   * For each service that has switched its protocol, a checker for the operations that began after
   * its last switch.
   */
  private checkersSinceSwitch = new Map<string, LinearizabilityChecker>();
  private switchTimes: ReadonlyMap<string, Micros> = new Map();

  constructor(
    world: IndexedScenario,
    missedWrites: MissedWriteTracker | null,
    crdtMeter: CrdtConsistencyMeter | null = null,
  ) {
    this.world = world;
    this.wallets = new WalletTracker(world);
    this.replicasByService = new Map(world.services.map(({ name, slots }) => [name, slots]));
    this.missedWrites = missedWrites;
    this.activeMissedWrites = missedWrites?.isConcerned ? missedWrites : null;
    this.crdtMeter = crdtMeter;
    this.sessions = this.batched(new SessionChecker((a, b) => this.compareVersions(a, b)));
    this.convergence = new ConvergenceMeter(world);
    this.reachability = new ReplicaReachability(world);
    this.series = new ReachabilityPeriodMeter(world);
  }

  /**
   * Connects the measurer to the run's replicas and history. Call it at the start of a run, and on
   * every clone.
   */
  attach(watched: LiveRunState): void {
    this.runState = watched;
    this.wallets.attach(watched);
    watched.history.listen((event, record) => this.onEvent(event, record));
  }

  clone(): Measurer {
    const sessions = this.sessions.flush();
    const copy = new Measurer(
      this.world,
      this.missedWrites?.clone() ?? null,
      this.crdtMeter?.clone() ?? null,
    );
    copy.checker = this.checker.clone();
    copy.wallets = this.wallets.clone();
    copy.switchTimes = this.switchTimes;
    copy.sessions = copy.batched(sessions.clone((a, b) => copy.compareVersions(a, b)));
    copy.trafficMeter = this.trafficMeter.clone();
    copy.availability = this.availability.clone();
    copy.convergence = this.convergence.clone();
    copy.sampler = this.sampler.clone();
    copy.series = this.series.clone();
    copy.marks = this.marks.clone();
    copy.violations = this.violations.clone();
    copy.staleReads = this.staleReads.clone();
    copy.freshness = this.freshness.clone();
    copy.reachability = this.reachability.clone();
    copy.epoch = this.epoch;
    for (const [name, checker] of this.checkersSinceSwitch)
      copy.checkersSinceSwitch.set(name, checker.clone());
    return copy;
  }

  /** Returns a read's staleness, or undefined if the read was fresh or the operation was not a successful read. */
  staleness(read: OperationId): Staleness | undefined {
    return this.staleReads.staleness.get(read);
  }

  /**
   * Returns true if a read returned a value that is older than a confirmed write. Overlapping
   * quorums prevent this.
   *
   * A read can also be stale in another way, which overlapping quorums do not prevent: two
   * concurrent payments were both confirmed, and the value read includes only one of them. For such
   * a read, this method returns false.
   */
  missedNewerWrite(read: OperationId): boolean {
    return this.staleReads.missedNewer.get(read) === true;
  }

  /**
   * Returns the confirmed updates that were missing from an operation's answer when it completed,
   * if there were any.
   */
  lackedBy(answer: OperationId): MissingWritesSummary | undefined {
    return this.staleReads.lacked.get(answer);
  }

  newestMissed(read: OperationRecord): OperationRecord | undefined {
    return this.staleReads.newestMissed(read, this.attached());
  }

  /**
   * The writes that are lost now. Unlike `foundLostWrites`, this includes rolled-back writes, and
   * leaves out writes that were lost but have since been restored.
   */
  get lostWrites(): readonly LostWrite[] {
    return this.missedWrites?.allLost(this.attached()) ?? NONE_LOST.items;
  }

  readonly writesAtRisk = (lost: readonly LostWrite[]): ReadonlySet<OperationId> =>
    new Set(this.missedWrites?.atRisk(this.attached(), lost));

  session(client: ClientId): SessionStatus {
    return this.sessions.flush().status(client);
  }

  /**
   * The time at which the next sample is due. A sample includes the events that happen at exactly
   * that time.
   */
  get sampleAt(): Micros {
    return this.sampler.nextAt;
  }

  /** Takes a sample. Call it after all events up to `sampleAt`, and before any later event. */
  sample(messages: { readonly sent: number; readonly lost: number }): void {
    this.sampler.takeSample({
      sent: messages.sent,
      serving: this.trafficMeter.traffic.serving,
      lost: messages.lost,
      ...countLaggingReplicas(this.world, this.attached()),
    });
  }

  get foundViolations(): ReadonlyChunkedList<FoundViolation> {
    return this.violations;
  }

  get foundLostWrites(): ReadonlyChunkedList<LostWrite> {
    return this.missedWrites?.losses.found ?? NONE_LOST;
  }

  /**
   * The time at which the replicas converged after the last fault healed. It is null if they have
   * not converged, or if no fault has healed.
   */
  get reunitedAt(): Micros | null {
    return this.convergence.hasEverHealed ? this.convergence.convergedAt : null;
  }

  measures(now: Micros): Measures {
    const watched = this.attached();
    const sessions = this.sessions.flush();
    return {
      ...this.availability.measures(this.world.sites),
      ...this.series.measures(),
      verdict: this.checker.verdict(),
      violations: this.violations.items,
      underRule: verdictSinceSwitch(this.checker, [...this.checkersSinceSwitch.values()]),
      epoch: this.epoch,
      staleReads: this.trafficMeter.stale.reads,
      stale: this.trafficMeter.stale,
      latency: this.trafficMeter.latency(),
      traffic: this.trafficMeter.traffic,
      sessions: {
        violations: sessions.violationCount,
        latest: sessions.latestViolations(LATEST_SESSIONS),
      },
      divergence: measureDivergence(this.world, watched),
      hints: countPendingHints(this.world, watched),
      freshness: this.freshness.measure(now),
      lostWrites: this.lostWrites,
      marks: this.marks.flagsSnapshot,
      samples: this.sampler.samples,
      agree: haveReplicasConverged(this.world, watched),
      convergedAt: this.convergence.convergedAt,
      stuckSince: this.convergence.stuckSince,
      ...this.missedWrites?.measures(),
      ...this.crdtMeter?.measures(),
    };
  }

  merged(has: (service: string, key: Key) => boolean): Partial<Measures> {
    return this.crdtMeter?.measures(has) ?? {};
  }

  sent(flight: Flight): void {
    this.trafficMeter.sent(flight.serves);
    this.activeMissedWrites?.sent(flight);
  }

  delivered(flight: Flight): void {
    this.convergence.delivered(flight);
    this.activeMissedWrites?.delivered(flight);
  }

  died(flight: Flight): void {
    this.convergence.died(flight);
    this.activeMissedWrites?.died(flight, this.attached());
  }

  waiting(now: Micros, flight: Flight, why: 'held' | 'paused'): void {
    this.activeMissedWrites?.waiting(now, flight, why);
  }

  invoked(now: Micros, slot: Slot, request: Request): void {
    const reached = this.reachedFrom(slot);
    this.availability.onRequest(request.id, formsMajority(reached, request.op.key));
    this.activeMissedWrites?.invoked(now, slot, request, this.attached(), reached);
  }

  /**
   * Records a request that was rejected because of overload. It still reached a live replica, so it
   * counts against CAP availability.
   */
  overloaded(_now: Micros, slot: Slot, request: Request): void {
    this.availability.onRequest(request.id, formsMajority(this.reachedFrom(slot), request.op.key));
  }

  stepped(now: Micros, slot: Slot, input: ReplicaInput<ProtocolTypes>): void {
    this.crdtMeter?.stepped(now, slot, this.attached().replicas[slot]!);
    this.activeMissedWrites?.stepped(now, slot, input, this.attached());
    if (this.activeMissedWrites) this.wallets.commits.onVersionsStep(slot);
    if (this.convergence.isTracking(now))
      this.trackConvergence(now, slot, input.kind === 'started');
  }

  private trackConvergence(now: Micros, slot: Slot, isFirstAfterBoot: boolean): void {
    const { replicas } = this.attached();
    this.convergence.advanceTo(now, replicas);
    const before = this.convergence.convergedAt;
    this.convergence.afterReplicaStep(now, replicas[slot]!, isFirstAfterBoot);
    this.startEpoch(before);
  }

  responded(now: Micros, slot: Slot, id: OperationId, reply: Reply): void {
    this.activeMissedWrites?.responded(now, slot, id);
    if (reply.outcome === 'ok') this.wallets.commits.onDecided(id, reply.seen);
  }

  noted(now: Micros, slot: Slot, note: VersionNote): void {
    this.missedWrites?.noted(now, slot, note, this.attached());
    const { commits } = this.wallets;
    if (note.kind === 'committed') commits.onLogCommitted(slot, note.index as number);
    else if (note.kind === 'paxos-chosen') commits.onDecided(note.version as VersionId);
  }

  intervening({ kind, host }: { readonly kind: string; readonly host?: number }): void {
    if (kind === 'crash') this.wallets.beforeCrash(host!);
  }

  crashed(now: Micros, slot: Slot): void {
    this.reachability.clearCache();
    this.missedWrites?.crashed(now, slot, this.attached());
    const before = this.convergence.convergedAt;
    this.convergence.onCrash(now, slot);
    this.startEpoch(before);
  }

  restarted(now: Micros, slot: Slot): void {
    this.reachability.clearCache();
    const watched = this.attached();
    this.missedWrites?.restarted(now, slot, watched);
    const before = this.convergence.convergedAt;
    this.convergence.restarted(now, watched.replicas);
    this.startEpoch(before);
  }

  cutChanged(now: Micros, fibre: number, cut: boolean): void {
    this.reachability.cutChanged(fibre, cut);
    this.series.onConnectivityChange(now, this.reachability.cutLinks);
    this.missedWrites?.cutChanged(
      now,
      this.reachability.componentOfSite,
      this.reachability.cutLinks,
    );
    const before = this.convergence.convergedAt;
    this.convergence.cutChanged(now, cut, this.attached().replicas);
    this.startEpoch(before);
  }

  pairChanged(now: Micros, fault: PairFault, pair: HostPair, on: boolean): void {
    this.reachability.pairChanged(fault, pair, on);
    this.missedWrites?.pairChanged(now, fault, pair, on);
    const before = this.convergence.convergedAt;
    this.convergence.cutChanged(now, on, this.attached().replicas);
    this.startEpoch(before);
  }

  /**
   * Handles the pause of a replica. A paused replica counts as down until it resumes, but loses no
   * state.
   */
  paused(now: Micros, slot: Slot): void {
    this.reachability.clearCache();
    this.missedWrites?.paused(now, slot, this.attached());
    const before = this.convergence.convergedAt;
    this.convergence.onCrash(now, slot);
    this.startEpoch(before);
  }

  resumed(now: Micros, slot: Slot): void {
    this.reachability.clearCache();
    this.missedWrites?.resumed(now, slot, this.attached());
    const before = this.convergence.convergedAt;
    this.convergence.restarted(now, this.attached().replicas);
    this.startEpoch(before);
  }

  switching(service: number): void {
    this.missedWrites?.switching(service, this.attached());
  }

  /**
   * Handles a mode switch. It starts a new checking period (`epoch`), so that each mode is judged
   * separately.
   */
  switched(now: Micros, service: number, protocol: ProtocolInfo | null): void {
    this.epoch = { since: now, switched: true, verdict: 'ok', violations: 0 };
    if (protocol === null) return;
    const { name } = this.world.services[service]!;
    this.checkersSinceSwitch.set(name, new LinearizabilityChecker(true));
    this.switchTimes = new Map([...this.switchTimes, [name, now]]);
    this.wallets.commits.onProtocolSwitch(service);
    this.activeMissedWrites = this.missedWrites;
    this.missedWrites?.switched(now, service, protocol.agreesBy, this.attached());
    this.convergence.onModeSwitch(now, this.attached().replicas);
  }

  private onEvent(event: HistoryEvent, record: OperationRecord): void {
    const { replicas } = this.attached();
    if (event.type === 'invoke') {
      // A client can move between replicas, so look up the replica that it used for this operation.
      const own = replicas[this.replicasByService.get(record.service)?.[record.replica] ?? -1];
      this.availability.invoked(record.id, own !== undefined && own.up && !own.paused);
      this.activeMissedWrites?.began(record);
      this.wallets.audit.onOperationStart(record);
      this.marks.addOperation();
    } else {
      this.mark(record, this.availability.countFinished(record));
      this.trafficMeter.finished(record);
      this.series.finished(record);
      this.activeMissedWrites?.finished(record);
      this.wallets.audit.onOperationEnd(record);
    }
    if (!this.world.merges?.(event.service, event.key)) this.checkRegister(event, record);
    else if (event.type === 'ok') this.checkMergingWallet(event, record);
  }

  /** Reports what the wallet audit has found about an answer, if the key is a merging wallet. */
  private checkMergingWallet(event: HistoryEvent, record: OperationRecord): void {
    const { audit } = this.wallets;
    const account = audit.accountOf(event.service, event.key);
    if (!account) return;
    const { history } = this.attached();
    const staleness = this.staleReads.answeredByLedger(event, record, account.ledger!);
    this.recordStaleness(record, staleness);
    const finding = audit.findingOf(record.id);
    if (!finding) return;
    const switchedAt = this.switchTimes.get(event.service) ?? 0;
    const isInherited = history.operation(finding.payment!)!.invokedAt < switchedAt;
    this.checker.markViolated();
    if (!isInherited) this.checkersSinceSwitch.get(event.service)?.markViolated();
    this.recordViolation(ledgerViolationOf(event, finding, account, history), isInherited);
  }

  private checkRegister(event: HistoryEvent, record: OperationRecord): void {
    const isBlamed = this.checkOrder(event, record);
    if (event.type !== 'ok') return;
    const { staleReads, activeMissedWrites: missed } = this;
    const staleness = staleReads.answered(event, record, isBlamed, missed, this.attached());
    this.recordStaleness(record, staleness);
  }

  private recordStaleness(record: OperationRecord, staleness: Staleness | null): void {
    if (staleness) this.freshness.recordRead(record.finishedAt, staleness.k === 0);
    if (!staleness || staleness.k === 0) return;
    this.trafficMeter.recordStaleRead({ read: record.id, ...staleness });
    this.mark(record, OPERATION_FLAG.stale);
  }

  /** Passes the event to the checkers. Returns true if it reveals a violation. */
  private checkOrder(event: HistoryEvent, record: OperationRecord): boolean {
    this.sessions.push(event, record);
    const wrongValue = findValueViolation(event, this.world.valueRules, this.attached().history);
    const inWholeRun = this.checker.push(event, wrongValue);
    const later =
      this.checkersSinceSwitch.size > 0 ? this.checkersSinceSwitch.get(event.service) : undefined;
    const sinceSwitch = later ? later.push(event, wrongValue) : inWholeRun;
    // `underRule` is the violation, if any, under the current protocol, that is, since the last
    // protocol switch. If the whole run is linearizable, so is any later part of it, so ignore
    // `sinceSwitch` in that case.
    const underRule = this.checker.verdict() === 'ok' ? null : sinceSwitch;
    // The whole-run checker and the checker since the last protocol switch can each miss a
    // violation that the other finds. Report either, but prefer the second (`underRule`).
    const violation = underRule ?? inWholeRun;
    if (!violation) return false;
    this.wallets.audit.onViolation(violation, record);
    this.recordViolation(violation, !underRule);
    return true;
  }

  /** `isInherited` is true if the violation depends on operations from before a protocol switch. */
  private recordViolation(violation: Violation, isInherited: boolean): void {
    const cause = this.missedWrites?.causeOf(violation, this.attached()) ?? BUG;
    // Add the cause to `violation` in place. The checker no longer needs that object, and in V8
    // this is faster than copying it with a spread.
    const found = Object.assign(violation, { cause });
    this.violations.push(isInherited ? { ...found, inherited: true } : found);
    if (isInherited) return;
    const { since, switched, violations } = this.epoch;
    this.epoch = { since, switched, verdict: 'violated', violations: violations + 1 };
  }

  private mark({ id }: OperationRecord, marks: number): void {
    this.marks.add(this.attached().history.positionOf(id)!, marks);
  }

  private batched(checker: SessionChecker): BatchedSessionChecker {
    return new BatchedSessionChecker(checker, this.missedWrites?.stamps, (record) =>
      this.mark(record, OPERATION_FLAG.session),
    );
  }

  private compareVersions(a: VersionId, b: VersionId): number | undefined {
    return this.missedWrites?.orderOf(a, b);
  }

  /**
   * Starts a new epoch, a period with its own linearizability verdict, if the replicas have just
   * converged after a heal, restart or resume. `before` is the previous value of
   * `convergence.convergedAt`.
   */
  private startEpoch(before: Micros | null): void {
    const now = this.convergence.convergedAt;
    if (now === null || now === before || !this.convergence.hasEverHealed) return;
    this.epoch = { since: now, switched: false, verdict: 'ok', violations: 0 };
  }

  reachedFrom(slot: Slot): readonly ReplicaView[] {
    return this.reachability.reachableFrom(slot, this.attached().replicas);
  }

  attached(): LiveRunState {
    if (!this.runState) throw new Error('the measures are not attached to a run');
    return this.runState;
  }
}
