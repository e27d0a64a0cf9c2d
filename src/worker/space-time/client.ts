import { closeWorker } from '../base/lifeline.ts';
import type { FromDiagramWorker, ToDiagramWorker } from './messages.ts';
import { Worker } from '../base/trusted.ts';

export interface DiagramChannel {
  readonly ask: (question: ToDiagramWorker) => void;
  readonly close: () => void;
}

/** Starts the diagram worker. `hear` receives its messages; `died` is called on a crash, but not on `close`. */
export type OpenDiagramWorker = (
  onMessage: (message: FromDiagramWorker) => void,
  died: (detail: string) => void,
) => DiagramChannel;

export const openDiagramWorker: OpenDiagramWorker = (onMessage, died) => {
  const worker = new Worker(new URL('./diagram.worker.ts', import.meta.url), { type: 'module' });
  worker.addEventListener('message', (event: MessageEvent<FromDiagramWorker>) =>
    onMessage(event.data),
  );
  worker.addEventListener('error', (event) => died(event.message));
  return {
    ask: (question) => worker.postMessage(question, []),
    close: () => closeWorker(worker),
  };
};
