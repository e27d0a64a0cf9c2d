import { showOnBoard } from '../../../app/state/board.ts';
import { boardRunAt } from '../../lesson/stories.ts';
import { endsOnTrying } from '../../lesson/talks.ts';
import { LinkButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import type { StepProps } from './step.ts';

/**
 * A link that opens the step's run on the whiteboard. It is omitted if the lesson's main button
 * already does that.
 */
export function TryLink({ textContext, lesson, progress: { stepIndex, talkMinutes } }: StepProps) {
  const { app } = useShell();
  const isMain = endsOnTrying(lesson) && stepIndex === lesson.steps.length - 1;
  const run = !isMain && talkMinutes === 0 && boardRunAt({ lesson, stepIndex });
  if (!run) return null;
  return (
    <p className="lesson-deeper lesson-try" data-slide="omit">
      <LinkButton onClick={() => showOnBoard(app, run)}>
        {textContext.text.lesson.tryIt}
        <ToolIcon kind="onward" />
      </LinkButton>
    </p>
  );
}
