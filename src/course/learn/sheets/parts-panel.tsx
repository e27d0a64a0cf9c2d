import { Fragment } from 'react';
import { lessonStepFragment } from '../../lesson/links.ts';
import { useActions, useApp, useShell } from '../../../ui/kit/context.ts';
import { findFeatureService } from '../../../ui/kit/registry.ts';
import { Panel } from '../../../ui/kit/panel/panel.tsx';
import { stepCaptionText, lessonTitle } from '../../lesson/views/lesson-text.ts';
import { RowButton } from '../../../ui/kit/buttons.tsx';
import {
  useLessonTextContext,
  useLessonController,
  useLessonProgress,
} from '../../lesson/views/kit.ts';
import { LessonShareLink } from './lesson-link.tsx';
import { ClosePanelOnMount } from './no-lesson.ts';

/**
 * The lesson's menu. It lists the steps so that the learner can jump to one, and offers to share,
 * print or leave the lesson.
 */
export function LessonMenuPanel() {
  const context = useLessonTextContext();
  const lessons = useLessonController();
  const actions = useActions();
  const scenario = useApp((state) => state.scenario);
  const shell = useShell();
  const progress = useLessonProgress();
  const { lesson, scenes, stepIndex: here, talkMinutes, stepResults } = progress;
  const present = findFeatureService('enterPresenterView');
  if (!lesson) return <ClosePanelOnMount />;
  if (!context) return null;
  const { lesson: text, menu } = context.text;
  const title = lessonTitle(context, lesson);
  // Hide the captions of the steps after the next bet (prediction question), since they would
  // reveal its answer.
  const bet = lesson.steps.findIndex((step, index) => step.bet && index >= here);
  const isRevealed = (index: number): boolean => bet < 0 || index <= bet;
  return (
    <Panel title={title}>
      {present && (
        <RowButton
          onClick={() => {
            actions.openPanel(null);
            present(shell);
          }}
        >
          <b>{context.text.hall.present}</b>
        </RowButton>
      )}
      {lesson.steps.map((step, index) => {
        const { part } = scenes[index]!;
        const isFirst = part !== scenes[index - 1]?.part;
        return (
          <Fragment key={index}>
            {isFirst && <h3 className="panel-group">{text.parts[part]}</h3>}
            <RowButton
              className="learn-step"
              aria-current={index === here ? 'step' : undefined}
              onClick={() => lessons.start({ lesson, stepIndex: index }, talkMinutes)}
            >
              {isRevealed(index) || step.exercise
                ? stepCaptionText(
                    context,
                    { lesson, step, scenario, isDone: index < here },
                    stepResults[index]?.readings ?? null,
                  )
                : text.later({ stepNumber: index + 1 })}
            </RowButton>
          </Fragment>
        );
      })}
      <h3>{text.stepLink}</h3>
      <LessonShareLink title={title} fragment={lessonStepFragment({ lesson, stepIndex: here })} />
      <RowButton onClick={() => actions.openPanel('inspect')}>
        <b>{context.words.bar.inspect}</b>
      </RowButton>
      <RowButton onClick={() => actions.openPanel('teach')}>
        <b>{context.text.handout.print}</b>
      </RowButton>
      <RowButton onClick={() => actions.openPanel('learn')}>
        <b>{menu.all}</b>
      </RowButton>
      <RowButton
        onClick={() => {
          actions.openPanel(null);
          lessons.leave();
        }}
      >
        <b>{text.leave}</b>
      </RowButton>
    </Panel>
  );
}
