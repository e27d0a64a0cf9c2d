import { createStore } from 'zustand/vanilla';
import { perApp } from '../../app/state/per-app.ts';
import type { Demo } from '../../engine/internal.ts';

/**
 * Returns the app's store of the demo that the user watched last. A demo is a prepared run of a
 * system (a model of a real service). The demo player updates the store.
 */
export const latestDemoStore = perApp(() => createStore<Demo | null>(() => null));
