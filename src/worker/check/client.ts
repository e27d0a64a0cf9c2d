import type { FromJudge, ToJudge } from './messages.ts';
import { closeWorker } from '../base/lifeline.ts';
import { Worker } from '../base/trusted.ts';

export interface CheckerChannel {
  readonly ask: (question: ToJudge) => void;
  readonly close: () => void;
}

/** Starts a checker worker. `hear` receives its messages; `died` is called on a crash, but not on `close`. */
export type OpenJudge = (
  onMessage: (message: FromJudge) => void,
  died: (detail: string) => void,
) => CheckerChannel;

export const openJudge: OpenJudge = (onMessage, died) => {
  const worker = new Worker(new URL('./check.worker.ts', import.meta.url), { type: 'module' });
  worker.addEventListener('message', (event: MessageEvent<FromJudge>) => onMessage(event.data));
  worker.addEventListener('error', (event) => died(event.message));
  return {
    ask: (question) => worker.postMessage(question, []),
    close: () => closeWorker(worker),
  };
};
