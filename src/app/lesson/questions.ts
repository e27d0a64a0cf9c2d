import type { Lesson, StepResult, LessonReadings, RunMoment } from '../../engine/index.ts';
import type { OpenExaminer } from '../../worker/batch/client.ts';
import type { FromExaminer, ToExaminer } from '../../worker/batch/examine.ts';

/** Starts a worker for lesson checks and sends it `question`, if given. `onAnswer` is never called after `close`. */
export function inquire(
  open: OpenExaminer,
  question: ToExaminer | null,
  onAnswer: (answer: FromExaminer) => void,
): { readonly ask: (question: ToExaminer) => void; readonly close: () => void } {
  let isWanted = true;
  const deliver = (answer: FromExaminer): void => {
    if (isWanted) onAnswer(answer);
  };
  const failed = (): void => deliver({ kind: 'failed' });
  try {
    const channel = open(deliver, failed);
    if (question) channel.ask(question);
    return {
      ask: channel.ask,
      close: () => {
        isWanted = false;
        channel.close();
      },
    };
  } catch {
    // The browser could not start a worker, so report every request as failed.
    const ask = (): void => queueMicrotask(failed);
    ask();
    return { ask, close: () => (isWanted = false) };
  }
}

/** Collects `count` answers, then closes the worker. Rejects if the worker fails. */
function collect(
  open: OpenExaminer,
  questions: readonly ToExaminer[],
  count: number,
): Promise<readonly FromExaminer[]> {
  return new Promise((resolve, reject) => {
    const answers: FromExaminer[] = [];
    const channel = inquire(open, null, (answer) => {
      answers.push(answer);
      if (answer.kind !== 'failed' && answers.length < count) return;
      channel.close();
      if (answer.kind === 'failed') reject(new Error('the lesson could not be run'));
      else resolve(answers);
    });
    for (const question of questions) channel.ask(question);
  });
}

export async function gradeLessons(
  open: OpenExaminer,
  lessons: readonly Lesson[],
): Promise<ReadonlyMap<Lesson, readonly StepResult[]>> {
  const questions = lessons.map((lesson) => ({ kind: 'walk', lesson }) as const);
  const answers = await collect(open, questions, lessons.flatMap(({ steps }) => steps).length);
  const marks = answers.flatMap((answer) => (answer.kind === 'marked' ? [answer.marked] : []));
  return new Map(lessons.map((lesson) => [lesson, marks.splice(0, lesson.steps.length)]));
}

/** Measures the named metrics once for each run and time in `sittings`, which must not be empty. */
export async function readingsOf(
  open: OpenExaminer,
  names: readonly string[],
  sittings: readonly RunMoment[],
): Promise<readonly LessonReadings[]> {
  const questions = sittings.map(
    (sitting) => ({ kind: 'read', names, sitting, before: null }) as const,
  );
  const answers = await collect(open, questions, sittings.length);
  return answers.flatMap((answer) => (answer.kind === 'read' ? [answer.readings] : []));
}
