/** Shows a notice when playback passes a request that was never sent because its client was busy. */
import type { StoreApi } from 'zustand/vanilla';
import type { State } from './state/state.ts';

export class SkippedRequests {
  private readonly store: StoreApi<State>;
  /**
   * How many skipped requests the user has been told about. Null disables these notices; they are enabled only for a
   * run opened from a file or share link.
   */
  private reported: number | null = null;

  constructor(store: StoreApi<State>) {
    this.store = store;
  }

  expect(): void {
    this.reported = 0;
  }

  forget(): void {
    this.reported = null;
  }

  check(): void {
    if (this.reported === null) return;
    const { slice, notice, lesson } = this.store.getState();
    const { skipped } = slice;
    const count = skipped?.count ?? 0;
    // Seeking back or switching runs can reduce the skipped count, so lower `reported` to match.
    this.reported = Math.min(this.reported, count);
    if (!skipped || count === this.reported || lesson) return;
    if (notice && notice.key !== 'skipped') return;
    this.reported = count;
    this.store.setState({ notice: { key: 'skipped', parameters: skipped } });
  }
}
