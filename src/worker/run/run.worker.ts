/**
 * Connects the code that simulates a run to the worker's messaging and clock. The larger engines
 * and the queries are lazy-loaded, since the first screen does not need them.
 */
import { createRunMessageDispatcher } from './mailbox.ts';
import type { ToWorkerMessage } from '../shared/messages.ts';
import { createMacrotaskScheduler } from '../base/later.ts';

declare const self: DedicatedWorkerGlobalScope;

export function createMessageHandler(): (message: ToWorkerMessage) => void {
  // Each query waits for a dynamic import, and imports may resolve in any order. Chain the queries
  // on `lastQuery`, so that an older one cannot replace a newer one.
  let lastQuery = Promise.resolve();
  return createRunMessageDispatcher({
    loadEngine: {
      measured: async () => (await import('./measured-engine.ts')).measuredEngine,
      full: async () => (await import('./full-engine.ts')).fullEngine,
    },
    loadSystems: () => import('../../entries/systems.ts'),
    loadQueryRunner: (then) => {
      const loading = import('./queries.ts').catch(() => null);
      lastQuery = lastQuery
        .then(() => loading)
        .then((loaded) => then(loaded?.QueryRunner ?? null))
        .catch(() => then(null));
    },
    wallMs: () => performance.now(),
    post: (message, transfer) => self.postMessage(message, transfer),
    defer: createMacrotaskScheduler(),
  });
}
