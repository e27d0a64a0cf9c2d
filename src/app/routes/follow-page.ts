import type { StoreApi } from 'zustand/vanilla';
import { pageBehind } from '../state/destinations.ts';
import type { State } from '../state/state.ts';

/** Keeps `page` in step with `panel`, so that whatever closes the panels also brings the run back. */
export function followPage(store: StoreApi<State>): void {
  store.subscribe((state) => {
    const page = pageBehind(state.panel, state.page);
    if (page !== state.page) store.setState({ page });
  });
}
