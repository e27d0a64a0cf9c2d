import { createStore } from 'zustand/vanilla';
import { perApp } from '../../app/state/per-app.ts';

/** True while the teacher has left the form to solve the task on the map. */
export const isSolvingStore = perApp(() => createStore<boolean>(() => false));
