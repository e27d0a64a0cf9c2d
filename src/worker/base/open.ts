import { Worker } from './trusted.ts';
import type { WorkerRole } from './trusted.ts';

/**
 * Starts a worker in the given role. The script's URL is relative to this file, so the app works
 * under any base path.
 */
export const startWorker = (name: WorkerRole) =>
  new Worker(new URL('../entry/engine.worker.ts', import.meta.url), { type: 'module', name });
