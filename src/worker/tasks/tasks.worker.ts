import { serveTask } from '../../engine/internal.ts';
import type { TaskRequest, TaskTable } from '../../engine/internal.ts';
import { TASK_LOADERS } from '../../entries/tasks.ts';
import type { TaskLoader } from './task-loaders.ts';

declare const self: DedicatedWorkerGlobalScope;

export function createMessageHandler(): (request: TaskRequest) => void {
  const tables = new Map<TaskLoader, TaskTable>();

  async function tableOf(name: string): Promise<TaskTable> {
    const load: TaskLoader = TASK_LOADERS[name as keyof typeof TASK_LOADERS];
    const createTable = await load();
    const table = tables.get(load) ?? createTable();
    tables.set(load, table);
    return table;
  }

  async function serve(request: TaskRequest): Promise<void> {
    const tasks = await tableOf(request.name);
    // The page detects this worker's death through a Web Lock (see lifeline.ts). A task blocks the
    // event loop, so that lock must be held before one starts. Wait for it by requesting a second
    // lock, which is granted after the first.
    await navigator.locks?.request(`${self.name} begins`, () => undefined).catch(() => undefined);
    await serveTask(tasks, request, (reply) => self.postMessage(reply, []));
  }

  // Report a failed download to the page as an error event, just as if the worker's own script
  // could not be fetched.
  return (request) => void serve(request).catch((error: unknown) => self.reportError(error));
}
