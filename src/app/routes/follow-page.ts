import type { StoreApi } from 'zustand/vanilla';
import { pageAfterOpening } from '../state/destinations.ts';
import type { State } from '../state/state.ts';

/**
 * Updates the store's `page` whenever `panel` changes. As a result, code that closes the panels
 * also closes the page, and the run is shown again.
 */
export function syncPageWithPanel(store: StoreApi<State>): void {
  store.subscribe((state) => {
    const page = pageAfterOpening(state.panel, state.page);
    if (page !== state.page) store.setState({ page });
  });
}
