import type { StoreApi } from 'zustand/vanilla';
import { pageAfterOpening } from '../state/destinations.ts';
import type { State } from '../state/state.ts';

/**
 * Keeps the store's `page` in step with `panel`. A page is a panel that is shown instead of the
 * run. Code that sets `panel` to null therefore also closes the page, and the run is shown again.
 */
export function syncPageWithPanel(store: StoreApi<State>): void {
  store.subscribe((state) => {
    const page = pageAfterOpening(state.panel, state.page);
    if (page !== state.page) store.setState({ page });
  });
}
