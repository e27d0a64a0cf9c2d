/**
 * Finds the cause of a consistency violation: why a reply did not reflect a write, for example
 * because of a cut link, a crash or replication lag.
 *
 * The tracker records faults and the progress of each write as the run goes. A message that takes a
 * write to a replica is called a "carrier". For each replica that answered the read, the tracker
 * examines the carriers of the missed write:
 * - If a carrier was dropped, was still in flight, or lost to another version on arrival, that is
 *   the cause.
 * - If no carrier was sent, the tracker looks for a fault between the replica and the write's
 *   coordinator.
 *
 * If two updates both read the same version, the later update is treated as having missed the
 * earlier one.
 *
 * Replicas are identified by their "slot", an index over the replicas of all services.
 */
import type { Violation } from '../checker/verdict.ts';
import { OperationMap } from '../history/by-operation.ts';
import type { OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import type { HostPair, PairFault } from '../kernel/pairs.ts';
import type { Slot } from '../kernel/ports.ts';
import type { Micros, OperationId, ReplicaId, VersionId } from '../model.ts';
import type { PropagationTracker, CarrierMessage } from './propagation.ts';
import { CutIntervals } from './cut-intervals.ts';
import { FaultIntervals } from './fault-intervals.ts';
import type { FaultInterval } from './fault-intervals.ts';
import { LeaseReadTracker } from './leases.ts';
import { LocalReadTracker } from './local-reads.ts';
import type { ViolationCause } from './measures.ts';
import { subjectOfViolation } from './violation-subject.ts';
import type { VersionComparator } from './violation-subject.ts';
import type { IndexedScenario } from './world.ts';

/** A write's coordinator and start time. `storesKey` is true if the coordinator also stores the key. */
interface RequestOrigin {
  readonly slot: Slot;
  readonly at: Micros;
  readonly storesKey: boolean;
}

type Status = CarrierMessage['status'];

interface Outage {
  readonly from: Micros;
  /** Infinity while the outage lasts. */
  to: Micros;
}

/**
 * How long a failure detector may still consider a replica unreachable after the fault has ended.
 */
const SUSPICION_TIME: Micros = 1_000_000;

/**
 * Maps the status of a dropped message to a cause. Each row has a cause, followed by the statuses
 * that imply this cause. Earlier rows take precedence.
 */
const CAUSES_BY_STATUS: readonly (readonly [ViolationCause['kind'], ...Status[]])[] = [
  ['crash', 'down'],
  ['cut', 'cut', 'block'],
  ['loss', 'loss'],
  ['overload', 'overload'],
];

/** The recursion limit for tracing a violation's cause through a chain of write conflicts. */
const MAX_DEPTH = 8;

interface UndeliveredCarrier {
  readonly cause: ViolationCause;
  /** The time at which the message would have arrived if nothing had stopped it. */
  readonly dueAt: Micros;
}

interface MissedWrite {
  readonly reader: OperationRecord;
  readonly write: OperationRecord;
  readonly history: History;
  readonly propagation: PropagationTracker;
  readonly orderOf: VersionComparator;
  readonly depth: number;
}

export class ViolationCauseTracker {
  private readonly world: IndexedScenario;
  private origins = new OperationMap<RequestOrigin>();
  private answerTimes = new OperationMap<Micros>();
  /**
   * The time at which each version was first stored on a replica. That replica is always the
   * write's coordinator.
   */
  private firstStoredTimes = new OperationMap<Micros>();
  private outages: Outage[][];
  /**
   * For each write, the replicas that will not get the write through hinted handoff. No hint was
   * stored for them, because they had been down too long.
   */
  private notHintedFor = new OperationMap<readonly Slot[]>();
  readonly cutIntervals: CutIntervals;
  private readonly faultIntervals: FaultIntervals;
  readonly leases: LeaseReadTracker;
  localReads = new LocalReadTracker();
  /**
   * The names of the services that reply without consensus (not through Raft), now or earlier in
   * the run.
   */
  private servicesWithoutConsensus: ReadonlySet<string>;

  constructor(
    world: IndexedScenario,
    cutIntervals = new CutIntervals(world),
    faultIntervals = new FaultIntervals(),
    leases = new LeaseReadTracker(world),
  ) {
    this.world = world;
    this.cutIntervals = cutIntervals;
    this.faultIntervals = faultIntervals;
    this.leases = leases;
    this.outages = world.slots.map(() => []);
    this.servicesWithoutConsensus = new Set(
      world.services.flatMap(({ name, agreesBy }) => (agreesBy === 'versions' ? [name] : [])),
    );
  }

  clone(): ViolationCauseTracker {
    const copy = new ViolationCauseTracker(
      this.world,
      this.cutIntervals.clone(),
      this.faultIntervals.clone(),
      this.leases.clone(),
    );
    copy.origins = this.origins.clone();
    copy.answerTimes = this.answerTimes.clone();
    copy.firstStoredTimes = this.firstStoredTimes.clone();
    copy.outages = this.outages.map((outages) => outages.map((outage) => ({ ...outage })));
    copy.notHintedFor = this.notHintedFor.clone();
    copy.localReads = this.localReads.clone();
    copy.servicesWithoutConsensus = this.servicesWithoutConsensus;
    return copy;
  }

  /**
   * Records that a service switched to another replication protocol. A Raft service should never
   * violate consistency, so its violations are normally blamed on a bug. Once it has run another
   * protocol, that no longer holds.
   */
  onProtocolSwitch(service: number): void {
    this.servicesWithoutConsensus = new Set([
      ...this.servicesWithoutConsensus,
      this.world.services[service]!.name,
    ]);
  }

  invoked(id: OperationId, origin: RequestOrigin): void {
    if (!this.origins.get(id)) this.origins.set(id, origin);
  }

  responded(id: OperationId, at: Micros): void {
    this.answerTimes.set(id, at);
  }

  appeared(version: VersionId, at: Micros): void {
    this.firstStoredTimes.set(version, at);
  }

  crashed(slot: Slot, at: Micros): void {
    this.resumed(slot, at);
    this.outages[slot]!.push({ from: at, to: Infinity });
  }

  restarted(slot: Slot, at: Micros): void {
    const last = this.outages[slot]!.at(-1);
    if (last) last.to = at;
  }

  notHinted(version: VersionId, owner: Slot): void {
    this.notHintedFor.set(version, [...(this.notHintedFor.get(version) ?? []), owner]);
  }

  crashedSince(slot: Slot, from: Micros, to = Infinity): boolean {
    return this.outages[slot]!.some((outage) => outage.from >= from && outage.from <= to);
  }

  cutChanged(since: Micros, labels: readonly number[], cut: ReadonlySet<number>): void {
    this.cutIntervals.began(since, labels, cut);
  }

  pairChanged(now: Micros, fault: PairFault, [from, to]: HostPair, on: boolean): void {
    if (on) this.faultIntervals.recordStart(fault, from, to, now);
    else this.faultIntervals.ended(fault, from, to, now);
  }

  paused(slot: Slot, now: Micros): void {
    this.faultIntervals.recordStart('pause', this.hostOf(slot), -1, now);
  }

  resumed(slot: Slot, now: Micros): void {
    this.faultIntervals.ended('pause', this.hostOf(slot), -1, now);
  }

  private hostOf(slot: Slot): number {
    return this.world.slots[slot]!.host;
  }

  causeOf(
    violation: Violation,
    history: History,
    propagation: PropagationTracker,
    orderOf: VersionComparator,
  ): ViolationCause {
    const { reader, missedVersion } = subjectOfViolation(violation, history, orderOf);
    const write = missedVersion === undefined ? undefined : history.operation(missedVersion);
    if (violation.kind === 'thin-air') return { kind: 'bug' };
    // A local Raft read may be stale by design, so a violation that involves one is not a bug.
    const hasLocalRead = violation.operations.some((id) => this.localReads.wasServedLocally(id));
    if (!reader) return { kind: hasLocalRead ? 'lag' : 'bug' };
    const replica = this.leases.expiredLeaderOf(reader.id);
    if (replica !== undefined && missedVersion !== undefined) {
      const at = this.answeredAt(reader);
      return { kind: 'skew', lease: true, missed: missedVersion, reader: reader.id, replica, at };
    }
    const local = write && this.localReads.staleReadCause(reader, write, this.world, this);
    if (local) return local;
    // A service that has only ever used consensus must be linearizable, so a violation there is a
    // bug. The exception is a local read, which is allowed to be stale.
    if (!this.servicesWithoutConsensus.has(reader.service))
      return { kind: hasLocalRead ? 'lag' : 'bug' };
    if (!write) return { kind: 'lag' };
    return this.causeOfMiss({ reader, write, history, propagation, orderOf, depth: 0 });
  }

  private serviceOf({ service }: OperationRecord): IndexedScenario['services'][number] | undefined {
    return this.world.services.find(({ name }) => name === service);
  }

  private causeOfMiss(miss: MissedWrite): ViolationCause {
    const { reader, write } = miss;
    const slots = this.serviceOf(reader)?.slots ?? [];
    const answering = reader.reply?.answeredBy.length ? reader.reply.answeredBy : [reader.replica];
    let first: UndeliveredCarrier | null = null;
    for (const replica of new Set(answering)) {
      const slot = slots[replica];
      if (slot === undefined) continue;
      const { cause, dueAt } = this.causeAt(miss, slot);
      if (!first || dueAt < first.dueAt) {
        const at = this.answeredAt(reader);
        first = { cause: { missed: write.id, reader: reader.id, replica, at, ...cause }, dueAt };
      }
    }
    return first?.cause ?? { kind: 'lag', missed: write.id, reader: reader.id };
  }

  private answeredAt(reader: OperationRecord): Micros {
    return this.answerTimes.get(reader.id) ?? reader.finishedAt;
  }

  private causeAt(miss: MissedWrite, slot: Slot): UndeliveredCarrier {
    const { reader, write, propagation } = miss;
    const answeredAt = this.answeredAt(reader);
    const towards = propagation
      .carriersOf(write.id)
      .filter(({ to, sentAt }) => to === slot && sentAt <= answeredAt);
    const ended = (...statuses: Status[]): CarrierMessage | undefined =>
      towards.find(({ status, at }) => statuses.includes(status) && at <= answeredAt);
    for (const [kind, ...statuses] of CAUSES_BY_STATUS) {
      const carrier = ended(...statuses);
      if (!carrier) continue;
      const { scheduledArrival, at } = carrier;
      return {
        cause: { kind, ...this.messageDetails(carrier), ...this.whereDropped(carrier), at },
        dueAt: scheduledArrival,
      };
    }
    const earliest = towards.toSorted((a, b) => a.scheduledArrival - b.scheduledArrival)[0];
    if (!earliest) return { cause: this.causeOfUnsent(miss, slot), dueAt: Infinity };
    const beaten = ended('beaten');
    if (beaten)
      return {
        cause: this.causeOfOverwrite(miss, slot, beaten.supersededBy, beaten),
        dueAt: beaten.scheduledArrival,
      };
    const { scheduledArrival: dueAt } = earliest;
    const sent = this.messageDetails(earliest);
    const arrived = ended('arrived');
    if (arrived && this.crashedSince(slot, arrived.at, answeredAt)) {
      return {
        cause: { kind: 'crash', ...this.messageDetails(arrived) },
        dueAt: arrived.scheduledArrival,
      };
    }
    const { wait } = earliest;
    if (wait && !arrived && (earliest.status === 'flying' || earliest.at > answeredAt)) {
      const lag = Math.max(0, answeredAt - wait.since);
      return { cause: { kind: 'lag', lag, waited: wait.reason, ...sent }, dueAt };
    }
    // `arrival` is when the write reaches the replica. For a message still in flight, estimate it
    // as the scheduled arrival time (`dueAt`). A message can wait in the receiver's queue past that
    // time, so use the time of the read's answer if it is later.
    const arrival = earliest.status === 'flying' ? Math.max(dueAt, answeredAt) : earliest.at;
    if (arrival < reader.invokedAt) {
      return { cause: this.causeOfOverwrite(miss, slot, reader.seen?.id ?? null, earliest), dueAt };
    }
    // `lag` is how late the write arrived. If the write arrived after the read was answered, the
    // lag is measured from the answer. Otherwise it is measured from the start of the read.
    const lag = arrival - (arrival > answeredAt ? answeredAt : reader.invokedAt);
    // `at` is the moment to show the user: a time during the read when the write had not yet arrived.
    const asked = Math.max(reader.invokedAt, earliest.sentAt);
    const at = arrival > answeredAt ? answeredAt : Math.floor((asked + arrival) / 2);
    return {
      cause: { kind: 'lag', lag, ...sent, at, ...(wait && { waited: wait.reason }) },
      dueAt,
    };
  }

  private messageDetails({
    messageId,
    from,
  }: CarrierMessage): Pick<ViolationCause, 'flight' | 'sender'> {
    return { flight: messageId, sender: this.world.slots[from]!.replica };
  }

  private whereDropped({
    status,
    droppedOnLink,
    from,
    to,
  }: CarrierMessage): Pick<ViolationCause, 'fibre' | 'pair'> {
    if (status === 'block') return { pair: [this.hostOf(from), this.hostOf(to)] };
    return status === 'cut' && droppedOnLink >= 0 ? { fibre: droppedOnLink } : {};
  }

  /**
   * Finds why a read missed a write when the replica held another version (`by`) in its place. For
   * example, suppose that `by` was acknowledged before the missed write even began. It can then
   * have won only because its timestamp was too high, so the cause is clock skew.
   */
  private causeOfOverwrite(
    miss: MissedWrite,
    slot: Slot,
    by: VersionId | null,
    carrier?: CarrierMessage,
  ): ViolationCause {
    const { reader, write, history, orderOf, depth } = miss;
    const winner = by === null ? undefined : history.operation(by);
    const flight = carrier ? this.messageDetails(carrier) : {};
    if (winner?.id === reader.id) {
      // The reader is a read-modify-write, and the missed write lost to the version that the reader
      // itself wrote. The missed write must have arrived after the reader's read phase, so blame
      // replication lag.
      const lag = Math.max(0, (carrier?.at ?? reader.invokedAt) - reader.invokedAt);
      return { kind: 'lag', lag, ...flight };
    }
    // No other write replaced the missed write, so the replica never applied it, except perhaps to
    // store it as a hint. Look for the reason why the write did not reach the replica.
    if (!winner || winner.id === write.id) return this.outOfReach(miss, slot);
    const isOlder = (orderOf(winner.id, write.id) ?? 0) < 0;
    if (isOlder && carrier?.status !== 'beaten') return this.outOfReach(miss, slot);
    if (winner.outcome === 'ok' && winner.finishedIndex < write.invokedIndex) {
      return { kind: 'skew', ...flight };
    }
    if (depth >= MAX_DEPTH) return { kind: 'lag', ...flight };
    const [early, late] =
      winner.invokedIndex < write.invokedIndex ? [winner, write] : [write, winner];
    return this.causeOfMiss({ ...miss, reader: late, write: early, depth: depth + 1 });
  }

  /**
   * Returns the replica that coordinated a write, and the time at which the write began. For Raft,
   * the coordinator is assumed to be the replica that the client contacted.
   */
  private writeOrigin(write: OperationRecord): RequestOrigin | undefined {
    const service = this.serviceOf(write);
    const slot = service?.agreesBy === 'log' ? service.slots[write.replica] : undefined;
    const presumed =
      slot === undefined ? undefined : { slot, at: write.invokedAt, storesKey: false };
    return this.origins.get(write.id) ?? presumed;
  }

  private causeOfUnsent(miss: MissedWrite, slot: Slot): ViolationCause {
    const { reader, write } = miss;
    const origin = this.writeOrigin(write);
    if (origin?.slot !== slot || !origin.storesKey) return this.outOfReach(miss, slot);
    // The same replica handled the missed write and the read. If it crashed between them, blame the crash.
    if (this.crashedSince(slot, origin.at, this.answeredAt(reader))) return { kind: 'crash' };
    const at = this.firstStoredTimes.get(write.id) ?? 0;
    // The read began before the write was applied, so blame replication lag.
    if (at > reader.invokedAt) return { kind: 'lag', lag: at - reader.invokedAt };
    return this.causeOfOverwrite(miss, slot, reader.seen?.id ?? null);
  }

  /**
   * Finds why a write never reached the replica `slot`. It looks for a fault that separated `slot`
   * from the replicas that had the write.
   */
  private outOfReach({ reader, write, propagation }: MissedWrite, slot: Slot): ViolationCause {
    const origin = this.writeOrigin(write);
    if (!origin) return { kind: 'lag' };
    const answeredAt = this.answeredAt(reader);
    const carried = propagation.carriersOf(write.id);
    const unseen = this.origins.get(write.id) ? Infinity : origin.at;
    const madeAt = this.firstStoredTimes.get(write.id) ?? unseen;
    const leftAt = Math.min(madeAt, ...carried.map(({ sentAt }) => sentAt));
    // If no replica had stored or sent the write when the read was answered, no fault kept it away.
    // This is an ordinary race, so blame lag.
    if (leftAt > answeredAt) return { kind: 'lag' };
    const carriers = carried.map(({ to }) => to);
    const holders = [...(origin.storesKey ? [origin.slot] : []), ...carriers];
    // Look for faults in two time windows: around the time of the write, and while the read was running.
    const readWindow = [reader.invokedAt - SUSPICION_TIME, answeredAt] as const;
    const moments = [[origin.at - SUSPICION_TIME, origin.at + SUSPICION_TIME] as const, readWindow];
    const others = [...new Set([origin.slot, ...carriers])].filter((other) => other !== slot);
    const wasSent = carried.some(({ to, sentAt }) => to === slot && sentAt <= answeredAt);
    const isGone = (holder: Slot): boolean => this.crashedSince(holder, origin.at, answeredAt);
    if (holders.length > 0 && holders.every(isGone)) return { kind: 'crash' };
    // Hinted handoff stops storing hints for a replica that has been down too long. If that
    // happened for this write, and the replica was reachable again during the read (`isBack`),
    // blame the missing hint.
    const isBack = !others.some((other) => this.werePartitioned(other, slot, ...readWindow));
    if (isBack && this.notHintedFor.get(write.id)?.includes(slot)) return { kind: 'lost-hint' };
    for (const [from, to] of moments) {
      if (this.wasDown(slot, from, to)) return { kind: 'crash' };
      for (const other of others) {
        const interval = this.cutIntervals.partitionBetween(other, slot, from, to);
        // If the write was never sent to the stale replica, also report which replica had it.
        const holder = wasSent ? {} : this.holder(other);
        if (interval) return { kind: 'cut', cut: interval.cutLinks, ...holder };
        const block = this.blockBetween(other, slot, from, to);
        if (block) return { kind: 'cut', pair: [block.from, block.to], ...holder };
      }
      if (others.some((other) => this.wasDown(other, from, to))) return { kind: 'crash' };
      if (others.some((other) => propagation.lostBetween(other, slot, from, to))) {
        return { kind: 'loss' };
      }
      const waited = this.holdOrPause(slot, others, from, to);
      if (waited) {
        const lag = Math.max(0, answeredAt - Math.max(waited.since, origin.at));
        return { kind: 'lag', lag, waited: waited.kind === 'hold' ? 'held' : 'paused' };
      }
    }
    return { kind: 'lag' };
  }

  private werePartitioned(a: Slot, b: Slot, from: Micros, to: Micros): boolean {
    const isCut =
      this.cutIntervals.partitionBetween(a, b, from, to) || this.blockBetween(a, b, from, to);
    return isCut !== undefined || this.wasDown(b, from, to);
  }

  blockBetween(a: Slot, b: Slot, from: Micros, to: Micros): FaultInterval | undefined {
    return this.faultIntervals.findBetweenHosts('block', this.hostOf(a), this.hostOf(b), from, to);
  }

  /**
   * Finds a fault that delayed messages between the times `from` and `to`. There are two kinds: a
   * pause of the replica `slot` or of one of `others`, and a "hold", in which the network keeps
   * back messages to `slot`.
   */
  private holdOrPause(
    slot: Slot,
    others: readonly Slot[],
    from: Micros,
    to: Micros,
  ): FaultInterval | undefined {
    const { faultIntervals } = this;
    const here = this.hostOf(slot);
    for (const there of others.map((other) => this.hostOf(other))) {
      const found =
        faultIntervals.findBetweenHosts('hold', there, here, from, to) ??
        faultIntervals.findBetweenHosts('pause', there, -1, from, to);
      if (found) return found;
    }
    return faultIntervals.findBetweenHosts('pause', here, -1, from, to);
  }

  wasDown(slot: Slot, from: Micros, to: Micros): boolean {
    return this.outages[slot]!.some((outage) => outage.from <= to && outage.to >= from);
  }

  private holder(slot: Slot): { readonly holder: ReplicaId } {
    return { holder: this.world.slots[slot]!.replica };
  }
}
