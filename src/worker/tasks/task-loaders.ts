/**
 * Defines how background tasks are loaded. Each task's code is loaded on demand, so that a worker
 * downloads only the code that it runs.
 */
import type { TaskTable } from '../../engine/internal.ts';

/**
 * Loads the function that creates a table of tasks. Each worker calls that function only once,
 * because some tasks keep state.
 */
export type TaskLoader = () => Promise<() => TaskTable>;

/**
 * Maps a record of loaders to the types of their tasks. Each task's loader must load a table that
 * has a task of the same name.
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
