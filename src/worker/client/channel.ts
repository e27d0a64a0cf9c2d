import { Worker } from '../base/trusted.ts';
import type { FromWorker, ToWorker } from '../shared/messages.ts';
import { connect } from '../base/connect.ts';

export interface WorkerChannel {
  readonly post: (message: ToWorker, transfer: ArrayBuffer[]) => void;
  readonly close: () => void;
}

export type OpenChannel = (
  onMessage: (message: FromWorker) => void,
  died: () => void,
) => WorkerChannel;

export const openWorker: OpenChannel = (onMessage, died) => {
  const worker = new Worker(new URL('../run/engine.worker.ts', import.meta.url), {
    type: 'module',
  });
  const { ask, close } = connect<ToWorker>(worker, onMessage, died);
  return { post: ask, close };
};
