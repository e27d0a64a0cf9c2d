/**
 * Keeps the running counts of request outcomes for one window, a time span such as the whole run or
 * one fault.
 *
 * The counts are incremental: each call reads only the requests and lost writes that are new. A
 * request is counted when it completes or is skipped. If a confirmed write is lost later, it is
 * moved from its earlier count to `lostWrite`.
 */
import type { OperationRecord } from '../../history/history.ts';
import { SECOND } from '../../model.ts';
import type { Micros, OperationId } from '../../model.ts';
import type { LostWrite } from '../measures.ts';
import { ExactQuantiles } from '../quantiles.ts';
import { RequestCursor } from './cursor.ts';
import { isAnomaly, isSent, finishOrDueTimeOf } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import {
  isAnsweredInWindow,
  isDueInWindow,
  isAnomalyAfterRepair,
  isLossAfterRepair,
} from './membership.ts';
import { AvailabilityBySite } from './places.ts';
import type { SideOfSite } from './places.ts';
import { ZERO_OUTCOME_COUNTS, REQUEST_OUTCOMES } from './types.ts';
import type { MedianLatencies, OutcomeVerdict, OutcomeWindow, Outcomes } from './types.ts';

export class WindowTally {
  readonly places = new AvailabilityBySite();
  /** The availability counts of the reads alone. Reads to a replica that was down are left out. */
  readonly reads = new AvailabilityBySite();
  private readonly judge: RequestJudge;
  private readonly includesRequest: (request: AnyRequest) => boolean;
  private readonly cursor: RequestCursor;
  private readonly counts = { ...ZERO_OUTCOME_COUNTS };
  private readonly latencies = { read: new ExactQuantiles(), write: new ExactQuantiles() };
  private readonly anomaliesBySecond: number[] = [];
  private readonly rolledBack: LostWrite[] = [];
  private lostWritesProcessed = 0;
  private retriedCount = 0;
  private repeats = 0;
  /**
   * The retried requests whose latest try counts as unanswered. Each is identified by the id of its
   * first try.
   */
  private readonly failedTries = new Set<OperationId | undefined>();
  // oxlint-disable-next-line no-unused-private-class-members -- It is read by destructuring.
  private foundAfter = 0;
  private answeredAtOnce = 0;
  private isNonLinearizable = false;
  private exampleAnomaly: { readonly record: OperationRecord; readonly rank: number } | null = null;

  constructor(
    judge: RequestJudge,
    includesRequest: (request: AnyRequest) => boolean,
    since: Micros = 0,
  ) {
    const { history } = judge.source;
    let from = history.length;
    while (from > 0 && history.at(from - 1)!.invokedAt >= since) from--;
    this.cursor = new RequestCursor(from);
    this.judge = judge;
    this.includesRequest = includesRequest;
  }

  /**
   * Returns the current counts. `window` must be the same as in the previous call, except that it
   * may have ended since.
   */
  read(window: OutcomeWindow, anomaliesOfRun = 0, sideOf?: SideOfSite): Omit<Outcomes, 'sides'> {
    const { judge, counts, places, latencies, exampleAnomaly, foundAfter } = this.advance(window);
    const { now, measurer, queued } = judge.source;
    const { answered, closed, down } = places.sum();
    const waiting = [...this.cursor.pendingOperations, ...queued].filter(
      (request) => this.includesRequest(request) && isDueInWindow(window, judge.dueAt(request)),
    );
    const bySide = places.bySide(sideOf);
    const hasWaitingSide = waiting.some((request) => sideOf && !(sideOf(request.place) in bySide));
    const repeats =
      this.repeats +
      waiting.filter((request) => this.failedTries.has(judge.firstTryOf(request))).length;
    const atRisk = judge.countAtRisk(this.rolledBack);
    let known = 0;
    return {
      ...counts,
      requests: REQUEST_OUTCOMES.reduce((sum, outcome) => sum + counts[outcome], 0),
      down,
      waiting: waiting.length,
      overdue: waiting.filter((request) => judge.isOverdue(request)).length,
      ...(hasWaitingSide && { hasWaitingSide }),
      ...(atRisk > 0 && { atRisk }),
      ...(repeats > 0 && { repeats }),
      ...(foundAfter > 0 && { foundAfter }),
      window,
      verdict: this.verdict(anomaliesOfRun),
      availability: { answered, closed },
      firstTry: this.retriedCount > 0 ? { answered: this.answeredAtOnce, closed } : null,
      byPlace: Array.from({ length: measurer.world.sites }, (_, site) =>
        places.sum((place) => place === site),
      ),
      latency: {
        count: latencies.read.length + latencies.write.length,
        p50: latencies.read.quantileWith(latencies.write, 0.5),
        p99: latencies.read.quantileWith(latencies.write, 0.99),
      },
      anomalySeries: Array.from(
        { length: Math.floor(now / SECOND) + 1 },
        (_, second) => (known += this.anomaliesBySecond[second] ?? 0),
      ),
      example: exampleAnomaly && judge.describe(exampleAnomaly.record),
    };
  }

  anomaliesIn(window: OutcomeWindow): number {
    return this.advance(window).counts.anomalies;
  }

  /** Returns the median latencies as of the latest call of `read`. */
  medians(): MedianLatencies {
    const { read, write } = this.latencies;
    return { read: read.quantile(0.5), write: write.quantile(0.5) };
  }

