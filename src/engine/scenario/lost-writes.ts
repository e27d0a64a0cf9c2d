import type { OperationRecord } from '../history/history.ts';
import { RequestJudge } from '../measure/outcomes/judge.ts';
import { isDueIn, isLaterLoss } from '../measure/outcomes/membership.ts';
import type { OutcomeWindow } from '../measure/outcomes/types.ts';
import { isInSubset } from '../measure/subset.ts';
import type { KeySubset } from '../measure/subset.ts';
import type { Simulation } from './simulation.ts';

/** The requests that a window counts as `lostWrite`, found without reading the whole history. */
export function lostWritesIn(
  { requests, now }: Simulation,
  window: OutcomeWindow,
  part?: KeySubset,
): OperationRecord[] {
  // Whether a host was down matters only for unanswered requests.
  const judge = new RequestJudge({ ...requests, now, wasDown: () => false });
  return requests.lostWrites
    .flatMap(({ version }) => requests.history.operation(version) ?? [])
    .filter((write) => (!part || isInSubset(part, write)) && judge.outcome(write) === 'lostWrite')
    .filter((write) => isDueIn(window, judge.dueAt(write)) || isLaterLoss(judge, window, write));
}
