import type { StoreApi } from 'zustand/vanilla';
import { pageAfterOpeningPanel } from '../state/destinations.ts';
import type { State } from '../state/state.ts';

/**
 * Updates the store's `page` whenever `panel` changes. A page is a full-screen panel that is shown
 * instead of the run. Setting `panel` to null thus closes the page too, and shows the run again.
 */
export function syncPageWithPanel(store: StoreApi<State>): void {
  store.subscribe((state) => {
    const page = pageAfterOpeningPanel(state.panel, state.page);
    if (page !== state.page) store.setState({ page });
  });
}
