import { createStore } from 'zustand/vanilla';
import type { Run, JudgedRequest } from '../../engine/internal.ts';
import { perApp } from '../../app/state/per-app.ts';
import type { InspectView } from '../../ui/kit/feature.ts';

interface InspectState {
  /** The view that was shown last. The drawer reopens with this view. */
  readonly view: InspectView | null;
  /**
   * The request that the user wants explained. If null, the Why tab explains the request that the
   * run's caption quotes as an example.
   */
  readonly explainedRequest: { readonly run: Run; readonly request: JudgedRequest } | null;
}

export const inspectStoreOf = perApp(() =>
  createStore<InspectState>(() => ({ view: null, explainedRequest: null })),
);
