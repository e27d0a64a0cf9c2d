/**
 * Tracks the writes that reads have missed, the writes that were lost, and the causes of both. It
 * receives the kernel's events from the `Measurer`, and passes them on to three parts:
 * `PropagationTracker` follows the messages that carry each write, `ViolationCauseTracker` explains
 * violations, and `LostWriteMeter` counts lost writes.
 *
 * This applies to services that run Dynamo or have switched their mode. It is not loaded for runs
 * that use only Raft, because Raft has its own invariant checks.
 */
import type { Violation } from '../checker/verdict.ts';
import type { ReadonlyChunkedList } from '../history/chunked-list.ts';
import type { OperationRecord } from '../history/history.ts';
import type { HostPair, PairFault } from '../kernel/pairs.ts';
import type { Flight, ReplicaView, Slot } from '../kernel/ports.ts';
import type {
  AgreementMethod,
  ReplicaInput,
  Key,
  Micros,
  OperationId,
  ProtocolTypes,
  Request,
  VersionId,
} from '../model.ts';
import { PropagationTracker } from './propagation.ts';
import { ViolationCauseTracker } from './causes.ts';
import type { LostWriteList } from './lost-writes/loss-list.ts';
import { LostWriteMeter } from './lost-writes/meter.ts';
import { hasForked } from './lost-writes/rollbacks.ts';
import type { MissingWritesSummary, LostWrite, Measures, ViolationCause } from './measures.ts';
import { LEADER_CHANGE_NOTE_KINDS, updateSplitBrainDurations } from './split-brain.ts';
import type { SplitBrainDurations } from './split-brain.ts';
import type { VersionTimestamps } from './stamps.ts';
import type { LiveRunState, IndexedScenario } from './world.ts';

/** An annotation that a protocol has emitted, reduced to the fields that this module reads. */
export interface VersionNote {
  readonly kind: string;
  readonly id?: unknown;
  readonly index?: unknown;
  readonly version?: unknown;
  readonly owner?: unknown;
  readonly versions?: unknown;
}

export class MissedWriteTracker {
  private readonly world: IndexedScenario;
  private propagation = new PropagationTracker();
  private causes: ViolationCauseTracker;
  private lostWrites: LostWriteMeter;
  /** A message that carries written values and has been delivered to a replica, but not yet processed. */
  private unprocessedMessage: Flight | null = null;
  private switchedServices: ReadonlySet<number> = new Set();
  /**
   * For each service, the time spent with several primaries at once. It is null until a replica has
   * forced a takeover.
   */
  splitBrains: SplitBrainDurations | null = null;

  constructor(world: IndexedScenario) {
    this.world = world;
    this.causes = new ViolationCauseTracker(world);
    this.lostWrites = new LostWriteMeter(world);
  }

  clone(): MissedWriteTracker {
    const copy = new MissedWriteTracker(this.world);
    copy.propagation = this.propagation.clone();
    copy.causes = this.causes.clone();
    copy.lostWrites = this.lostWrites.clone();
    copy.unprocessedMessage = this.unprocessedMessage;
    copy.splitBrains = this.splitBrains;
    copy.switchedServices = this.switchedServices;
    return copy;
  }

  /**
   * True if any service has replicas that can miss a write, so that operations and messages must be
   * tracked.
   */
  get isConcerned(): boolean {
    return this.world.services.some((_, service) => this.mayMiss(service));
  }

  get losses(): LostWriteList {
    return this.lostWrites.losses;
  }

  measures(): Pick<Measures, 'splitBrains'> {
    return this.splitBrains ? { splitBrains: this.splitBrains } : {};
  }

  allLost(watched: LiveRunState): readonly LostWrite[] {
    return this.lostWrites.all(watched);
  }

  atRisk(watched: LiveRunState, lost: readonly LostWrite[]): VersionId[] {
    return this.lostWrites.atRisk(watched, lost);
  }

  lackedBy(
    answer: OperationRecord,
    confirmed: ReadonlyChunkedList<OperationRecord>,
    { history }: LiveRunState,
  ): MissingWritesSummary | null {
    return this.lostWrites.lackedBy(answer, confirmed, history);
  }

  get stamps(): VersionTimestamps {
    return this.lostWrites.stamps;
  }

  /**
   * Compares two versions by their server timestamps. The result is negative if `a` is older, and
   * undefined if either timestamp is unknown.
   */
  orderOf(a: VersionId, b: VersionId): number | undefined {
    const first = this.stamps.get(a);
    const second = this.stamps.get(b);
    return first && second && (first[0] - second[0] || first[1] - second[1]);
  }

