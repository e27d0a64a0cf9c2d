/**
 * Connects the code that simulates a run to the worker's messaging and clock. The full engine and
 * the queries are lazy-loaded, since the first screen does not need them.
 */
import { createRunMessageDispatcher } from './mailbox.ts';
import type { ToWorkerMessage } from '../shared/messages.ts';
import { createTaskScheduler } from '../base/later.ts';

declare const self: DedicatedWorkerGlobalScope;

export function createMessageHandler(): (message: ToWorkerMessage) => void {
  // Chain the queries' callbacks on `lastQuery`, so that they run in the order of the queries. Each
  // waits for an import, and imports may resolve in any order. Without the chain, an older query
  // could replace a newer one.
  let lastQuery = Promise.resolve();
  return createRunMessageDispatcher({
    loadFullEngine: async () => (await import('./full-engine.ts')).createSimulation,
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
    defer: createTaskScheduler(),
  });
}
