import { useEffect, useRef } from 'react';
import type { Scenario } from '../../../engine/index.ts';
import { isDone, stepOf } from '../../../app/lesson/progress.ts';
import type { LessonProgress } from '../../../app/lesson/progress.ts';
import { builtInLesson, closingPanel, stopsOf, stopBeside } from '../../../app/lesson/talks.ts';
import { anyBroken } from '../../../app/run/fault-status.ts';
import { useActions, useApp, useShell } from '../../../kit/context.ts';
import { ToolIcon } from '../../../kit/icons/icons.tsx';
import { useSubject } from '../../../kit/use-subject.ts';
import { useLessonTextContext, useProgress } from '../../../views/lessons/kit.ts';
import { gateText, titleOf } from '../../../views/lessons/lesson-text.ts';
import type { LessonTextContext } from '../../../views/lessons/lesson-text.ts';
import { PlayTool, Tool } from '../../../screen/bar/bar.tsx';
import { isInputLocked } from '../../../app/player/guided.ts';

interface MainButton {
  readonly label: string;
  /** Set if the button skips something that the learner was asked to do. */
  readonly skipsTask?: true;
}

function mainButtonOf(
  context: LessonTextContext,
  progress: LessonProgress,
  scenario: Scenario,
): MainButton {
  const { text, words } = context;
  const { lesson, phase, chosenOption } = progress;
  const step = stepOf(progress);
  if (!lesson || !step || progress.refusalReason) return { label: text.lesson.leave };
  if (phase === 'playing') return { label: text.lesson.skip, skipsTask: true };
  if (phase === 'waiting') {
    if (step.bet && chosenOption === null) return { label: text.bet.justShow, skipsTask: true };
    return { label: step.gate ? gateText(context, scenario, step) : text.bet.show };
  }
  if (step.exercise && !isDone(progress)) return { label: text.lesson.skipTask, skipsTask: true };
  const next = stopBeside({ lesson, stepIndex: progress.stepIndex }, progress.talkMinutes, 1);
  if (next) return { label: next.lesson === lesson ? words.buttons.next : text.lesson.next };
  if (closingPanel(lesson, progress.talkMinutes) === 'recap') return { label: text.recap.title };
  return { label: builtInLesson(lesson.id) === lesson ? text.lesson.toCard : text.lesson.finish };
}

export function LessonBar() {
  const context = useLessonTextContext();
  const { player } = useShell().app;
  const progress = useProgress();
  const actions = useActions();
  const scenario = useApp((state) => state.scenario);
  const isFree = !useApp(isInputLocked);
  const button = useRef<HTMLButtonElement>(null);
  const { lesson, scenes, phase } = progress;
  // If focus is lost, e.g. because the lesson moved on or a panel closed, focus the main button.
  useEffect(() => {
    if (document.activeElement === document.body) button.current?.focus({ preventScroll: true });
  });
  useSubject(context && lesson && `${titleOf(context, lesson)} (${progress.stepIndex + 1})`);
  if (!context) return <footer className="bar" />;
  const { words, text } = context;
  const parts = [...new Set(scenes.map(({ part }) => part))];
  const part = scenes[progress.stepIndex]?.part;
  const tasks = lesson?.steps.filter(({ exercise }) => exercise) ?? [];
  const task = tasks.indexOf(stepOf(progress)!) + 1;
  // In a classroom presentation, count progress over the presentation's steps, which span several lessons.
  const stops = stopsOf(progress.talkMinutes);
  const stop = stops.findIndex(
    (one) => one.lesson === lesson && one.stepIndex === progress.stepIndex,
  );
  // Split the title at the colon; narrow screens show only the first part.
  const [term, gloss] = lesson ? titleOf(context, lesson).split(/(?=: )(.*)/s) : [];
  const { label, skipsTask } = mainButtonOf(context, progress, scenario);
  return (
    <footer className="bar lesson-bar" aria-label={words.bar.label} data-free={isFree}>
      {lesson && part && (
        <>
          <button type="button" className="tool lesson-back" onClick={() => player.back()}>
            <ToolIcon kind="onward" />
            <span>{text.lesson.back}</span>
          </button>
          <button type="button" className="lesson-where" onClick={() => actions.openPanel('parts')}>
            <b>
              {term}
              <span className="only-wide">{gloss}</span>
            </b>{' '}
            <span>
              {text.lesson.parts[part]}
              {task > 0 && tasks.length > 1 && ` ${task}`} ·{' '}
              {stop < 0
                ? text.lesson.where({
                    stepNumber: parts.indexOf(part) + 1,
                    stepCount: parts.length,
                  })
                : text.lesson.where({ stepNumber: stop + 1, stepCount: stops.length })}
            </span>
          </button>
          {(isFree || phase === 'playing') && <PlayTool />}
          {isFree && <TaskTools progress={progress} words={words} />}
        </>
      )}
      <button
        ref={button}
        type="button"
        className={skipsTask ? 'button quiet lesson-on' : 'button lesson-on'}
        // The first click of a double click may turn this button into Skip; the second must not trigger that.
        onClick={({ detail }) => (detail < 2 || !skipsTask) && player.next()}
      >
        {label}
      </button>
    </footer>
  );
}

function TaskTools({
  progress,
  words,
}: {
  progress: LessonProgress;
  words: LessonTextContext['words'];
}) {
  const actions = useActions();
  const isBroken = useApp(({ summary }) => anyBroken(summary));
  const isChanged = useApp(({ undoHistory }) => undoHistory.done.length > 0);
  const may = stepOf(progress)?.exercise?.may;
  return (
    <>
      <Tool
        icon="undo"
        label={words.bar.undo}
        disabled={!isChanged && !progress.latestJudgement?.conduct.hands}
        onClick={actions.undo}
      />
      {(may?.includes('heal') ?? true) && (
        <Tool
          icon="repair"
          label={words.bar.repairAll}
          disabled={!isBroken}
          onClick={actions.repairAll}
        />
      )}
    </>
  );
}
