import { RequestJudge } from '../measure/outcomes/judge.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { FaultTimeline } from './fault-timeline.ts';

/**
 * Creates a `RequestJudge`, which classifies the outcome of each request, for the simulation's
 * current state. Also returns the timeline of faults that the judge uses.
 */
export function createRequestJudge({ scenario, requests, played, now }: Simulation) {
  const timeline = new FaultTimeline(scenario, requests.measurer.world, played);
  const { wasDown, partitionAt, nextFaultAt } = timeline;
  const judge = new RequestJudge({ ...requests, now, wasDown, partitionAt, nextFaultAt });
  return { timeline, judge };
}
