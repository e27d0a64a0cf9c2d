/**
 * Decides which requests are counted in a window, a time span such as the duration of a fault.
 * These are the requests that were due within the window, plus any later anomalies that the
 * window's faults caused.
 */
import type { OperationRecord } from '../../history/history.ts';
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { Micros } from '../../model.ts';
import type { ViolationCauseKind, FoundViolation, LostWrite } from '../measures.ts';
import { isAnomaly, isAnsweredOutcome } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import type { WindowFaultKind, OutcomeWindow } from './types.ts';

const SEPARATING_FAULTS: readonly WindowFaultKind[] = [
  'partition',
  'cut',
  'block',
  'hold',
  'crash',
  'pause',
];

/**
 * For each cause of an anomaly, the faults that can produce it. The causes that are not listed also
 * occur in a healthy system.
 */
const FAULTS_BY_CAUSE: Partial<
  Record<ViolationCauseKind | LostWrite['cause'], readonly WindowFaultKind[]>
> = {
  cut: ['partition', 'cut', 'block'],
  crash: ['crash'],
  skew: ['skew'],
  'lost-hint': SEPARATING_FAULTS,
};

export const isDueInWindow = ({ since, until }: OutcomeWindow, dueAt: Micros): boolean =>
  dueAt >= since && (until === null || dueAt < until);

/**
 * Returns true if a request counts as answered in a window. A request that was answered only after
 * a partition was repaired counts as unanswered in the window of that partition.
 */
export const isAnsweredInWindow = (
  judge: RequestJudge,
  window: OutcomeWindow,
  request: AnyRequest,
): boolean =>
  isAnsweredOutcome(judge.outcomeWhenSettled(request)) &&
  !(judge.endOf(request) >= (window.until ?? Infinity) && judge.waitedForRepair(request));

const explains = ({ faults }: OutcomeWindow, cause: keyof typeof FAULTS_BY_CAUSE): boolean =>
  FAULTS_BY_CAUSE[cause]?.some((kind) => faults.includes(kind)) ?? false;

/**
 * Returns true if two versions had already diverged at `repairedAt`, the time at which the faults
 * ended. They had if a write from before that time is an ancestor of one version but not of the
 * other.
 *
 * Ancestors are traced through the answers to the writes, because each answer names the version
 * that the write read. Only answers given before `knownAt` are used.
 */
function divergedBefore(
  judge: RequestJudge,
  repairedAt: Micros,
  knownAt: Micros,
  [newer, older]: readonly (OperationRecord | undefined)[],
): boolean {
  while (newer !== older) {
    if (!newer || (older && older.invokedIndex > newer.invokedIndex))
      [newer, older] = [older!, newer];
    if (newer.invokedAt < repairedAt) return true;
    if (!newer.seen || newer.finishedAt >= knownAt) return false;
    const isFirst = newer.seen.id === INITIAL_VERSION_ID;
    newer = judge.writeReadBy(newer);
    if (!newer && !isFirst) return false;
  }
  return false;
}

/**
 * Returns true if the time `dueAt` lies after the faults of `window` were repaired, and before the
 * next fault began. A request from after that belongs to the next fault's window, so that no
 * anomaly is counted twice.
 */
const isAfterRepair = (
  judge: RequestJudge,
  window: OutcomeWindow,
  dueAt: Micros,
): window is OutcomeWindow & { until: Micros } =>
  window.kind === 'fault' &&
  window.until !== null &&
  dueAt >= window.until &&
  dueAt < judge.source.nextFaultAt(window.until);

/**
 * Returns true if `record` was due after the faults of `window` had ended, but still got a wrong
 * answer because of them.
 */
export function isAnomalyAfterRepair(
  judge: RequestJudge,
  window: OutcomeWindow,
  record: OperationRecord,
): boolean {
  if (
    !isAfterRepair(judge, window, judge.dueAt(record)) ||
    !isAnomaly(judge.outcomeWhenSettled(record))
  )
    return false;
  const { id, seen, invokedAt, finishedAt, finishedIndex } = record;
  const { measurer, history } = judge.source;
  const stale = measurer.staleness(id);
  if (stale && invokedAt - stale.t < window.until) return true;
  const lacked = measurer.lackedBy(id);
  if (lacked && lacked.surviving > 0 && lacked.oldest.finishedAt < window.until) return true;
  const missed = judge.writeMissedBy(record);
  const blamesFault = (violation?: FoundViolation): boolean =>
    violation !== undefined &&
    violation.at <= finishedIndex &&
    explains(window, violation.cause.kind);
  if (blamesFault(judge.violations.get(id))) return true;
  if (!missed) return false;
  return (
    blamesFault(judge.firstViolationByVersion.get(missed.id)) ||
    divergedBefore(judge, window.until, finishedAt, [missed, seen && history.operation(seen.id)])
  );
}

/**
 * Returns true if `write` was due after the faults of `window` had ended, but was still lost
 * because of them.
 */
export function isLossAfterRepair(
  judge: RequestJudge,
  window: OutcomeWindow,
  write: OperationRecord,
): boolean {
  if (!isAfterRepair(judge, window, judge.dueAt(write)) || judge.outcome(write) !== 'lostWrite')
    return false;
  const { cause, at, replacedBy } = judge.losses.get(write.id)!;
  const withheld = judge.firstViolationByVersion.get(write.id);
  if (explains(window, cause)) return true;
  if (withheld && withheld.time <= at && explains(window, withheld.cause.kind)) return true;
  const winner = judge.source.history.operation(replacedBy);
  return winner !== undefined && divergedBefore(judge, window.until, at + 1, [write, winner]);
}
