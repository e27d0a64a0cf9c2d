import type { OperationRecord } from '../history/history.ts';
import { isDueInWindow, isLossAfterRepair } from '../measure/outcomes/membership.ts';
import type { OutcomeWindow } from '../measure/outcomes/types.ts';
import type { KeySubset } from '../measure/subset.ts';
import { outcomeCounterFor } from './outcomes.ts';
import type { Simulation } from '../simulation/simulation.ts';

/**
 * Returns the requests in a time window whose outcome is `lostWrite`. The search goes through the
 * list of lost writes, to avoid reading the whole history.
 */
export function lostWritesIn(
  simulation: Simulation,
  window: OutcomeWindow,
  keySubset?: KeySubset,
): OperationRecord[] {
  const { judge, includesRequest } = outcomeCounterFor(simulation, keySubset);
  const requests = judge.source;
  return requests.lostWrites
    .flatMap(({ version }) => requests.history.operation(version) ?? [])
    .filter((write) => includesRequest(write) && judge.outcome(write) === 'lostWrite')
    .filter(
      (write) =>
        isDueInWindow(window, judge.dueAt(write)) || isLossAfterRepair(judge, window, write),
    );
}
