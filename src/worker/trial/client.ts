/** Opens a trial: a worker that is asked once and, when it is done or nobody waits any more, closed. */
import { closeWorker } from '../base/lifeline.ts';
import type { FromExaminer, ToExaminer } from './examine.ts';
import type { FromTrial, ToTrial } from './messages.ts';
import { Worker } from '../base/trusted.ts';

/** `hear` gets its answers; `died` is called when it breaks, not when it is closed. Returns what closes it. */
export type OpenTrial = (
  question: ToTrial,
  hear: (message: FromTrial) => void,
  died: () => void,
) => () => void;

/** The same worker for lessons: it may be asked again and again, and answers in that order. */
export type OpenExaminer = (
  hear: (message: FromExaminer) => void,
  died: () => void,
) => { readonly ask: (question: ToExaminer) => void; readonly close: () => void };

/** Relative to this file, so any sub-path serves. */
function open(hear: (message: never) => void, died: () => void) {
  const worker = new Worker(new URL('./trial.worker.ts', import.meta.url), { type: 'module' });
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
