import type { TaskWorkerFactory, TaskRequest } from '../../engine/internal.ts';
import { connectToWorker } from '../base/connect.ts';
import { startWorker } from '../base/open.ts';

export const openTaskWorker: TaskWorkerFactory = (onReply, onCrash) => {
  const connection = connectToWorker<TaskRequest>(startWorker('tasks'), onReply, onCrash);
  return { send: connection.ask, close: connection.close };
};
