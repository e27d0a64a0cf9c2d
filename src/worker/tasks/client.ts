import { TaskRunner } from '../../engine/internal.ts';
import type { TaskRunnerOptions } from '../../engine/internal.ts';
import { openTaskWorker } from './open-worker.ts';
import type { PageTasks } from '../../entries/tasks.ts';

/**
 * The maximum number of task workers. More workers would cost more in memory and start-up time than
 * they save.
 */
const WORKERS_MAX = 8;

export type PageTaskRunner = TaskRunner<PageTasks>;

/**
 * Creates a runner for the page's background tasks. By default it uses up to one Web Worker per CPU
 * core.
 */
export const createTaskRunner = ({
  openWorker = openTaskWorker,
  maxWorkers = Math.min(globalThis.navigator?.hardwareConcurrency || 2, WORKERS_MAX),
  keepAlive = false,
}: Partial<TaskRunnerOptions> = {}): PageTaskRunner =>
  new TaskRunner({ openWorker, maxWorkers, keepAlive });
