import { displayedDataOf } from '../../app/run/focus.ts';
import type { State } from '../../app/state/state.ts';

export function hasFlows({ scenario }: State): boolean {
  const { isFlow, isBehindFlows } = displayedDataOf(scenario);
  return isFlow || isBehindFlows;
}
