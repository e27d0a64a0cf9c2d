/**
 * Some lessons answer a common question. They have two extra elements, which are defined here: the
 * short answer under the title, and a link to a full lesson on the topic.
 */
import { scriptedAnswerOf, builtInLesson } from '../../lesson/talks.ts';
import { sceneOfAnswer } from '../../content/answers/list.ts';
import { ANNOUNCED_PROPS } from '../../../ui/kit/announced.ts';
import { LinkButton } from '../../../ui/kit/buttons.tsx';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import { useLessonController } from '../../lesson/views/kit.ts';
import { lessonTextOf, lessonTitle } from '../../lesson/views/lesson-text.ts';
import type { LessonStepProps } from './step.ts';

export function AnswerText({ textContext, progress, lesson }: LessonStepProps) {
  // After the first step, hide the answer on narrow screens. It has been read by then, and the
  // diagram needs the space.
  return (
    <p
      className={`lesson-answer ${progress.stepIndex > 0 ? 'only-wide' : ''}`}
      {...ANNOUNCED_PROPS}
    >
      {linkGlossaryTerms(lessonTextOf(textContext, lesson, 'answer'))}
    </p>
  );
}

export function FullLessonLink({ textContext, lesson }: LessonStepProps) {
  const lessons = useLessonController();
  const deeper = builtInLesson(sceneOfAnswer(scriptedAnswerOf(lesson)!).deeper)!;
  return (
    <p className="lesson-deeper" data-slide="omit">
      <LinkButton onClick={() => lessons.start({ lesson: deeper, stepIndex: 0 })}>
        {textContext.text.lesson.deeper({ title: lessonTitle(textContext, deeper) })}
        <ToolIcon kind="onward" />
      </LinkButton>
    </p>
  );
}
