/** Questions to a worker that runs lessons, as promises. */
import type { Lesson, Marked, Readings, Sitting } from '../../engine/index.ts';
import type { OpenExaminer } from '../../worker/trial/client.ts';
import type { FromExaminer, ToExaminer } from '../../worker/trial/examine.ts';

/** One question to a worker of its own; the returned function closes it. Nothing is heard after that. */
export function inquire(
  open: OpenExaminer,
  question: ToExaminer | null,
  hear: (answer: FromExaminer) => void,
): { readonly ask: (question: ToExaminer) => void; readonly close: () => void } {
  let isWanted = true;
  const tell = (answer: FromExaminer): void => {
    if (isWanted) hear(answer);
  };
  const failed = (): void => tell({ kind: 'failed' });
  try {
    const line = open(tell, failed);
    if (question) line.ask(question);
    return {
      ask: line.ask,
      close: () => {
        isWanted = false;
        line.close();
      },
    };
  } catch {
    // There are no workers here.
    const ask = (): void => queueMicrotask(failed);
    ask();
    return { ask, close: () => (isWanted = false) };
  }
}

/** As many answers as `count`, then the worker is closed. Rejects if it fails. */
function collect(
  open: OpenExaminer,
  questions: readonly ToExaminer[],
  count: number,
): Promise<readonly FromExaminer[]> {
  return new Promise((resolve, reject) => {
    const answers: FromExaminer[] = [];
    const line = inquire(open, null, (answer) => {
      answers.push(answer);
      if (answer.kind !== 'failed' && answers.length < count) return;
      line.close();
      if (answer.kind === 'failed') reject(new Error('the lesson could not be run'));
      else resolve(answers);
    });
    for (const question of questions) line.ask(question);
  });
}

/** Each step of one lesson after the other. */
export async function marksOf(
  open: OpenExaminer,
  lessons: readonly Lesson[],
): Promise<ReadonlyMap<Lesson, readonly Marked[]>> {
  const questions = lessons.map((lesson) => ({ kind: 'walk', lesson }) as const);
  const answers = await collect(open, questions, lessons.flatMap(({ steps }) => steps).length);
  const marks = answers.flatMap((answer) => (answer.kind === 'marked' ? [answer.marked] : []));
  return new Map(lessons.map((lesson) => [lesson, marks.splice(0, lesson.steps.length)]));
}

/** The same readings of at least one run. */
export async function readingsOf(
  open: OpenExaminer,
  names: readonly string[],
  sittings: readonly Sitting[],
): Promise<readonly Readings[]> {
  const questions = sittings.map(
    (sitting) => ({ kind: 'read', names, sitting, before: null }) as const,
  );
  const answers = await collect(open, questions, sittings.length);
  return answers.flatMap((answer) => (answer.kind === 'read' ? [answer.readings] : []));
}