  causeOf(violation: Violation, watched: LiveRunState): ViolationCause {
    const { history } = watched;
    const cause = this.causes.causeOf(violation, history, this.propagation, (a, b) =>
      this.orderOf(a, b),
    );
    const blamed = history.operation(violation.blame)!;
    const service = this.world.services.findIndex(({ name }) => name === blamed.service);
    if (violation.kind === 'thin-air' || !hasForked(this.world.services[service]!, watched))
      return cause;
    // The replicated log has forked, so writes on the losing branch may have been rolled back.
    // Blame the rollback if it undid the missed write, or if the only other explanation is `bug`.
    const isExplained =
      cause.kind === 'bug' ||
      this.lostWrites.rolledBack(service, watched).some(({ version }) => version === cause.missed);
    return isExplained ? { kind: 'rollback' } : cause;
  }

  began(record: OperationRecord): void {
    this.lostWrites.onOperationStart(record);
  }

  finished(record: OperationRecord): void {
    this.lostWrites.onOperationEnd(record);
  }

  sent(flight: Flight): void {
    if (flight.carries.length > 0 && this.mayMiss(flight.service)) this.propagation.sent(flight);
  }

  delivered(flight: Flight): void {
    if (flight.carries.length > 0) this.unprocessedMessage = flight;
  }

  died(flight: Flight, watched: LiveRunState): void {
    if (!this.mayMiss(flight.service)) return;
    this.propagation.died(flight);
    this.onCarrierGone(flight.death!.at, flight.carries, watched);
  }

  waiting(now: Micros, flight: Flight, why: 'held' | 'paused'): void {
    if (this.mayMiss(flight.service)) this.propagation.recordHeldMessage(flight, why, now);
  }

  /**
   * Handles a request that has arrived at a replica. `reached` lists the replicas that this replica
   * can reach now.
   */
  invoked(
    now: Micros,
    slot: Slot,
    request: Request,
    { replicas }: LiveRunState,
    reached: readonly ReplicaView[],
  ): void {
    const { state, protocol, service } = replicas[slot]!;
    if (!state || !this.mayMiss(service)) return;
    if (request.op.f === 'read') return;
    const storesKey = protocol.responsible(state, request.op.key);
    this.causes.invoked(request.id, { slot, at: now, storesKey });
    // Under Raft, do not track the write yet, because the version that it replaces is unknown until
    // the write is in the log.
    if (protocol.agreesBy === 'log') return;
    const { key, f } = request.op;
    // Find the replicas whose current versions this write is meant to overwrite. If the coordinator
    // stores the key, that is the coordinator alone. Otherwise, a blind write (one that reads
    // nothing) overwrites the versions on all reachable replicas that store the key.
    const others = f === 'write' ? reached.filter((view) => isResponsibleFor(view, key)) : [];
    const there = storesKey ? [replicas[slot]!] : others;
    this.lostWrites.onCoordinating(request, there);
  }

  stepped(
    now: Micros,
    slot: Slot,
    input: ReplicaInput<ProtocolTypes>,
    watched: LiveRunState,
  ): void {
    const { protocol, state, service } = watched.replicas[slot]!;
    if (this.mayMiss(service)) {
      if (input.kind === 'deliver' && this.unprocessedMessage?.to === slot) {
        this.recordArrival(now, slot, this.unprocessedMessage, watched);
      }
      const changed = input.kind === 'started' || !state ? null : protocol.changed?.(state);
      if (changed?.length !== 0) {
        const newVersions = this.lostWrites.afterReplicaStep(slot, watched, changed ?? null);
        for (let i = 0; i < newVersions.length; i++) this.causes.appeared(newVersions[i]!, now);
      }
    }
    this.unprocessedMessage = null;
    this.confirmLosses(now, watched);
  }

  responded(now: Micros, slot: Slot, id: OperationId): void {
    if (this.mayMiss(this.world.slots[slot]!.service)) this.causes.responded(id, now);
  }

