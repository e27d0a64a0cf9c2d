/**
 * The entry point of every Web Worker. The first word of the worker's name selects its role: `run`
 * simulates a run (`run/serve.ts`), `check` checks a history for consistency, and `tasks` runs
 * background tasks. Messages that arrive while the role's code is loading are handled afterwards,
 * in order.
 */
import { holdLivenessLock } from '../base/lifeline.ts';
import { createMessageHandler } from '../run/run.worker.ts';
import type { WorkerRole } from '../base/trusted.ts';

declare const self: DedicatedWorkerGlobalScope;

const ROLES: Record<
  WorkerRole,
  () => Promise<{ createMessageHandler(): (message: never) => void }>
> = {
  // The `run` role is bundled instead of lazy-loaded, because the first screen waits for it.
  run: async () => ({ createMessageHandler }),
  check: () => import('../check/check.worker.ts'),
  tasks: () => import('../tasks/tasks.worker.ts'),
};

holdLivenessLock(self);

const listening = ROLES[self.name.split(' ')[0] as WorkerRole]().then((role) =>
  role.createMessageHandler(),
);

self.addEventListener('message', ({ data }) => {
  // Report a failure as an error event, which makes the page start a new worker. An unhandled
  // rejection would not reach the page.
  listening
    .then((handle) => handle(data as never))
    .catch((error: unknown) => self.reportError(error));
});
