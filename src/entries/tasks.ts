/**
 * Lists the tasks that the page can run in a background worker. Each task's name maps to the
 * function that loads the task's code.
 */
import { CORE_TASK_LOADERS } from '../worker/tasks/task-loaders.ts';
import type { TasksOf } from '../worker/tasks/task-loaders.ts';
import { COURSE_TASK_LOADERS } from '../course/task-loaders.ts';
import { TOOL_TASK_LOADERS } from '../tools/task-loaders.ts';
import { WHITEBOARD_TASK_LOADERS } from '../whiteboard/task-loaders.ts';

export const TASK_LOADERS = {
  ...CORE_TASK_LOADERS,
  ...COURSE_TASK_LOADERS,
  ...TOOL_TASK_LOADERS,
  ...WHITEBOARD_TASK_LOADERS,
};

/** The type of each background task that the page can run, by name. */
export type PageTasks = TasksOf<typeof TASK_LOADERS>;
