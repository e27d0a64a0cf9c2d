import type { StoreApi } from 'zustand/vanilla';
import { pageBehind } from '../state/destinations.ts';
import type { State } from '../state/state.ts';

/**
 * Updates the store's `page` whenever `panel` changes, so that any code that closes the panels also
 * closes the page and shows the run again.
 */
export function followPage(store: StoreApi<State>): void {
  store.subscribe((state) => {
    const page = pageBehind(state.panel, state.page);
    if (page !== state.page) store.setState({ page });
  });
}
