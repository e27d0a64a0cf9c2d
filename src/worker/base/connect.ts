import { closeWorker } from './lifeline.ts';

export interface Connection<Question> {
  readonly ask: (question: Question, transfer?: ArrayBuffer[]) => void;
  readonly close: () => void;
}

/** Starts a worker. `hear` receives its messages; `died` is called on a crash, but not on `close`. */
export type OpenConnection<Question, Answer> = (
  hear: (message: Answer) => void,
  died: (detail: string) => void,
) => Connection<Question>;

export function connect<Question>(
  worker: Worker,
  hear: (message: never) => void,
  died: (detail: string) => void,
): Connection<Question> {
  worker.addEventListener('message', (event) => hear(event.data as never));
  worker.addEventListener('error', (event) => died(event.message));
  return {
    ask: (question, transfer = []) => worker.postMessage(question, transfer),
    close: () => closeWorker(worker),
  };
}
