import { closeWorker } from './lifeline.ts';

export interface WorkerConnection<Question> {
  readonly ask: (question: Question, transfer?: ArrayBuffer[]) => void;
  readonly close: () => void;
}

/**
 * A function that starts a worker. `onMessage` receives the worker's messages. `died` is called if the
 * worker crashes, but not after `close`.
 */
export type OpenWorkerConnection<Question, Answer> = (
  onMessage: (message: Answer) => void,
  died: (detail: string) => void,
) => WorkerConnection<Question>;

/**
 * Attaches the callbacks to a running worker, and returns the functions that send it a message and
 * terminate it.
 */
export function connectToWorker<Question>(
  worker: Worker,
  onMessage: (message: never) => void,
  died: (detail: string) => void,
): WorkerConnection<Question> {
  worker.addEventListener('message', (event) => onMessage(event.data as never));
  worker.addEventListener('error', (event) => died(event.message));
  return {
    ask: (question, transfer = []) => worker.postMessage(question, transfer),
    close: () => closeWorker(worker),
  };
}
