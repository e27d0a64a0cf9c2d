/** A lane's outcomes over time. */
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { resultsOf } from '../reading/results.ts';
import type { ResultCounts } from '../reading/results.ts';
import { answererOf, cutOffAt, hostOf, isUnanswered } from './source.ts';
import type { MechanismSource } from './source.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';

export interface LaneInterval {
  /** Of the requests sent in it. */
  readonly counts: ResultCounts;
  /** The host that last answered, or the one that the clients or the votes have moved to since. */
  readonly host: string | null;
  readonly isCutOff: boolean;
}

const INTERVALS = 20;

/** Divides the time from `since` until now into equal intervals. */
export function intervalsOf(
  { simulation }: MechanismSource,
  requests: readonly OperationRecord[],
  since: Micros,
): LaneInterval[] {
  const { count } = resultsOf(simulation);
  const isCutOff = cutOffAt(simulation);
  const length = (simulation.now + 1 - since) / INTERVALS;
  const groups = Array.from({ length: INTERVALS }, (): OperationRecord[] => []);
  for (const request of requests)
    groups[Math.floor((request.invokedAt - since) / length)]!.push(request);
  const handovers = playedInterventions(simulation.scenario, simulation.played)
    .filter((one) => one.kind === 'members')
    .toSorted((a, b) => a.at - b.at);
  // No reply says where an unanswered write was due, but a change of voters does.
  const voterFor = ({ service, invokedAt }: OperationRecord) =>
    handovers.findLast(
      (handover) => handover.at <= invokedAt && (handover.service ?? service) === service,
    )?.hosts[0];
  let asked: string | null = null;
  let host: string | null = null;
  return groups.map((own, at) => {
    for (const one of own) {
      if (one.outcome === 'ok' || hostOf(simulation, one) !== asked)
        host = answererOf(simulation, one);
      else if (one.op.f !== 'read' && isUnanswered(one)) host = voterFor(one) ?? host;
      asked = hostOf(simulation, one);
    }
    return {
      counts: count(own),
      host,
      isCutOff: asked !== null && isCutOff(asked, since + (at + 0.5) * length),
    };
  });
}
