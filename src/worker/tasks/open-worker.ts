import type { OpenTaskWorker, TaskRequest } from '../../engine/internal.ts';
import { connect } from '../base/connect.ts';
import { Worker } from '../base/trusted.ts';

/** The worker's URL is relative to this file, so the app works under any base path. */
export const openTaskWorker: OpenTaskWorker = (onReply, onCrash) => {
  const worker = new Worker(new URL('./tasks.worker.ts', import.meta.url), { type: 'module' });
  const connection = connect<TaskRequest>(worker, onReply, onCrash);
  return { send: connection.ask, close: connection.close };
};
