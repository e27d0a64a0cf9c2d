/**
 * Defines how background tasks are loaded. Each task's code is loaded on demand, so that a worker
 * downloads only the code that it runs.
 */
import type { TaskTable } from '../../engine/internal.ts';

/**
 * Loads a factory that creates a table of tasks. Some tasks keep state, so each worker calls the
 * factory only once.
 */
export type TaskLoader = () => Promise<() => TaskTable>;

/**
 * Given a record of loaders, gives the type of each task by name. For example, the loader under
 * `sample` must load a table that contains a task named `sample`.
 */
export type TasksOf<Loaders extends Record<string, TaskLoader>> = {
  readonly [Name in keyof Loaders]: Loaders[Name] extends () => Promise<
    () => Readonly<Record<Name, infer Task extends TaskTable[string]>>
  >
    ? Task
    : never;
};

const load = async () => (await import('./core-tasks.ts')).createCoreTasks;

export const CORE_TASK_LOADERS = { sample: load, traceFile: load };
