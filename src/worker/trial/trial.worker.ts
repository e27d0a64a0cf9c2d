/** The trial's entry: gives it a clock and a line to the page. */
import { holdLifeline } from '../base/lifeline.ts';
import { examiner } from './examine.ts';
import type { ToExaminer } from './examine.ts';
import { hunt } from './hunt.ts';
import { measure } from './measure.ts';
import type { FromTrial, ToTrial } from './messages.ts';
import { sample } from './sample.ts';

declare const self: DedicatedWorkerGlobalScope;

holdLifeline(self);

const post = (message: FromTrial): void => self.postMessage(message, []);

const examine = examiner();

function begin(question: ToTrial | ToExaminer): void {
  if (question.kind === 'hunt') hunt(question, post);
  else if (question.kind === 'measure') measure(question, post, () => performance.now());
  else if (question.kind === 'sample') sample(question, post);
  else examine(question, (answer) => self.postMessage(answer, []));
}

self.addEventListener('message', ({ data }: MessageEvent<ToTrial | ToExaminer>) => {
  // Who makes runs hears nothing till they are made: the lifeline, asked for before, has to be held by then.
  const held = navigator.locks
    ?.request(`${self.name} begins`, () => undefined)
    .catch(() => undefined);
  void Promise.resolve(held).then(() => begin(data));
});
