/**
 * Summarises the outcomes of a group of requests over time, for one row (lane) of the `lanes` view.
 */
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { requestClassifierFor } from '../reading/results.ts';
import type { ResultCounts } from '../reading/results.ts';
import {
  answeringHostOf,
  createMinoritySidePredicate,
  contactedHostOf,
  isUnanswered,
} from './source.ts';
import type { MechanismSource } from './source.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';

export interface LaneInterval {
  /** The results of the requests that were sent during the interval. */
  readonly counts: ResultCounts;
  /**
   * The host that serves the requests. This is the host that last answered, unless the clients or
   * the voting rights have since moved to another host.
   */
  readonly host: string | null;
  readonly isCutOff: boolean;
}

const INTERVALS = 20;

/**
 * Divides the time from `since` until now into equal intervals, and summarises the requests in
 * each.
 */
export function laneIntervalsOf(
  { simulation }: MechanismSource,
  requests: readonly OperationRecord[],
  since: Micros,
): LaneInterval[] {
  const { count } = requestClassifierFor(simulation);
  const isCutOff = createMinoritySidePredicate(simulation);
  const length = (simulation.now + 1 - since) / INTERVALS;
  const groups = Array.from({ length: INTERVALS }, (): OperationRecord[] => []);
  for (const request of requests)
    groups[Math.floor((request.invokedAt - since) / length)]!.push(request);
  const handovers = playedInterventions(simulation.scenario, simulation.played)
    .filter((intervention) => intervention.kind === 'members')
    .toSorted((a, b) => a.at - b.at);
  // An unanswered write has no reply to say which host served it. `voterFor` guesses that host: it
  // takes the first voter named by the last membership change before the request.
  const voterFor = ({ service, invokedAt }: OperationRecord) =>
    handovers.findLast(
      (handover) => handover.at <= invokedAt && (handover.service ?? service) === service,
    )?.hosts[0];
  let asked: string | null = null;
  let host: string | null = null;
  return groups.map((own, at) => {
    for (const request of own) {
      if (request.outcome === 'ok' || contactedHostOf(simulation, request) !== asked)
        host = answeringHostOf(simulation, request);
      else if (request.op.f !== 'read' && isUnanswered(request)) host = voterFor(request) ?? host;
      asked = contactedHostOf(simulation, request);
    }
    return {
      counts: count(own),
      host,
      isCutOff: asked !== null && isCutOff(asked, since + (at + 0.5) * length),
    };
  });
}
