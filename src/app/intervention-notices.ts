/** Shows a notice when playback passes an intervention that did nothing or went wrong. */
import type { StoreApi } from 'zustand/vanilla';
import type { State } from './state/state.ts';
import { inLesson } from './player/guided.ts';

export class InterventionNotices {
  private readonly store: StoreApi<State>;
  private reportedCount = 0;

  constructor(store: StoreApi<State>) {
    this.store = store;
  }

  reset(): void {
    this.reportedCount = 0;
  }

  showNewWarning(): void {
    const { summary, notice, guided } = this.store.getState();
    const { count = 0, warning } = summary.interventionWarnings ?? {};
    // `count` is the number of warnings up to the playhead, so it drops after a seek back. Lower
    // `reportedCount` to match.
    this.reportedCount = Math.min(this.reportedCount, count);
    if (!warning || count === this.reportedCount || inLesson({ guided })) return;
    if (notice && notice.key !== 'intervention') return;
    this.reportedCount = count;
    const parameters = { ...warning, hosts: JSON.stringify(warning.hosts), others: count - 1 };
    this.store.setState({ notice: { key: 'intervention', parameters } });
  }
}
