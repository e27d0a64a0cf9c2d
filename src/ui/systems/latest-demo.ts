import { createStore } from 'zustand/vanilla';
import { perApp } from '../../app/state/per-app.ts';
import type { Demo } from '../../engine/internal.ts';

/**
 * Returns an app's store for the demo that the user watched last. A demo is a prepared run of a
 * system, and the code that plays the demos sets this store.
 */
export const latestDemoStore = perApp(() => createStore<Demo | null>(() => null));
