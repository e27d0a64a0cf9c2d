/**
 * Measures the longest outage over all requests that were due, including those that failed, stalled
 * or were never sent.
 */
import { longestOutageInAnyStream } from '../../../engine/measure/outages.ts';
import { isSent } from '../../../engine/measure/outcomes/judge.ts';
import type { Micros } from '../../../engine/model.ts';
import type { UnansweredReason } from './classes.ts';
import type { DueRequest } from './demand.ts';
import { createDuringStallTest } from './stalls.ts';
import type { Stall } from './stalls.ts';
import { DEFAULT_ALERT_THRESHOLDS } from './targets.ts';
import { unreachableReasonAt } from './unanswered.ts';
import type { MonitoredSimulation } from './watch.ts';

type Reasons = readonly (UnansweredReason | null | undefined)[];

/**
 * The reasons for an unanswered request that amount to "no quorum was reachable". Lost messages and
 * an unreachable leader are not listed, because in those cases a quorum was still reachable.
 */
export const NO_QUORUM_REASONS: Reasons = [
  'replica-down',
  'replica-unreachable',
  'no-quorum',
  'service-unreachable',
  'partition-limit',
];

/**
 * Returns the time from which a request's wait counts as downtime, which is when the last of the
 * `excluded` reasons stopped applying to it. Returns null if an excluded reason applied until the
 * end of the wait.
 */
function countedSince(
  watch: MonitoredSimulation,
  dueRequest: DueRequest,
  excluded: Reasons,
): Micros | null {
  const { request, state, dueAt, settledAt } = dueRequest;
  if (excluded.length === 0) return dueAt;
  if (state === 'unanswered') {
    const reason = isSent(request)
      ? watch.outOfReach.get(request.id)
      : watch.skippedRequests.get(request);
    if (excluded.includes(reason)) return null;
    if (!isSent(request) || request.invokedAt === dueAt) return dueAt;
  }
  const epochs = watch.connectivity.during(dueAt, settledAt);
  const last = epochs.findLastIndex(({ since }) =>
    excluded.includes(unreachableReasonAt(watch, request, since)),
  );
  return last < 0 ? dueAt : (epochs[last + 1]?.since ?? null);
}

/**
 * Returns the longest outage among `requests`, not counting the time in which they failed for an
 * `excluded` reason.
 */
export function longestDowntime(
  watch: MonitoredSimulation,
  requests: readonly DueRequest[],
  stalls: readonly Stall[],
  excluded: Reasons = [],
): Micros {
  const isInStall = createDuringStallTest(stalls);
  const hasFailed = (dueRequest: DueRequest): boolean => {
    const { request, state, settledAt } = dueRequest;
    if (state === 'unanswered' || isInStall(dueRequest)) return true;
    // A request that has not been sent is still queued in a waiting room. Outside a stall, that
    // wait counts as latency and not as a failure.
    if (!isSent(request)) return false;
    const waited = settledAt - request.invokedAt;
    const least = DEFAULT_ALERT_THRESHOLDS.outage;
    return (
      settledAt > request.deadline ||
      (waited >= least && waited >= watch.baseline.stallThreshold(request, least))
    );
  };
  const spans = requests.flatMap((request) => {
    const { place, service, replica, op } = request.request;
    const isHit = hasFailed(request);
    if (!isHit && request.state === 'waiting') return [];
    const since = isHit ? countedSince(watch, request, excluded) : request.dueAt;
    const invokedAt = since ?? request.dueAt;
    const finishedAt = since === null ? request.dueAt : request.waitedUntil;
    return {
      place,
      service,
      replica,
      op,
      invokedAt,
      finishedAt,
      isFailed: isHit && since !== null,
    };
  });
  spans.sort((a, b) => a.invokedAt - b.invokedAt);
  return longestOutageInAnyStream(spans, ({ isFailed }) => isFailed).duration;
}
