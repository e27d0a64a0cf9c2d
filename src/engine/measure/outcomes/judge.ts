/**
 * Decides the outcome of each request, such as correct, stale read, lost write or timed out. It
 * combines the history with the findings of the checkers and meters; docs/measures.md defines the
 * outcomes.
 *
 * A request gets its outcome when it "settles", that is, when it completes or is skipped. After
 * that, the outcome changes only if a confirmed write is lost.
 *
 * A request is "due" when its client wants to send it. A request that has to wait in a queue is
 * invoked later than it was due.
 */
import { binarySearchFirst } from '../../bisect.ts';
import type { OperationMap } from '../../history/by-operation.ts';
import { balanceInReply } from '../../history/history.ts';
import type { OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import type { RequestLog, UnsentRequest } from '../../history/request-log.ts';
import type { Micros, OperationId, VersionId } from '../../model.ts';
import type { Measurer } from '../measurer.ts';
import type { FoundViolation, LostWrite } from '../measures.ts';
import type { SideOfSite } from './places.ts';
import { MIN_LABELLED_FAULT_MICROS } from './types.ts';
import type { JudgedRequest, RequestOutcome } from './types.ts';

/** A request that was sent, or one that was skipped or is still queued. */
export type AnyRequest = OperationRecord | UnsentRequest;

/** The records of a run from which the outcomes of its requests are decided. */
export interface RequestSource {
  readonly history: History;
  readonly log: RequestLog;
  readonly queued: readonly UnsentRequest[];
  readonly firstTries: OperationMap<OperationId>;
  readonly lostWrites: readonly LostWrite[];
  readonly measurer: Pick<
    Measurer,
    | 'world'
    | 'foundViolations'
    | 'staleness'
    | 'missedNewerWrite'
    | 'lackedBy'
    | 'newestMissed'
    | 'writesAtRisk'
    | 'wallets'
  >;
}

/** A time span in which the network was partitioned into the same sides. */
export interface PartitionSpan {
  readonly since: Micros;
  readonly until: Micros;
  readonly sideOf: SideOfSite;
}

export interface RequestJudgeInput extends RequestSource {
  readonly now: Micros;
  /** Returns true if the host was crashed or paused at any time between `from` and `to`. */
  readonly wasDown: (host: number, from: Micros, to: Micros) => boolean;
  /**
   * Returns the partition that was active at the given time. The result's time span lasts for as
   * long as the sides stayed the same.
   */
  readonly partitionAt: (at: Micros) => PartitionSpan | undefined;
  /**
   * Returns the first time, at or after `at`, when a period of faults begins. Returns Infinity if
   * there is none.
   */
  readonly nextFaultAt: (at: Micros) => Micros;
}

export const isSent = (request: AnyRequest): request is OperationRecord => 'id' in request;

/**
 * Returns true for an outcome that breaks consistency: a stale read, a lost write or another
 * anomaly.
 */
export const isAnomaly = (outcome: JudgedRequest['outcome']): boolean =>
  outcome === 'staleRead' || outcome === 'lostWrite' || outcome === 'otherAnomaly';

export const isAnsweredOutcome = (outcome: JudgedRequest['outcome']): boolean =>
  outcome === 'correct' || outcome === 'agreed' || outcome === 'unchecked' || isAnomaly(outcome);

/**
 * Returns the time at which a request completed or, if it was never sent, the time at which it was
 * due.
 */
export const finishOrDueTimeOf = (request: AnyRequest): Micros =>
  isSent(request) ? request.finishedAt : request.dueAt;

export class RequestJudge {
  source: RequestJudgeInput;
  /**
   * The violations, by the request that revealed each. A violation is left out if the wallet audit
   * has found that request's answer to be right.
   */
  readonly violations = new Map<OperationId, FoundViolation>();
  private violationsRead = 0;
  readonly losses = new Map<OperationId, LostWrite>();
  /**
   * For each version that some operation should have seen but missed, the first violation of this
   * kind. Violations that are due to replication lag are left out.
   */
  readonly firstViolationByVersion = new Map<VersionId, FoundViolation>();
  /**
   * A cache for `waitedForRepair`. For each partition, service, side and kind of request (read or
   * write), it records whether any such request was answered before the partition healed.
   */
  private readonly wasServed = new Map<string, boolean>();
  private readonly replicaLocations: ReadonlyMap<string, readonly { host: number; site: number }[]>;

  constructor(source: RequestJudgeInput) {
    const { services, slots } = source.measurer.world;
    this.replicaLocations = new Map(
      services.map((service) => [service.name, service.slots.map((slot) => slots[slot]!)]),
    );
    this.source = source;
    this.advance(source);
  }

  /**
   * Updates the judge to a later moment of the same run. The violations and lost writes in `source`
   * must extend those that were read so far.
   */
  advance(source: RequestJudgeInput): void {
    this.source = source;
    const { foundViolations, wallets } = source.measurer;
    while (this.violationsRead < foundViolations.length) {
      const violation = foundViolations.at(this.violationsRead++)!;
      const { kind, missed } = violation.cause;
      if (!wallets.audit.isExcused(violation.blame))
        this.violations.set(violation.blame, violation);
      if (missed !== undefined && kind !== 'lag' && !this.firstViolationByVersion.has(missed))
        this.firstViolationByVersion.set(missed, violation);
    }
    for (const lost of source.lostWrites.slice(this.losses.size))
      this.losses.set(lost.version, lost);
  }

  dueAt(request: AnyRequest): Micros {
    if (!isSent(request)) return request.dueAt;
    return this.source.log.queuedAt.get(request.id) ?? request.invokedAt;
  }

  replicaOf({ service, replica }: AnyRequest): { readonly host: number; readonly site: number } {
    return this.replicaLocations.get(service)![replica]!;
  }

  /** Returns the time at which the request ended, or the current time if it is still open. */
  endOf(request: AnyRequest): Micros {
    return isSent(request) && request.outcome === null
      ? this.source.now
      : finishOrDueTimeOf(request);
  }

  /**
   * Returns true if a request had to wait for a partition to be repaired. Two conditions must hold:
   * - The client wanted to send the request during the partition, and the request ended only after
   *   the repair.
   * - The client's side of the partition answered no request of the same kind (read or write) while
   *   the partition lasted.
   *
   * The second condition excludes a request that merely happened to be in flight at the repair, on
   * a side that was available all along.
   */
  waitedForRepair(request: AnyRequest): boolean {
    const { history, partitionAt } = this.source;
    const split = partitionAt(this.dueAt(request));
    if (!split || this.endOf(request) <= split.until) return false;
    // If the request was due only an instant before the partition healed, it would have ended
    // afterwards in any case. This happens when the user acts while the run is paused. Such a
    // request counts as having waited only if a replica on another side of the partition answered
    // it.
    const isAcross = (replica: number): boolean => {
      const { site } = this.replicaOf({ ...request, replica });
      return split.sideOf(site) !== split.sideOf(request.place);
    };
    if (split.until - this.dueAt(request) < MIN_LABELLED_FAULT_MICROS)
      return isSent(request) && (request.reply?.answeredBy.some(isAcross) ?? false);
    const kindOf = ({ service, place, op }: AnyRequest): string =>
      [split.since, service, split.sideOf(place), op.f === 'read'].join();
    const kind = kindOf(request);
    if (!this.wasServed.has(kind)) {
      const indexAt = (time: Micros): number =>
        binarySearchFirst(0, history.length, (at) => history.at(at)!.invokedAt >= time);
      const isServed = (record: OperationRecord): boolean =>
        isAnsweredOutcome(this.outcomeWhenSettled(record)) &&
        record.finishedAt <= split.until &&
        kindOf(record) === kind;
      let at = indexAt(split.since);
      let end = indexAt(split.until);
      while (at < end && !isServed(history.at(at)!)) at++;
      this.wasServed.set(kind, at < end);
    }
    return !this.wasServed.get(kind);
  }

  /**
   * Returns the outcome that a request had when it settled, or `timedOut` if it is still open. Only
   * the loss of a write can change the outcome later.
   */
  outcomeWhenSettled(request: AnyRequest): RequestOutcome {
    if (!isSent(request)) return 'notSent';
    const { id, outcome, service, op } = request;
    const { measurer } = this.source;
    if (outcome === 'unknown' || outcome === null) return 'timedOut';
    if (measurer.staleness(id)) return 'staleRead';
    // Check for a violation before checking for a refusal, because a refused write is an anomaly if
    // somebody had already read its value.
    if (this.violations.has(id)) return 'otherAnomaly';
    if (outcome === 'failed') return 'refused';
    const { audit } = measurer.wallets;
    if (audit.isAnomaly(id)) return 'otherAnomaly';
    const lacked = measurer.lackedBy(id);
    // `lacked` summarises the confirmed writes that the answer does not include. If all of them are
    // lost, the outcome is `agreed`, which is not an anomaly. If any survives, the answer is stale.
    // Stale reads returned above, so the request must be an update that was based on a stale value.
    if (lacked) return lacked.surviving > 0 ? 'otherAnomaly' : 'agreed';
    if (audit.findingOf(id)) return 'agreed';
    const { merges, wallets } = measurer.world;
    return merges?.(service, op.key) && !wallets?.get(service, op.key) ? 'unchecked' : 'correct';
  }

  outcome(request: AnyRequest): RequestOutcome {
    const first = this.outcomeWhenSettled(request);
    const isGone = isSent(request) && isAnsweredOutcome(first) && this.losses.has(request.id);
    return isGone && !this.isLegallyOverwritten(request) ? 'lostWrite' : first;
  }

  /**
   * Returns true for a blind write (a write that reads nothing) that was overwritten by a
   * concurrent blind write. This is not an anomaly, because the two writes can be linearized with
   * the winner last.
   */
  isLegallyOverwritten(write: OperationRecord): boolean {
    const lost = this.losses.get(write.id);
    if (write.op.f !== 'write' || lost?.cause !== 'concurrent-lww') return false;
    const { history } = this.source;
    let winner = history.operation(lost.replacedBy);
    // Count an operation as ended only if it had succeeded before `write` was lost. If later
    // outcomes counted too, the result would depend on when this method is called.
    const hadEnded = (record: OperationRecord): boolean =>
      record.outcome === 'ok' && record.finishedAt < lost.at;
    while (winner && winner.op.f !== 'write')
      winner = hadEnded(winner) ? this.writeReadBy(winner) : undefined;
    if (!winner || this.violations.has(write.id)) return false;
    return winner.outcome !== 'ok' || winner.finishedIndex > write.invokedIndex;
  }

  writeReadBy({ seen, invokedIndex }: OperationRecord): OperationRecord | undefined {
    const basis = seen && this.source.history.operation(seen.id);
    return basis && basis.invokedIndex < invokedIndex ? basis : undefined;
  }

  wasReplicaDown(request: AnyRequest, outcome: RequestOutcome): boolean {
    if (isAnsweredOutcome(outcome)) return false;
    const from = isSent(request) ? request.invokedAt : request.dueAt;
    return this.source.wasDown(this.replicaOf(request).host, from, this.endOf(request));
  }

  isRetried(request: AnyRequest): boolean {
    return isSent(request) && this.source.log.retried.get(request.id) === true;
  }

  /**
   * Returns the id of the first try of a retried request. All tries of the request share this id.
   */
  firstTryOf(request: AnyRequest): OperationId | undefined {
    return isSent(request) ? this.source.firstTries.get(request.id) : undefined;
  }

  /**
   * Returns the request's deadline, counted from the time at which it was due rather than from when
   * it was sent.
   */
  deadlineOf(request: AnyRequest): Micros {
    return request.deadline - (isSent(request) ? request.invokedAt - this.dueAt(request) : 0);
  }

  /** Returns true if a request that is still waiting has passed its deadline. */
  isOverdue(request: AnyRequest): boolean {
    return this.source.now > this.deadlineOf(request);
  }

  /**
   * Returns the write that an answer should have reflected but did not. If there are several, it
   * picks the best example to show.
   */
  writeMissedBy(record: OperationRecord): OperationRecord | undefined {
    const { measurer, history } = this.source;
    const lacked = measurer.lackedBy(record.id);
    if (lacked && lacked.surviving > 0) return lacked.example;
    if (measurer.staleness(record.id)) return measurer.newestMissed(record);
    const violation = this.violations.get(record.id);
    if (!violation) {
      const payment = measurer.wallets.audit.findingOf(record.id)?.payment;
      return payment === undefined ? lacked?.example : history.operation(payment);
    }
    const version = violation.versions.find((id) => id !== record.id && id !== record.seen?.id);
    return version === undefined ? undefined : history.operation(version);
  }

  /**
   * Returns the balance that an answer would show if it included the updates that it misses.
   */
  shouldBe(record: OperationRecord): number | undefined {
    const { measurer } = this.source;
    const finding = measurer.wallets.audit.findingOf(record.id);
    const change = finding?.correction ?? measurer.lackedBy(record.id)?.balanceChange ?? null;
    const shown = balanceInReply(record);
    return change === null || change === 0 || shown === null ? undefined : shown + change;
  }

  /**
   * Counts the writes in `losses` that a live replica still holds. That is possible only for
   * rolled-back writes, because other losses are reported only after the write is erased
   * everywhere.
   */
  countAtRisk(losses: readonly LostWrite[]): number {
    if (!losses.some(({ cause }) => cause === 'rollback')) return 0;
    const held = this.source.measurer.writesAtRisk(losses);
    return losses.filter(({ version }) => held.has(version)).length;
  }

  describe(request: AnyRequest, isWaiting = false): JudgedRequest {
    const { client, op } = request;
    const record = isSent(request) ? request : null;
    const outcome = isWaiting ? 'waiting' : this.outcome(request);
    const missedWrite = record && this.writeMissedBy(record);
    const shouldBe = record ? this.shouldBe(record) : undefined;
    const lostWrite = record && this.losses.get(record.id);
    const replacedBy = lostWrite && this.source.history.operation(lostWrite.replacedBy);
    const violation = record && this.violations.get(record.id);
    return {
      outcome,
      client,
      op,
      record,
      dueAt: this.dueAt(request),
      wasReplicaDown: outcome !== 'waiting' && this.wasReplicaDown(request, outcome),
      ...(missedWrite && { missedWrite }),
      ...(shouldBe !== undefined && { shouldBe }),
      ...(lostWrite && { lostWrite }),
      ...(lostWrite && this.countAtRisk([lostWrite]) > 0 && { isAtRisk: true }),
      ...(replacedBy && { replacedBy }),
      ...(violation && { violation }),
      ...(violation?.kind === 'backwards' && {
        witnesses: [...new Set(violation.edges.flatMap(({ from, to }) => [from, to]))].flatMap(
          (id) => this.source.history.operation(id) ?? [],
        ),
      }),
    };
  }
}
