import { closeWorker } from './lifeline.ts';

export interface Connection<Question> {
  readonly ask: (question: Question, transfer?: ArrayBuffer[]) => void;
  readonly close: () => void;
}

/**
 * A function that starts a worker. `onMessage` receives the worker's messages. `died` is called if the
 * worker crashes, but not after `close`.
 */
export type OpenConnection<Question, Answer> = (
  onMessage: (message: Answer) => void,
  died: (detail: string) => void,
) => Connection<Question>;

/**
 * Attaches the callbacks to a running worker, and returns the functions that send it a message and
 * terminate it.
 */
export function connect<Question>(
  worker: Worker,
  onMessage: (message: never) => void,
  died: (detail: string) => void,
): Connection<Question> {
  worker.addEventListener('message', (event) => onMessage(event.data as never));
  worker.addEventListener('error', (event) => died(event.message));
  return {
    ask: (question, transfer = []) => worker.postMessage(question, transfer),
    close: () => closeWorker(worker),
  };
}
