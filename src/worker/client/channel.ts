import { startWorker } from '../base/open.ts';
import type { FromWorkerMessage, ToWorkerMessage } from '../shared/messages.ts';
import { connectToWorker } from '../base/connect.ts';

export interface WorkerChannel {
  readonly post: (message: ToWorkerMessage, transfer: ArrayBuffer[]) => void;
  readonly close: () => void;
}

export type OpenWorkerChannel = (
  onMessage: (message: FromWorkerMessage) => void,
  died: () => void,
) => WorkerChannel;

export const openRunWorker: OpenWorkerChannel = (onMessage, died) => {
  const { ask, close } = connectToWorker<ToWorkerMessage>(startWorker('run'), onMessage, died);
  return { post: ask, close };
};
