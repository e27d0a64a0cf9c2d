import { SECOND } from '../../model.ts';
import type { Micros } from '../../model.ts';
import { nearestRankQuantile } from '../latency.ts';
import { RequestCursor } from './cursor.ts';
import { isAnswer, settledAt } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import { RouteCounts } from './routes.ts';
import type { SideOf } from './routes.ts';
import type { OutcomeSecond } from './types.ts';

interface SecondBucket {
  readonly routes: RouteCounts;
  readonly latencies: Micros[];
  /** Kept while nothing changes, so that the worker can tell by identity which seconds it has sent. */
  summary: OutcomeSecond | null;
}

/** Availability and latency of the requests that were due in each second of the run. */
export class SecondsTally {
  private readonly cursor = new RequestCursor();
  private readonly seconds = new Map<Micros, SecondBucket>();
  private sideOf: SideOf | undefined;

  /** A second is split at each of the ascending `edges`, so that no part lies both inside and outside a window. */
  read(
    judge: RequestJudge,
    has: (request: AnyRequest) => boolean,
    sideOf: SideOf | undefined,
    edges: readonly Micros[],
  ): OutcomeSecond[] {
    const startOf = (request: AnyRequest): Micros => {
      const dueAt = judge.dueAt(request);
      return Math.max(dueAt - (dueAt % SECOND), edges.findLast((edge) => edge <= dueAt) ?? 0);
    };
    this.cursor.advance(judge.source, (request) => {
      if (has(request)) this.count(judge, request, startOf(request));
    });
    const open = new Set(this.cursor.pendingOperations.filter(has).map(startOf));
    const hasOtherSides = sideOf !== this.sideOf;
    this.sideOf = sideOf;
    return Array.from(this.seconds, ([at, second]) => {
      const { routes, latencies, summary } = second;
      const hasPendingRequests = open.has(at);
      if (summary?.hasPendingRequests === hasPendingRequests && !hasOtherSides) return summary;
      const p50 = summary
        ? summary.p50
        : nearestRankQuantile(new Float64Array(latencies).sort(), 0.5);
      return (second.summary = {
        at,
        hasPendingRequests,
        ...routes.sum(),
        p50,
        sides: routes.bySide(sideOf),
      });
    }).sort((a, b) => a.at - b.at);
  }

  private count(judge: RequestJudge, request: AnyRequest, at: Micros): void {
    const outcome = judge.outcomeWhenSettled(request);
    let second = this.seconds.get(at);
    if (!second)
      this.seconds.set(at, (second = { routes: new RouteCounts(), latencies: [], summary: null }));
    const { site } = judge.replicaOf(request);
    second.routes.add(
      request.place,
      site,
      isAnswer(outcome),
      judge.wasReplicaDown(request, outcome),
    );
    if (isAnswer(outcome)) second.latencies.push(settledAt(request) - judge.dueAt(request));
    second.summary = null;
  }
}
