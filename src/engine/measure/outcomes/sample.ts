import type { Micros } from '../../model.ts';
import { nearestRankQuantile } from '../latency.ts';
import { isAnswer } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import type { SampleCounts } from './types.ts';

/** Counts requests that have ended or are overdue. Like the theorem, availability leaves out a replica that is down. */
export function countSample(judge: RequestJudge, requests: readonly AnyRequest[]): SampleCounts {
  const latencies: Micros[] = [];
  let down = 0;
  for (const request of requests) {
    const outcome = judge.outcomeWhenSettled(request);
    if (judge.wasReplicaDown(request, outcome)) down++;
    else if (isAnswer(outcome) && !judge.waitedForRepair(request))
      latencies.push(judge.endOf(request) - judge.dueAt(request));
  }
  return {
    answered: latencies.length,
    closed: requests.length - down,
    down,
    p50: nearestRankQuantile(new Float64Array(latencies).sort(), 0.5),
  };
}
