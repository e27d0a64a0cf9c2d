/** Tells the user of requests that were never sent, as the playhead passes them. */
import type { StoreApi } from 'zustand/vanilla';
import type { State } from '../state/state.ts';

export class SkippedRequests {
  private readonly store: StoreApi<State>;
  /** Null: the run on screen came from no file or link. */
  private reported: number | null = null;

  constructor(store: StoreApi<State>) {
    this.store = store;
  }

  /** A file or link was opened: none of its requests has been reported. */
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
    // There are fewer in another run, and before the moment that was reported.
    this.reported = Math.min(this.reported, count);
    if (!skipped || count === this.reported || lesson) return;
    // Another notice is read first.
    if (notice && notice.key !== 'skipped') return;
    this.reported = count;
    this.store.setState({ notice: { key: 'skipped', parameters: skipped } });
  }
}
