import { isSent } from '../measure/outcomes/judge.ts';
import { isOfWaiting, selectRequests } from '../measure/outcomes/select.ts';
import { WHOLE_RUN } from '../measure/outcomes/types.ts';
import type { JudgedRequest, OutcomeWindow, RequestFilter } from '../measure/outcomes/types.ts';
import { OutcomeCounter } from './outcomes.ts';
import type { OutcomeScope } from './outcomes.ts';
import type { Simulation } from './simulation.ts';

export interface RequestQuery extends RequestFilter {
  /** The most requests to describe. */
  readonly limit?: number;
}

export interface RequestList {
  readonly window: OutcomeWindow;
  readonly total: number;
  /** The user's own requests, then the others; each newest first. */
  readonly requests: readonly JudgedRequest[];
}

/** Lists the requests behind one figure of `countOutcomes`. */
export function listRequests(
  simulation: Simulation,
  { figure, side, place, wholeRun, limit }: RequestQuery,
  { part, named }: OutcomeScope = {},
): RequestList {
  const counter = new OutcomeCounter(simulation, part);
  const { judge, has, faults } = counter;
  const window = wholeRun ? WHOLE_RUN : counter.window(named);
  const partition = faults.latestPartition(window, simulation.now);
  const found = selectRequests(judge, window, figure).filter(
    (one) =>
      has(one) &&
      (place === undefined || one.place === place) &&
      (side === undefined || partition?.sideOf(one.place, judge.replicaOf(one).site) === side),
  );
  const requests = found
    .toReversed()
    .sort((a, b) => Number(isSent(b) && b.byHand) - Number(isSent(a) && a.byHand))
    .slice(0, limit)
    .map((one) => judge.describe(one, isOfWaiting(figure)));
  return { window, total: found.length, requests };
}
