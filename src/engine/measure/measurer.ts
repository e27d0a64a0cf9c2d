/**
 * Collects the metrics of a run. The `Measurer` observes the simulation kernel (messages, steps and
 * faults) and the history of operations. It passes each event on to the individual meters and
 * online checkers, and `measures` gathers their results. Unlike the checkers, the meters may read
 * the state of the replicas.
 *
 * The measurer is cloned together with its simulation, so every stateful part must be copied in
 * `clone`. Replicas are identified by their "slot", an index over the replicas of all services.
 */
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
import { ViolationRecorder } from './violations.ts';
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
  private violations = new ViolationRecorder((violation) => this.causeOf(violation));
  private staleReads = new StaleReadTracker();
  private freshness = new FreshnessMeter();
  private reachability: ReplicaReachability;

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
    copy.wallets = this.wallets.clone();
    copy.sessions = copy.batched(sessions.clone((a, b) => copy.compareVersions(a, b)));
    copy.trafficMeter = this.trafficMeter.clone();
    copy.availability = this.availability.clone();
    copy.convergence = this.convergence.clone();
    copy.sampler = this.sampler.clone();
    copy.series = this.series.clone();
    copy.marks = this.marks.clone();
    copy.violations = this.violations.clone((violation) => copy.causeOf(violation));
    copy.staleReads = this.staleReads.clone();
    copy.freshness = this.freshness.clone();
    copy.reachability = this.reachability.clone();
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
    return this.violations.found;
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
      ...this.violations.measures(),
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
    this.updateConvergence(() =>
      this.convergence.afterReplicaStep(now, replicas[slot]!, isFirstAfterBoot),
    );
  }

  responded(now: Micros, slot: Slot, id: OperationId, reply: Reply): void {
    this.activeMissedWrites?.responded(now, slot, id);
    if (reply.outcome === 'ok') this.wallets.commits.onConfirmed(id, reply.seen);
  }

  noted(now: Micros, slot: Slot, note: VersionNote): void {
    this.missedWrites?.noted(now, slot, note, this.attached());
    this.wallets.commits.onNote(slot, note);
  }

  intervening({ kind, host }: { readonly kind: string; readonly host?: number }): void {
    if (kind === 'crash') this.wallets.beforeCrash(host!);
  }

  crashed(now: Micros, slot: Slot): void {
    this.reachability.clearCache();
    this.missedWrites?.crashed(now, slot, this.attached());
    this.updateConvergence(() => this.convergence.onCrash(now, slot));
  }

  restarted(now: Micros, slot: Slot): void {
    this.reachability.clearCache();
    this.missedWrites?.restarted(now, slot, this.attached());
    this.updateConvergence(() => this.convergence.restarted(now, this.attached().replicas));
  }

  cutChanged(now: Micros, fibre: number, cut: boolean): void {
    this.reachability.cutChanged(fibre, cut);
    const { componentOfSite, cutLinks } = this.reachability;
    this.series.onConnectivityChange(now, cutLinks);
    this.missedWrites?.cutChanged(now, componentOfSite, cutLinks);
    this.updateConvergence(() => this.convergence.cutChanged(now, cut, this.attached().replicas));
  }

  pairChanged(now: Micros, fault: PairFault, pair: HostPair, on: boolean): void {
    this.reachability.pairChanged(fault, pair, on);
    this.missedWrites?.pairChanged(now, fault, pair, on);
    this.updateConvergence(() => this.convergence.cutChanged(now, on, this.attached().replicas));
  }

  /**
   * Handles the pause of a replica. A paused replica counts as down until it resumes, but loses no
   * state.
   */
  paused(now: Micros, slot: Slot): void {
    this.reachability.clearCache();
    this.missedWrites?.paused(now, slot, this.attached());
    this.updateConvergence(() => this.convergence.onCrash(now, slot));
  }

  resumed(now: Micros, slot: Slot): void {
    this.reachability.clearCache();
    this.missedWrites?.resumed(now, slot, this.attached());
    this.updateConvergence(() => this.convergence.restarted(now, this.attached().replicas));
  }

  switching(service: number): void {
    this.missedWrites?.switching(service, this.attached());
  }

  /**
   * Handles a mode switch. It starts a new checking period (`epoch`), so that each mode is judged
   * separately.
   */
  switched(now: Micros, service: number, protocol: ProtocolInfo | null): void {
    this.violations.startEpoch(now, true);
    if (protocol === null) return;
    this.violations.onProtocolSwitch(now, this.world.services[service]!.name);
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
    const ledger = this.wallets.audit.accountOf(event.service, event.key)?.ledger;
    if (!ledger) return;
    this.recordStaleness(record, this.staleReads.answeredByLedger(event, record, ledger));
    const found = ledgerViolationOf(event, this.wallets.audit, this.attached().history);
    if (found) this.violations.addForMergingWallet(found.violation, found.payment);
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
    const violation = this.violations.check(event, wrongValue);
    if (violation) this.wallets.audit.onViolation(violation, record);
    return violation !== null;
  }

  private causeOf(violation: Violation): ViolationCause {
    return this.missedWrites?.causeOf(violation, this.attached()) ?? BUG;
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
   * Passes an event to the convergence meter. If the replicas have then just converged after a heal,
   * restart or resume, starts a new epoch, a period with its own linearizability verdict.
   */
  private updateConvergence(update: () => void): void {
    const before = this.convergence.convergedAt;
    update();
    const now = this.convergence.convergedAt;
    if (now === null || now === before || !this.convergence.hasEverHealed) return;
    this.violations.startEpoch(now, false);
  }

  reachedFrom(slot: Slot): readonly ReplicaView[] {
    return this.reachability.reachableFrom(slot, this.attached().replicas);
  }

  attached(): LiveRunState {
    if (!this.runState) throw new Error('the measures are not attached to a run');
    return this.runState;
  }
}
