/** Shows a lesson's prediction question (called a bet in the code), and afterwards its result. */

import { readingsIn } from '../../../engine/internal.ts';
import { builtInLesson } from '../../lesson/talks.ts';
import { useApp, useShell } from '../../../ui/kit/context.ts';
import { linkTerms } from '../../../ui/kit/terms.tsx';
import { Question, QuestionResult } from '../../../ui/story/question.tsx';
import {
  betQuestionText,
  gateText,
  optionText,
  readingText,
  lessonTextOf,
} from '../../lesson/views/lesson-text.ts';
import type { StepProps } from './step.ts';
import { SILENT } from '../../../ui/kit/announced.ts';

/**
 * How many runs with other seeds must have finished before their results are shown. Agreement among
 * fewer runs means little.
 */
const MIN_RUNS_SHOWN = 5;

export function BetOptions({ textContext, progress, lesson, step }: StepProps) {
  const { player } = useShell().app;
  const scenario = useApp((state) => state.scenario);
  const { bet: text } = textContext.text;
  const bet = step.bet!;
  return (
    <Question
      question={betQuestionText(textContext, lesson, bet)}
      options={bet.options.map((option) => optionText(textContext, lesson, option))}
      chosen={progress.chosenOption}
      onChoose={(index) => player.choose(index)}
      confirmLabel={step.gate ? gateText(textContext, scenario, step) : text.show}
    />
  );
}

export function BetResult({ textContext, progress, lesson, step }: StepProps) {
  const { store, actions } = useShell().app;
  const { bet: text } = textContext.text;
  const { options, answer } = step.bet!;
  const { chosenOption, otherSeedResults } = progress;
  const marked = progress.stepResults[progress.stepIndex];
  const right = options[marked?.right[0] ?? -1];
  if (!marked || !right) return <p className="story-caption">{text.marking}</p>;
  const own = chosenOption === null ? null : options[chosenOption]!;
  const isBuiltIn = builtInLesson(lesson.id) === lesson;
  const seeWhy = (): void => {
    const { violations, operations } = store.getState().summary;
    const userOperations = operations.filter((operation) => operation.byHand).map(({ id }) => id);
    if (violations.length > 0) actions.openPanel('why');
    else if (userOperations.length > 0) actions.openPanel('operations', userOperations);
    else actions.openPanel('feed');
  };
  const source = answer === undefined ? textContext.words.stage.runResult : text.answer;
  const reply = lessonTextOf(
    textContext,
    lesson,
    (own === right ? undefined : own?.feedback) ?? right.explanation,
  );
  return (
    <QuestionResult
      question={betQuestionText(textContext, lesson, step.bet!)}
      chosen={own && optionText(textContext, lesson, own)}
      isRight={own === right}
      answer={`${source}: ${optionText(textContext, lesson, right)}`}
    >
      {reply && <p className="lesson-reply">{linkTerms(reply, isBuiltIn)}</p>}
      {answer === undefined && (
        <>
          <p className="lesson-evidence">
            <span>
              {readingsIn(right.if)
                .map((name) => readingText(textContext, name, marked.readings))
                .join(' · ')}
            </span>{' '}
            <button type="button" className="link" data-slide="omit" onClick={seeWhy}>
              {textContext.words.verdict.seeWhy}
            </button>
          </p>
          {/*
           * Report how the step turns out with other seeds. The results arrive one by one, so
           * screen readers do not announce them.
           */}
          <p className="lesson-seeds" {...SILENT}>
            {otherSeedResults &&
              otherSeedResults.runs >= MIN_RUNS_SHOWN &&
              text.seeds(otherSeedResults)}
          </p>
        </>
      )}
    </QuestionResult>
  );
}
