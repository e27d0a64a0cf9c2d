/** Decides the outcome of a request, from the history and the checkers' reports. */
import { firstWhere } from '../../bisect.ts';
import type { ByOperation } from '../../history/by-operation.ts';
import type { OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import type { RequestLog, UnsentRequest } from '../../history/request-log.ts';
import type { Micros, OperationId, VersionId } from '../../model.ts';
import type { Measurer } from '../measurer.ts';
import type { FoundViolation, LostWrite } from '../measures.ts';
import type { SideOf } from './places.ts';
import { INSTANT } from './types.ts';
import type { JudgedRequest, RequestOutcome } from './types.ts';

export type AnyRequest = OperationRecord | UnsentRequest;

export interface RequestSource {
  readonly history: History;
  readonly log: RequestLog;
  readonly queued: readonly UnsentRequest[];
  readonly firstTries: ByOperation<OperationId>;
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
  >;
}

export interface SplitSpan {
  readonly since: Micros;
  readonly until: Micros;
  readonly sideOf: SideOf;
}

export interface JudgeSource extends RequestSource {
  readonly now: Micros;
  /** True if the host was crashed or paused at any time from `from` to `to`. */
  readonly wasDown: (host: number, from: Micros, to: Micros) => boolean;
  /** The partition that was in force at a moment, with all the time for which it had those sides. */
  readonly partitionAt: (at: Micros) => SplitSpan | undefined;
  /** When the first fault window at or after a moment begins. It is infinite if there is none. */
  readonly nextFaultAt: (at: Micros) => Micros;
}

export const isSent = (request: AnyRequest): request is OperationRecord => 'id' in request;

export const isAnomaly = (outcome: JudgedRequest['outcome']): boolean =>
  outcome === 'staleRead' || outcome === 'lostWrite' || outcome === 'otherAnomaly';

export const isAnswer = (outcome: JudgedRequest['outcome']): boolean =>
  outcome === 'correct' || outcome === 'agreed' || outcome === 'unchecked' || isAnomaly(outcome);

export const settledAt = (request: AnyRequest): Micros =>
  isSent(request) ? request.finishedAt : request.dueAt;

export class RequestJudge {
  source: JudgeSource;
  readonly violations = new Map<OperationId, FoundViolation>();
  readonly losses = new Map<OperationId, LostWrite>();
  /** For a version, the first violation that missed it for a reason other than replication lag. */
  readonly firstViolationByVersion = new Map<VersionId, FoundViolation>();
  /** By partition, side and kind of request. */
  private readonly wasServed = new Map<string, boolean>();
  private readonly replicaLocations: ReadonlyMap<string, readonly { host: number; site: number }[]>;

  constructor(source: JudgeSource) {
    const { services, slots } = source.measurer.world;
    this.replicaLocations = new Map(
      services.map((service) => [service.name, service.slots.map((slot) => slots[slot]!)]),
    );
    this.source = source;
    this.advance(source);
  }

  /** Moves on to a later moment of the same run, whose reports must extend those read so far. */
  advance(source: JudgeSource): void {
    this.source = source;
    const { foundViolations } = source.measurer;
    // A violation blames the operation whose completion revealed it, so no operation is blamed twice.
    for (let at = this.violations.size; at < foundViolations.length; at++) {
      const violation = foundViolations.at(at)!;
      const { kind, missed } = violation.cause;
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

  /** When the request ended, or now if it is still open. */
  endOf(request: AnyRequest): Micros {
    return isSent(request) && request.outcome === null ? this.source.now : settledAt(request);
  }

  /**
   * True if a request was due during a partition and ended only after it, on a side that answered none of its kind
   * meanwhile. On any other side it was merely in flight.
   */
  waitedForRepair(request: AnyRequest): boolean {
    const { history, partitionAt } = this.source;
    const split = partitionAt(this.dueAt(request));
    if (!split || this.endOf(request) <= split.until) return false;
    // A paused run's actions are an instant apart. Then only an answer from across the cut has waited.
    const isAcross = (replica: number): boolean => {
      const { site } = this.replicaOf({ ...request, replica });
      return split.sideOf(site) !== split.sideOf(request.place);
    };
    if (split.until - this.dueAt(request) < INSTANT)
      return isSent(request) && (request.reply?.answeredBy.some(isAcross) ?? false);
    const kindOf = ({ service, place, op }: AnyRequest): string =>
      [split.since, service, split.sideOf(place), op.f === 'read'].join();
    const kind = kindOf(request);
    if (!this.wasServed.has(kind)) {
      const indexAt = (time: Micros): number =>
        firstWhere(0, history.length, (at) => history.at(at)!.invokedAt >= time);
      const isServed = (one: OperationRecord): boolean =>
        isAnswer(this.outcomeWhenSettled(one)) &&
        one.finishedAt <= split.until &&
        kindOf(one) === kind;
      let at = indexAt(split.since);
      let end = indexAt(split.until);
      while (at < end && !isServed(history.at(at)!)) at++;
      this.wasServed.set(kind, at < end);
    }
    return !this.wasServed.get(kind);
  }

  /** The outcome at the moment the request settled, or `timedOut` if it is open. Only the loss of a write can change it later. */
  outcomeWhenSettled(request: AnyRequest): RequestOutcome {
    if (!isSent(request)) return 'notSent';
    const { id, outcome, service, op } = request;
    const { measurer } = this.source;
    if (outcome === 'unknown' || outcome === null) return 'timedOut';
    if (measurer.staleness(id)) return 'staleRead';
    // This includes a refusal of a write that somebody had already read.
    if (this.violations.has(id)) return 'otherAnomaly';
    if (outcome === 'failed') return 'refused';
    const lacked = measurer.lackedBy(id);
    // A stale read was dealt with above, so this is an update that was made from a stale value.
    if (lacked) return lacked.surviving > 0 ? 'otherAnomaly' : 'agreed';
    return measurer.world.merges?.(service, op.key) ? 'unchecked' : 'correct';
  }

  outcome(request: AnyRequest): RequestOutcome {
    const first = this.outcomeWhenSettled(request);
    const isGone = isSent(request) && isAnswer(first) && this.losses.has(request.id);
    return isGone && !this.isLegallyOverwritten(request) ? 'lostWrite' : first;
  }

  /** True for a blind write that lost to a concurrent blind write, which a single order may place after it. */
  isLegallyOverwritten(write: OperationRecord): boolean {
    const lost = this.losses.get(write.id);
    if (write.op.f !== 'write' || lost?.cause !== 'concurrent-lww') return false;
    const { history } = this.source;
    let winner = history.operation(lost.replacedBy);
    // Read the winner as it was at the loss, so that the answer does not depend on when it is asked.
    const hadEnded = (one: OperationRecord): boolean =>
      one.outcome === 'ok' && one.finishedAt < lost.at;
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
    if (isAnswer(outcome)) return false;
    const from = isSent(request) ? request.invokedAt : request.dueAt;
    return this.source.wasDown(this.replicaOf(request).host, from, this.endOf(request));
  }

  isRetried(request: AnyRequest): boolean {
    return isSent(request) && this.source.log.retried.get(request.id) === true;
  }

  /** Identifies all the tries of a request that is retried. */
  firstTryOf(request: AnyRequest): OperationId | undefined {
    return isSent(request) ? this.source.firstTries.get(request.id) : undefined;
  }

  /** The deadline runs from when the request was due. */
  deadlineOf(request: AnyRequest): Micros {
    return request.deadline - (isSent(request) ? request.invokedAt - this.dueAt(request) : 0);
  }

  /** For a request that is still waiting. */
  isOverdue(request: AnyRequest): boolean {
    return this.source.now > this.deadlineOf(request);
  }

  /** The write that shows best what is wrong with an answer. */
  writeMissedBy(record: OperationRecord): OperationRecord | undefined {
    const { measurer, history } = this.source;
    const lacked = measurer.lackedBy(record.id);
    if (lacked && lacked.surviving > 0) return lacked.example;
    if (measurer.staleness(record.id)) return measurer.newestMissed(record);
    const violation = this.violations.get(record.id);
    if (!violation) return lacked?.example;
    const version = violation.versions.find((id) => id !== record.id && id !== record.seen?.id);
    return version === undefined ? undefined : history.operation(version);
  }

  /** The balance that an answer would show if it included the confirmed updates that it lacks. */
  shouldBe({ id, op, outcome, seen, data }: OperationRecord): number | undefined {
    const change = this.source.measurer.lackedBy(id)?.balanceChange ?? null;
    const shown = (op.f === 'update' && outcome === 'ok' ? data : seen?.data) ?? null;
    return change === null || change === 0 || shown === null ? undefined : shown + change;
  }

  /** How many of `losses` a live replica still holds. Only a rollback is known before the write is erased. */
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
