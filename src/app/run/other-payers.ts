import type { State } from '../state/state.ts';
import { displayedDataOf } from './focus.ts';

/**
 * Returns true if background clients pay from the balance that the map shows. That balance then
 * changes even when the user does nothing.
 */
export function hasBackgroundPayers({ scenario }: Pick<State, 'scenario'>): boolean {
  const focus = displayedDataOf(scenario);
  return (
    focus.valueKind === 'rupees' &&
    scenario.clients.some(
      ({ service, workload }) =>
        service === focus.service && workload?.keys.includes(focus.key) && workload.readShare < 1,
    )
  );
}
