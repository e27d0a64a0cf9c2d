import type { Micros } from '../../model.ts';
import { nearestRankQuantile } from '../latency.ts';
import { isAnomaly, isAnsweredOutcome } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import type { AnswerCounts, RequestSummary } from './types.ts';

/**
 * Computes the availability and the median latency of requests that have ended or are overdue. As
 * in the CAP theorem, availability leaves out the requests to a replica that is down.
 */
export function summariseRequests(
  judge: RequestJudge,
  requests: readonly AnyRequest[],
): RequestSummary {
  const latencies: Micros[] = [];
  let down = 0;
  for (const request of requests) {
    const outcome = judge.outcomeWhenSettled(request);
    if (judge.wasReplicaDown(request, outcome)) down++;
    else if (isAnsweredOutcome(outcome) && !judge.waitedForRepair(request))
      latencies.push(judge.endOf(request) - judge.dueAt(request));
  }
  return {
    answered: latencies.length,
    closed: requests.length - down,
    down,
    p50: nearestRankQuantile(new Float64Array(latencies).sort(), 0.5),
  };
}

/**
 * Counts the answers among `requests` by their current outcome. A write that was confirmed and
 * later lost therefore counts as an anomaly.
 */
export function countAnswers(judge: RequestJudge, requests: readonly AnyRequest[]): AnswerCounts {
  const counts = { right: 0, agreed: 0, anomalous: 0 };
  for (const request of requests) {
    const outcome = judge.outcome(request);
    if (isAnomaly(outcome)) counts.anomalous++;
    else if (outcome === 'agreed') counts.agreed++;
    else if (outcome === 'correct') counts.right++;
  }
  return counts;
}
