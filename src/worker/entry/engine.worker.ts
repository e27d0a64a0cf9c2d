/** The script of every worker. It loads the role that the worker's name begins with. */
import { holdLifeline } from '../base/lifeline.ts';
import { listen } from '../run/run.worker.ts';
import type { WorkerRole } from '../base/trusted.ts';

declare const self: DedicatedWorkerGlobalScope;

const ROLES: Record<WorkerRole, () => Promise<{ listen(): (message: never) => void }>> = {
  // The opening waits for this one.
  run: async () => ({ listen }),
  check: () => import('../check/check.worker.ts'),
  tasks: () => import('../tasks/tasks.worker.ts'),
};

holdLifeline(self);

const listening = ROLES[self.name.split(' ')[0] as WorkerRole]().then((role) => role.listen());

self.addEventListener('message', ({ data }) => {
  // A rejection does not reach the page. An error event does, and the page then starts a new worker.
  listening.then((hear) => hear(data as never)).catch((error: unknown) => self.reportError(error));
});
