/** The bar of a lesson: Back, where the reader is, an exercise's tools, and the one button. */
import { useEffect, useRef } from 'react';
import type { Scenario } from '../../../engine/index.ts';
import type { Player } from '../../../store/lesson/player.ts';
import { isDone, stepOf } from '../../../store/lesson/progress.ts';
import type { Progress } from '../../../store/lesson/progress.ts';
import { builtInLesson, closingPanel, stopsOf } from '../../../store/lesson/talks.ts';
import { anyBroken } from '../../../store/run/broken.ts';
import { useActions, useApp } from '../../base/context.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { useSubject } from '../../base/use-subject.ts';
import { useLessonTongue, usePlayer, useProgress } from '../../panels/learn/kit.ts';
import { gateText, titleOf } from '../../told/lesson-text.ts';
import type { LessonTongue } from '../../told/lesson-text.ts';
import { PlayTool, Tool } from '../bar/bar.tsx';

interface Onward {
  readonly label: string;
  /** It leads past something that the reader was asked to do. */
  readonly skips?: true;
}

function onward(
  tongue: LessonTongue,
  player: Player,
  progress: Progress,
  scenario: Scenario,
): Onward {
  const { says, words } = tongue;
  const { lesson, phase, chosen } = progress;
  const step = stepOf(progress);
  if (!lesson || !step || progress.unplayable) return { label: says.lesson.leave };
  if (phase === 'playing') return { label: says.lesson.skip, skips: true };
  if (phase === 'waiting') {
    if (step.bet && chosen === null) return { label: says.bet.justShow, skips: true };
    return { label: step.gate ? gateText(tongue, scenario, step) : says.bet.show };
  }
  if (step.exercise && !isDone(progress)) return { label: says.lesson.skipTask, skips: true };
  const next = player.beside(1);
  if (next) return { label: next.lesson === lesson ? words.buttons.next : says.lesson.next };
  if (closingPanel(lesson, progress.talk) === 'recap') return { label: says.recap.title };
  return { label: builtInLesson(lesson.id) === lesson ? says.lesson.toCard : says.lesson.finish };
}

export function LessonBar() {
  const tongue = useLessonTongue();
  const player = usePlayer();
  const progress = useProgress();
  const actions = useActions();
  const scenario = useApp((state) => state.scenario);
  const isFree = useApp((state) => state.stopAt === null);
  const button = useRef<HTMLButtonElement>(null);
  const { lesson, scenes, phase } = progress;
  // What had the focus is gone with its step, or with the panel that began the lesson.
  useEffect(() => {
    if (document.activeElement === document.body) button.current?.focus({ preventScroll: true });
  });
  useSubject(tongue && lesson && `${titleOf(tongue, lesson)} (${progress.step + 1})`);
  if (!tongue) return <footer className="bar" />;
  const { words, says } = tongue;
  const parts = [...new Set(scenes.map(({ part }) => part))];
  const part = scenes[progress.step]?.part;
  const tasks = lesson?.steps.filter(({ exercise }) => exercise) ?? [];
  const task = tasks.indexOf(stepOf(progress)!) + 1;
  // A talk goes through several lessons, and leaves parts of them out.
  const stops = stopsOf(progress.talk);
  const stop = stops.findIndex((one) => one.lesson === lesson && one.step === progress.step);
  // A phone has room for the term of a title, not for its gloss.
  const [term, gloss] = lesson ? titleOf(tongue, lesson).split(/(?=: )(.*)/s) : [];
  const { label, skips } = onward(tongue, player, progress, scenario);
  return (
    <footer className="bar lesson-bar" aria-label={words.bar.label} data-free={isFree}>
      {lesson && part && (
        <>
          <button type="button" className="tool lesson-back" onClick={() => player.back()}>
            <ToolIcon kind="onward" />
            <span>{says.lesson.back}</span>
          </button>
          <button type="button" className="lesson-where" onClick={() => actions.openPanel('parts')}>
            <b>
              {term}
              <span className="only-wide">{gloss}</span>
            </b>{' '}
            <span>
              {says.lesson.parts[part]}
              {task > 0 && tasks.length > 1 && ` ${task}`} ·{' '}
              {stop < 0
                ? says.lesson.where({ n: parts.indexOf(part) + 1, of: parts.length })
                : says.lesson.where({ n: stop + 1, of: stops.length })}
            </span>
          </button>
          {(isFree || phase === 'playing') && <PlayTool />}
          {isFree && <TaskTools progress={progress} words={words} />}
        </>
      )}
      <button
        ref={button}
        type="button"
        className={skips ? 'button quiet lesson-on' : 'button lesson-on'}
        // The second press of a double click would skip what the first began.
        onClick={({ detail }) => (detail < 2 || !skips) && player.on()}
      >
        {label}
      </button>
    </footer>
  );
}

function TaskTools({ progress, words }: { progress: Progress; words: LessonTongue['words'] }) {
  const actions = useActions();
  const isBroken = useApp(({ slice }) => anyBroken(slice));
  const isChanged = useApp(({ changes }) => changes.done.length > 0);
  const may = stepOf(progress)?.exercise?.may;
  return (
    <>
      <Tool
        icon="undo"
        label={words.bar.undo}
        disabled={!isChanged && !progress.live?.conduct.hands}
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
