import { displayedDataOf } from '../../app/run/focus.ts';
import type { State } from '../../app/state/state.ts';

/**
 * Returns whether the displayed service runs flows or is called by them. A flow is a request that
 * is handled in stages, by calling other services.
 */
export function hasFlows({ scenario }: State): boolean {
  const { isFlow, isBehindFlows } = displayedDataOf(scenario);
  return isFlow || isBehindFlows;
}
