import { setQuestionIdInUrl } from '../../app/routes/question-address.ts';
import { lessonControllerOf } from '../lesson/lessons.ts';
import type { App } from '../../app/state/app.ts';
import { findAnswerById, answerIdOf, lessonOfAnswer } from '../content/answers/list.ts';
import type { AnswerSubject } from '../content/answers/list.ts';
import { decodeLink } from '../../formats/link/link.ts';
import type { ShellContext } from '../../ui/kit/context.ts';

/** Starts the short lesson that demonstrates `subject`, such as a common question. */
export function openAnswer(
  { app, mainApp = app }: Pick<ShellContext, 'app' | 'mainApp'>,
  subject: AnswerSubject,
): void {
  const lesson = lessonOfAnswer(findAnswerById(answerIdOf(subject))!);
  lessonControllerOf(mainApp).start({ lesson, stepIndex: 0 });
}

/**
 * Opens the answer to the question whose id is in the URL. After a reload, the URL fragment already
 * restores the answer at its current step, so the answer is not started again.
 */
export function openQuestionFromUrl(app: App, id: string): void {
  const answer = findAnswerById(id);
  if (!answer) {
    app.store.setState({ notice: { key: 'address', parameters: { name: id.slice(0, 40) } } });
    return setQuestionIdInUrl(null);
  }
  const lesson = lessonOfAnswer(answer);
  const link = decodeLink(location.hash.slice(1));
  if (!link.ok || link.value.lesson?.source !== lesson.id)
    lessonControllerOf(app).start({ lesson, stepIndex: 0 });
}
