import { closeWorker } from '../base/lifeline.ts';
import type { FromExaminer, ToExaminer } from './examine.ts';
import type { FromTrial, ToTrial } from './messages.ts';
import { Worker } from '../base/trusted.ts';

/**
 * Starts a batch worker on one request and returns a function that closes it. `hear` receives its messages; `died`
 * is called on a crash, but not on close.
 */
export type OpenTrial = (
  question: ToTrial,
  hear: (message: FromTrial) => void,
  died: () => void,
) => () => void;

/** Starts a batch worker for lessons. It accepts many requests and answers them in order. */
export type OpenExaminer = (
  hear: (message: FromExaminer) => void,
  died: () => void,
) => { readonly ask: (question: ToExaminer) => void; readonly close: () => void };

/** The worker's URL is relative to this file, so the app works under any base path. */
function open(hear: (message: never) => void, died: () => void) {
  const worker = new Worker(new URL('./batch.worker.ts', import.meta.url), { type: 'module' });
  worker.addEventListener('message', (event) => hear(event.data as never));
  worker.addEventListener('error', died);
  return {
    ask: (question: ToTrial | ToExaminer) => worker.postMessage(question, []),
    close: () => closeWorker(worker),
  };
}

export const openExaminer: OpenExaminer = open;

export const openTrial: OpenTrial = (question, hear, died) => {
  const { ask, close } = open(hear, died);
  ask(question);
  return close;
};