  private advance(window: OutcomeWindow): this {
    const { source } = this.judge;
    this.cursor.advance(source, (request) => this.countSettled(window, request));
    while (this.lostWritesProcessed < source.lostWrites.length)
      this.countLost(window, source.lostWrites[this.lostWritesProcessed++]!);
    return this;
  }

  private countSettled(window: OutcomeWindow, request: AnyRequest): void {
    if (!this.includesRequest(request)) return;
    const { judge, counts } = this;
    const outcome = judge.outcomeWhenSettled(request);
    const dueAt = judge.dueAt(request);
    const isDue = isDueInWindow(window, dueAt);
    if (isAnomaly(outcome) && isSent(request)) {
      // A `named` window is a time range chosen by a lesson or a system. An anomaly after its end
      // may reveal a write that was lost inside it. Such an anomaly therefore makes the window's
      // verdict "not linearizable", although it is not added to the window's counts.
      if (window.kind === 'named' && dueAt >= window.since) this.isNonLinearizable = true;
      if (!isDue && !isAnomalyAfterRepair(judge, window, request)) return;
      this.isNonLinearizable = true;
      this.countAnomaly(window, request.finishedAt, isDue);
      this.considerExampleAnomaly(request, false);
    } else if (!isDue) return;
    counts[outcome]++;
    if (!isDue) return;
    const isAnswered = isAnsweredInWindow(judge, window, request);
    const isDown = judge.wasReplicaDown(request, outcome);
    this.places.add(request.place, isAnswered, isDown);
    if (request.op.f === 'read' && !isDown) this.reads.add(request.place, isAnswered, false);
    const first = judge.firstTryOf(request);
    if (this.failedTries.delete(first)) this.repeats++;
    if (first !== undefined && !isAnswered && !isDown) this.failedTries.add(first);
    if (judge.isRetried(request)) this.retriedCount++;
    else if (isAnswered) this.answeredAtOnce++;
    if (isAnswered)
      this.latencies[request.op.f === 'read' ? 'read' : 'write'].add(
        finishOrDueTimeOf(request) - dueAt,
      );
  }

  private countLost(window: OutcomeWindow, loss: LostWrite): void {
    const { version, at, cause } = loss;
    const { judge, counts } = this;
    const write = judge.source.history.operation(version)!;
    if (!this.includesRequest(write)) return;
    const isDue = isDueInWindow(window, judge.dueAt(write));
    if (isDue && judge.isLegallyOverwritten(write)) counts.overwritten++;
    if (judge.outcome(write) !== 'lostWrite') return;
    const before =
      isDue || isAnomalyAfterRepair(judge, window, write) ? judge.outcomeWhenSettled(write) : null;
    if (before) counts[before]--;
    else if (!isLossAfterRepair(judge, window, write)) return;
    counts.lostWrite++;
    if (cause === 'rollback') this.rolledBack.push(loss);
    if (!before || !isAnomaly(before)) this.countAnomaly(window, at, isDue);
    this.considerExampleAnomaly(write, true);
  }

  private countAnomaly({ until }: OutcomeWindow, foundAt: Micros, isDue: boolean): void {
    if (until !== null && foundAt >= until) this.foundAfter++;
    const second = Math.floor(foundAt / SECOND);
    this.anomaliesBySecond[second] = (this.anomaliesBySecond[second] ?? 0) + 1;
    this.counts.anomalies++;
    if (!isDue) this.counts.later++;
  }

  /**
   * Makes `record` the example anomaly that is shown to the user, if it ranks higher than the
   * current example. An anomaly that a checker has proved ranks higher than one that it has not.
   * Ties go to the user's latest request. Between background requests, the earliest wins, so that
   * the example does not keep changing.
   */
  private considerExampleAnomaly(record: OperationRecord, isLost: boolean): void {
    const cause = this.judge.violations.get(record.id)?.cause;
    const isCausedByFault =
      cause !== undefined && (cause.kind !== 'lag' || cause.waited !== undefined);
    const missesOwnWrite =
      cause !== undefined &&
      this.judge.source.history.hasManualOperations &&
      this.judge.writeMissedBy(record)?.byHand === true;
    // The conditions below are listed from least to most important, and the anomaly's rank is the
    // last one that it meets. An anomaly caused by a fault ranks above ordinary lag, because a user
    // who has injected a fault wants to see its effect.
    const rank = [
      true,
      cause !== undefined,
      isLost,
      missesOwnWrite,
      isCausedByFault,
      isCausedByFault && missesOwnWrite,
      record.byHand,
      record.byHand && record.op.f !== 'read',
    ].lastIndexOf(true);
    const { exampleAnomaly } = this;
    const newer = record.finishedIndex - (exampleAnomaly?.record.finishedIndex ?? 0);
    if (!exampleAnomaly || (rank - exampleAnomaly.rank || (record.byHand ? newer : -newer)) > 0)
      this.exampleAnomaly = { record, rank };
  }

  private verdict(anomaliesOfRun: number): OutcomeVerdict {
    const { anomalies, correct, agreed, unchecked } = this.counts;
    if (anomalies > 0) return this.isNonLinearizable ? 'notLinearizable' : 'lostWrite';
    if (correct + agreed === 0) return unchecked > 0 ? 'unchecked' : 'noAnswers';
    return anomaliesOfRun > 0 ? 'noAnomaly' : 'linearizable';
  }
}