  noted(now: Micros, slot: Slot, note: VersionNote, watched: LiveRunState): void {
    const { kind } = note;
    if (kind === 'took-over') this.splitBrains ??= {};
    if (this.splitBrains && LEADER_CHANGE_NOTE_KINDS.has(kind)) this.countPrimaries(now, watched);
    if (kind === 'leased-read')
      this.causes.leases.recordLeaseRead(slot, note.id as OperationId, watched);
    if (kind === 'local-read' || kind === 'block-read')
      this.causes.localReads.recordLocalRead(note.id as OperationId, slot, now);
    // A hint is deleted once it has been handed off. It may have been a write's last copy, so check
    // for lost writes.
    if (kind === 'hint-handed-off')
      this.onCarrierGone(now, note.versions as readonly VersionId[], watched);
    if (kind !== 'no-hint' && kind !== 'hint-stored') return;
    const version = note.version as VersionId;
    if (kind === 'no-hint') {
      const { service } = this.world.slots[slot]!;
      this.causes.notHinted(version, this.world.services[service]!.slots[note.owner as number]!);
    } else if (this.lostWrites.recordHint(slot, version, watched)) {
      this.causes.appeared(version, now);
    }
  }

  crashed(now: Micros, slot: Slot, watched: LiveRunState): void {
    this.causes.crashed(slot, now);
    this.countPrimaries(now, watched);
    this.lostWrites.onCrash(slot, watched.history);
    this.confirmLosses(now, watched);
  }

  restarted(now: Micros, slot: Slot, watched: LiveRunState): void {
    this.causes.restarted(slot, now);
    this.lostWrites.onRestart(slot, watched);
    this.confirmLosses(now, watched);
  }

  switching(service: number, watched: LiveRunState): void {
    this.lostWrites.beforeModeSwitch(service, watched);
  }

  /**
   * Handles a mode switch, and decides whether each acknowledged write was carried over, superseded
   * or lost.
   */
  switched(now: Micros, service: number, agreesBy: AgreementMethod, watched: LiveRunState): void {
    this.switchedServices = new Set([...this.switchedServices, service]);
    this.causes.onProtocolSwitch(service);
    this.countPrimaries(now, watched);
    this.lostWrites.afterModeSwitch(now, service, agreesBy, watched);
    this.confirmLosses(now, watched);
  }

  /**
   * Handles a change in `cut`, the set of cut fibres (network connections between sites). `labels`
   * gives the connected component of each site.
   */
  cutChanged(now: Micros, labels: readonly number[], cut: ReadonlySet<number>): void {
    this.causes.cutChanged(now, labels, cut);
  }

  pairChanged(now: Micros, fault: PairFault, pair: HostPair, on: boolean): void {
    this.causes.pairChanged(now, fault, pair, on);
  }

  paused(now: Micros, slot: Slot, watched: LiveRunState): void {
    this.countPrimaries(now, watched);
    this.causes.paused(slot, now);
  }

  resumed(now: Micros, slot: Slot, watched: LiveRunState): void {
    this.countPrimaries(now, watched);
    this.causes.resumed(slot, now);
  }

  private countPrimaries(now: Micros, watched: LiveRunState): void {
    this.splitBrains &&= updateSplitBrainDurations(this.splitBrains, now, this.world, watched);
  }

  private mayMiss(service: number): boolean {
    return (
      this.world.services[service]!.agreesBy === 'versions' || this.switchedServices.has(service)
    );
  }

  /** After a replica processes a message, records whether it kept the versions that the message carried. */
  private recordArrival(
    now: Micros,
    slot: Slot,
    flight: Flight,
    { replicas, history }: LiveRunState,
  ): void {
    const { state, protocol } = replicas[slot]!;
    this.lostWrites.onCarrierGone(flight.carries, history);
    if (!state) return;
    for (let i = 0; i < flight.carries.length; i++) {
      const version = flight.carries[i]!;
      const key = history.operation(version)?.op.key;
      if (key === undefined) continue;
      // Find which version the receiver holds now. A receiver that does not own the key is standing
      // in for an owner (sloppy quorum). It keeps `version` as a hint, so count it as holding
      // `version`.
      const held = protocol.responsible(state, key) ? protocol.held(state, key).id : version;
      this.propagation.arrived(flight, version, now, held);
    }
  }

  private onCarrierGone(now: Micros, versions: readonly VersionId[], watched: LiveRunState): void {
    this.lostWrites.onCarrierGone(versions, watched.history);
    this.confirmLosses(now, watched);
  }

  private confirmLosses(now: Micros, watched: LiveRunState): void {
    this.lostWrites.confirmLosses(now, watched, this.propagation, this.causes);
  }
}

const isResponsibleFor = ({ state, protocol }: ReplicaView, key: Key): boolean =>
  state !== undefined && protocol.responsible(state, key);
