import { showOnWhiteboard } from '../../../app/state/board.ts';
import { whiteboardRunForStep } from '../../lesson/stories.ts';
import { endsWithTryItYourself } from '../../lesson/talks.ts';
import { LinkButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import type { LessonStepProps } from './step.ts';

/**
 * A link that opens the step's run on the whiteboard. It is omitted if the lesson's main button
 * already does that.
 */
export function TryOnWhiteboardLink({
  textContext,
  lesson,
  progress: { stepIndex, talkMinutes },
}: LessonStepProps) {
  const { app } = useShell();
  const isMain = endsWithTryItYourself(lesson) && stepIndex === lesson.steps.length - 1;
  const run = !isMain && talkMinutes === 0 && whiteboardRunForStep({ lesson, stepIndex });
  if (!run) return null;
  return (
    <p className="lesson-deeper lesson-try" data-slide="omit">
      <LinkButton onClick={() => showOnWhiteboard(app, run)}>
        {textContext.text.lesson.tryIt}
        <ToolIcon kind="onward" />
      </LinkButton>
    </p>
  );
}
