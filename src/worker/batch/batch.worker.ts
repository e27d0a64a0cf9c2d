import { answerTask } from '../../engine/internal.ts';
import type { TaskQuestion } from '../../engine/internal.ts';
import { holdLifeline } from '../base/lifeline.ts';
import { examiner } from './examine.ts';
import type { ToExaminer } from './examine.ts';
import { searchForBug } from './bug-search.ts';
import { measureExperiment } from './measure.ts';
import type { FromTrial, ToTrial } from './messages.ts';
import { watcher } from './watch.ts';
import type { WatchQuestion } from './watch.ts';
import { runSamples } from './sample.ts';

declare const self: DedicatedWorkerGlobalScope;

holdLifeline(self);

const post = (message: FromTrial): void => self.postMessage(message, []);

const examine = examiner();
const watch = watcher();

type Question = ToTrial | ToExaminer | TaskQuestion | WatchQuestion;

function begin(question: Question): void {
  if (question.kind === 'hunt') searchForBug(question, post);
  else if (question.kind === 'measure') measureExperiment(question, post, () => performance.now());
  else if (question.kind === 'sample') runSamples(question, post);
  else if (question.kind === 'watch') self.postMessage(watch(question), []);
  else if (question.kind === 'task') answerTask(question, (answer) => self.postMessage(answer, []));
  else examine(question, (answer) => self.postMessage(answer, []));
}

self.addEventListener('message', ({ data }: MessageEvent<Question>) => {
  // Wait until this worker holds the Web Lock that lets the page detect its death (lifeline.ts), because a batch blocks
  // the event loop. To wait, request a second lock, which is granted after the first.
  const held = navigator.locks
    ?.request(`${self.name} begins`, () => undefined)
    .catch(() => undefined);
  void Promise.resolve(held).then(() => begin(data));
});
