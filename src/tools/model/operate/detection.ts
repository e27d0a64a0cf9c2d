/**
 * Finds when each fault was detected. A fault is detected when an alert fires, or when a replica is
 * suspected to be down. Only alerts and suspicions that the fault could explain are considered, and
 * the earliest of them counts.
 */
import type { Measures } from '../../../engine/measure/measures.ts';
import { isSent } from '../../../engine/measure/outcomes/judge.ts';
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import type { Intervention } from '../../../engine/scenario/types.ts';
import type { Alert } from './alerts.ts';
import type { UnansweredReason } from './classes.ts';
import type { DueRequest } from './demand.ts';
import { ALERT_TICK_MICROS } from './targets.ts';
import { unreachableReasonAt, reasonWhenReachable } from './unanswered.ts';
import type { MonitoredSimulation } from './watch.ts';

/** Maps each kind of fault to the ways in which it can cause a consistency violation. */
const VIOLATION_CAUSES: Partial<Record<Intervention['kind'], readonly string[]>> = {
  cut: ['cut', 'lost-hint', 'rollback'],
  block: ['cut', 'lost-hint', 'rollback'],
  crash: ['crash', 'lost-hint', 'rollback'],
  hold: ['lag'],
  pause: ['lag'],
  storm: ['cut', 'loss', 'lag'],
  set: ['loss', 'lag'],
  skew: ['skew'],
};

/**
 * The reasons for which a request can fail even without a fault. A failure for one of these reasons
 * does not count as detecting a fault.
 */
const WITHOUT_FAULT = new Set<UnansweredReason>([
  'contention',
  'limit',
  'mode-switch',
  'client-busy',
  'unknown',
]);

/** Returns the reason why a request had no answer by `time`. */
function reasonAt(
  watch: MonitoredSimulation,
  { request, state, settledAt }: DueRequest,
  time: Micros,
): UnansweredReason {
  if (!isSent(request)) return watch.skippedRequests.get(request) ?? 'client-busy';
  if (state === 'unanswered' && settledAt <= time)
    return watch.outOfReach.get(request.id) ?? reasonWhenReachable(watch, request);
  if (request.invokedAt > time) return 'client-busy';
  const finishedAt = Math.min(time, settledAt);
  return (
    unreachableReasonAt(watch, request, finishedAt) ??
    reasonWhenReachable(watch, { ...request, finishedAt, why: 'timed-out' })
  );
}

/** Returns true if the fault could have caused the alert. */
function explains(
  watch: MonitoredSimulation,
  measures: Measures,
  due: readonly DueRequest[],
  fault: Intervention,
  alert: Alert,
): boolean {
  const { name, raisedAt } = alert;
  const isBetween = (time: Micros): boolean => time >= fault.at && time <= raisedAt;
  if (name === 'violation')
    return measures.violations.some(
      ({ time, cause }) => isBetween(time) && VIOLATION_CAUSES[fault.kind]?.includes(cause.kind),
    );
  // Skip `suspicion` alerts, which `detectionTimeOf` handles. Also skip clock skew: it drops no messages, so it cannot
  // explain lag or failed requests.
  if (name === 'suspicion' || fault.kind === 'skew') return false;
  // A split-brain alert does not count as detecting the fault. Its cause is not the fault itself,
  // but a forced takeover that followed it.
  if (name === 'splitBrain') return false;
  // The fault explains a lag alert if the lag began after the fault. Allow 1 s of slack, because
  // lag is sampled once a second.
  if (name === 'lag')
    return raisedAt - watch.ticks[raisedAt / ALERT_TICK_MICROS]!.replicationLag > fault.at - SECOND;
  const isOfHost = 'host' in fault || (fault.kind === 'set' && fault.path.startsWith('hosts.'));
  return due.some((dueRequest) => {
    const hasMissed =
      dueRequest.failedOrOverdueAt !== null && isBetween(dueRequest.failedOrOverdueAt);
    const isStalled =
      name === 'outage' &&
      dueRequest.dueAt < raisedAt &&
      dueRequest.settledAt > raisedAt - ALERT_TICK_MICROS;
    if (!hasMissed && !isStalled) return false;
    const reason = reasonAt(watch, dueRequest, raisedAt);
    return reason.startsWith('queue-') ? isOfHost : !WITHOUT_FAULT.has(reason);
  });
}

/**
 * Returns the time at which an alert or a failure detector first detected the fault, or null if
 * neither did before `until`.
 */
export function detectionTimeOf(
  watch: MonitoredSimulation,
  measures: Measures,
  due: readonly DueRequest[],
  alerts: readonly Alert[],
  fault: Intervention,
  until: Micros,
): Micros | null {
  const suspicion = watch.suspicions.all.find(
    ({ since, faultSince }) => faultSince !== null && faultSince >= fault.at && since < until,
  );
  const alert = alerts.find(
    (candidate) =>
      candidate.raisedAt >= fault.at &&
      candidate.raisedAt < (suspicion?.since ?? until) &&
      explains(watch, measures, due, fault, candidate),
  );
  return alert?.raisedAt ?? suspicion?.since ?? null;
}
