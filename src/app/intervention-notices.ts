/** Shows a notice when playback passes an intervention that did nothing or went wrong. */
import type { StoreApi } from 'zustand/vanilla';
import type { State } from './state/state.ts';

export class InterventionNotices {
  private readonly store: StoreApi<State>;
  private reported = 0;

  constructor(store: StoreApi<State>) {
    this.store = store;
  }

  reset(): void {
    this.reported = 0;
  }

  check(): void {
    const { slice, notice, lesson } = this.store.getState();
    const { count = 0, warning } = slice.interventionWarnings ?? {};
    // Seeking back lowers the count.
    this.reported = Math.min(this.reported, count);
    if (!warning || count === this.reported || lesson) return;
    if (notice && notice.key !== 'intervention') return;
    this.reported = count;
    const parameters = { ...warning, hosts: JSON.stringify(warning.hosts), others: count - 1 };
    this.store.setState({ notice: { key: 'intervention', parameters } });
  }
}
