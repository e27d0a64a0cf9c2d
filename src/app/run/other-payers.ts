import type { State } from '../state/state.ts';
import { focusOf } from './focus.ts';

/** True if background clients pay from the balance on the map, which then changes without the user. */
export function hasOtherPayers({ scenario }: Pick<State, 'scenario'>): boolean {
  const focus = focusOf(scenario);
  return (
    focus.valueKind === 'rupees' &&
    scenario.clients.some(
      ({ service, workload }) =>
        service === focus.service && workload?.keys.includes(focus.key) && workload.readShare < 1,
    )
  );
}
