/**
 * The extra elements of a lesson that answers a common question: the short answer under the title,
 * and a link to a full lesson on the topic.
 */
import { answerIn, builtInLesson } from '../../lesson/talks.ts';
import { sceneNamed } from '../../content/answers/list.ts';
import { ANNOUNCED } from '../../../ui/kit/announced.ts';
import { LinkButton } from '../../../ui/kit/buttons.tsx';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import { linkTerms } from '../../../ui/kit/terms.tsx';
import { useLessons } from '../../lesson/views/kit.ts';
import { lessonTextOf, titleOf } from '../../lesson/views/lesson-text.ts';
import type { StepProps } from './step.ts';

export function AnswerText({ textContext, progress, lesson }: StepProps) {
  // After the first step, hide the answer on narrow screens. It has been read by then, and the
  // diagram needs the space.
  return (
    <p className={`lesson-answer ${progress.stepIndex > 0 ? 'only-wide' : ''}`} {...ANNOUNCED}>
      {linkTerms(lessonTextOf(textContext, lesson, 'answer'))}
    </p>
  );
}

export function DeeperLink({ textContext, lesson }: StepProps) {
  const lessons = useLessons();
  const deeper = builtInLesson(sceneNamed(answerIn(lesson)!).deeper)!;
  return (
    <p className="lesson-deeper" data-slide="omit">
      <LinkButton onClick={() => lessons.start({ lesson: deeper, stepIndex: 0 })}>
        {textContext.text.lesson.deeper({ title: titleOf(textContext, deeper) })}
        <ToolIcon kind="onward" />
      </LinkButton>
    </p>
  );
}
