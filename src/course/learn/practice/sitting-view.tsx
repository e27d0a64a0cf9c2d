/**
 * Shows a learner's attempt (a sitting) at a set of practice questions, and the summary at its end.
 */
import { useEffect, useState } from 'react';
import { Button, QuietButton, ToolButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import { Page } from '../../../ui/kit/page.tsx';
import { createTaskRunner } from '../../../worker/tasks/client.ts';
import { GoalStatusIcon } from '../../lesson/views/tick.tsx';
import { LessonLink } from './lesson-link.tsx';
import { PracticeQuestionView } from './question-view.tsx';
import { generateQuestion } from './set.ts';
import type { QuizAnswer, QuizAttempt, QuizController } from './sitting.ts';
import type { PracticeMessages } from './text/en.ts';

interface SittingProps {
  readonly text: PracticeMessages;
  readonly sitting: QuizAttempt;
}

export function QuizView({
  text,
  sitting,
  control,
  onLeave,
}: SittingProps & { readonly control: QuizController; readonly onLeave: () => void }) {
  const [runner] = useState(() => createTaskRunner({ maxWorkers: 1, keepAlive: true }));
  useEffect(() => runner.stop, [runner]);
  const { questions, answers, index, size } = sitting;
  const asked = questions[index]!;
  const isRetry = index >= size;
  const [from, total] = isRetry ? [size, questions.length - size] : [0, size];
  return (
    <Page title={text.page.title}>
      <div className="practice-sitting" data-kind={asked.kind}>
        <div className="practice-top">
          <b>{text.sitting[isRetry ? 'again' : 'position']({ number: index - from + 1, total })}</b>
          <Marks text={text} answers={answers.slice(from)} total={total} />
          <ToolButton aria-label={text.sitting.leave} onClick={onLeave}>
            <ToolIcon kind="close" />
          </ToolButton>
        </div>
        <PracticeQuestionView
          key={index}
          text={text}
          runner={runner}
          asked={asked}
          control={control}
          chosenId={answers[index]?.option ?? sitting.chosen}
        />
      </div>
    </Page>
  );
}

function Marks(props: {
  readonly text: PracticeMessages;
  readonly answers: readonly QuizAnswer[];
  readonly total: number;
}) {
  const { marks } = props.text.end;
  return (
    <span className="practice-marks">
      {Array.from({ length: props.total }, (_, index) => {
        const answer = props.answers[index];
        if (!answer) return <GoalStatusIcon key={index} status="open" />;
        return answer.isRight ? (
          <GoalStatusIcon key={index} status="met" label={marks.right} />
        ) : (
          <GoalStatusIcon key={index} status="wrong" label={marks.wrong} />
        );
      })}
    </span>
  );
}

const scoreOf = (answers: readonly QuizAnswer[]) => ({
  right: answers.filter(({ isRight }) => isRight).length,
  total: answers.length,
});

export function QuizScore({ text, sitting: { answers, size } }: SittingProps) {
  const retries = answers.slice(size);
  return (
    <>
      <Marks text={text} answers={answers} total={size} />
      <h3>{text.end.score(scoreOf(answers.slice(0, size)))}</h3>
      {retries.length > 0 && <p>{text.end.retries(scoreOf(retries))}</p>}
    </>
  );
}

export function QuizSummary({
  text,
  sitting,
  onMore,
}: SittingProps & { readonly onMore: () => void }) {
  const { actions } = useShell().app;
  const { questions, answers, setNumber } = sitting;
  const missed = questions.filter((_, index) => !answers[index]!.isRight);
  const lessons = [...new Set(missed.map((question) => generateQuestion(question).lesson))];
  return (
    <div className="practice-summary">
      {setNumber !== null && <p className="second">{text.end.set({ number: setNumber })}</p>}
      <QuizScore text={text} sitting={sitting} />
      <p>{lessons.length > 0 ? text.end.comesBack({ count: lessons.length }) : text.end.perfect}</p>
      {lessons.map((id) => (
        <LessonLink key={id} text={text} id={id} />
      ))}
      <div className="practice-buttons">
        <Button onClick={onMore}>{text.end.more}</Button>
        <QuietButton onClick={() => actions.openPanel('interview')}>
          {text.page.toInterview}
        </QuietButton>
      </div>
    </div>
  );
}
