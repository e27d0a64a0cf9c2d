/** Shows a notice when playback passes a request that was never sent because its client was busy. */
import type { StoreApi } from 'zustand/vanilla';
import type { State } from './state/state.ts';
import { inLesson } from './player/guided.ts';

export class SkippedRequestNotices {
  private readonly store: StoreApi<State>;
  /**
   * The number of skipped requests that have been reported to the user, or null while reporting is
   * off. Reporting is on only for a run that was opened from a file or share link.
   */
  private reportedCount: number | null = null;

  constructor(store: StoreApi<State>) {
    this.store = store;
  }

  enable(): void {
    this.reportedCount = 0;
  }

  reset(): void {
    this.reportedCount = null;
  }

  notifyIfSkipped(): void {
    if (this.reportedCount === null) return;
    const { summary, notice, guided } = this.store.getState();
    const { skippedRequests } = summary;
    const count = skippedRequests?.count ?? 0;
    // Seeking back or switching runs can reduce the number of skipped requests. Lower
    // `reportedCount` to match, so that the next skipped request is reported.
    this.reportedCount = Math.min(this.reportedCount, count);
    if (!skippedRequests || count === this.reportedCount || inLesson({ guided })) return;
    if (notice && notice.key !== 'skipped') return;
    this.reportedCount = count;
    this.store.setState({ notice: { key: 'skipped', parameters: skippedRequests } });
  }
}
