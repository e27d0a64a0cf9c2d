import { SECOND } from '../../model.ts';
import type { Micros } from '../../model.ts';
import { nearestRankQuantile } from '../latency.ts';
import { RequestCursor } from './cursor.ts';
import { isAnswer, settledAt } from './judge.ts';
import type { AnyRequest, RequestJudge } from './judge.ts';
import { RouteCounts } from './routes.ts';
import type { SideOf } from './routes.ts';
import type { OutcomeSecond } from './types.ts';

interface Second {
  readonly routes: RouteCounts;
  readonly latencies: Micros[];
  /** Kept while nothing changes, so that the worker can tell by identity which seconds it has sent. */
  summary: OutcomeSecond | null;
}

/** Availability and latency for each second of the run. */
export class SecondsTally {
  private readonly cursor = new RequestCursor();
  private readonly seconds: Second[] = [];
  private sideOf: SideOf | undefined;

  read(
    judge: RequestJudge,
    has: (request: AnyRequest) => boolean,
    sideOf: SideOf | undefined,
  ): OutcomeSecond[] {
    this.cursor.advance(judge.source, (request) => {
      if (has(request)) this.count(judge, request);
    });
    const hasOtherSides = sideOf !== this.sideOf;
    this.sideOf = sideOf;
    // `flatMap` skips the holes, which are the seconds without a request.
    return this.seconds.flatMap((second, index) => {
      const { routes, latencies, summary } = second;
      if (summary && hasOtherSides) second.summary = { ...summary, sides: routes.bySide(sideOf) };
      return (second.summary ??= {
        at: index * SECOND,
        ...routes.sum(),
        p50: nearestRankQuantile(new Float64Array(latencies).sort(), 0.5),
        sides: routes.bySide(sideOf),
      });
    });
  }

  private count(judge: RequestJudge, request: AnyRequest): void {
    const at = settledAt(request);
    const outcome = judge.firstOutcome(request);
    const second = (this.seconds[Math.floor(at / SECOND)] ??= {
      routes: new RouteCounts(),
      latencies: [],
      summary: null,
    });
    const { site } = judge.replicaOf(request);
    second.routes.add(request.place, site, isAnswer(outcome), judge.isDown(request, outcome));
    if (isAnswer(outcome)) second.latencies.push(at - judge.dueAt(request));
    second.summary = null;
  }
}
