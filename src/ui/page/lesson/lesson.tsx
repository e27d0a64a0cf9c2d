/** A lesson on the page: what stands in the places of the caption, the map's corner and the bar. */
import { createElement, useEffect, useLayoutEffect } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Scenario } from '../../../engine/index.ts';
import { allMet, readingsIn } from '../../../store/lesson/form.ts';
import { isBetSettled, stepOf } from '../../../store/lesson/progress.ts';
import type { Progress, Unplayable } from '../../../store/lesson/progress.ts';
import { builtInLesson } from '../../../store/lesson/talks.ts';
import { loadProblems } from '../../../words/load-problems.ts';
import { problemText } from '../../../words/problems.ts';
import { useApp, useShell } from '../../base/context.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { useLate } from '../../base/late.ts';
import { linkTerms } from '../../base/terms.tsx';
import { useLessonTongue, usePlayer, useProgress } from '../../panels/learn/kit.ts';
import type { Spoken } from '../../panels/learn/kit.ts';
import { readingText, stepText, textOf } from '../../told/lesson-text.ts';
import { Options, Result } from './bet.tsx';
import { Desk } from './desk.tsx';
import { Figure, StaleNote } from './figure.tsx';
import type { StepProps } from './step.ts';
import { Task } from './task.tsx';
import { useLessonKeys } from './use-lesson-keys.ts';
import './lesson.css';

export { LessonBar as Bar } from './lesson-bar.tsx';

const loadCode = async () => (await import('./task-code.tsx')).TaskCode;

export function Corner() {
  const tongue = useLessonTongue();
  const player = usePlayer();
  const progress = useProgress();
  const exercise = stepOf(progress)?.exercise;
  const isForPairs = progress.talk > 0 && exercise !== undefined && !exercise.answers;
  const code = useLate(isForPairs ? loadCode : null);
  return (
    <div className="corner lesson-corner" data-map-overlay="">
      {isForPairs && tongue && code && createElement(code, { tongue })}
      {tongue && (
        <button
          type="button"
          className="chip skip"
          aria-label={tongue.says.lesson.leave}
          onClick={() => player.leave()}
        >
          <ToolIcon kind="close" />
          <span className="only-wide">{tongue.says.lesson.leave}</span>
        </button>
      )}
    </div>
  );
}

export function Column() {
  const tongue = useLessonTongue();
  const progress = useProgress();
  const { lesson, unplayable } = progress;
  const step = stepOf(progress);
  useLessonKeys();
  usePhones(progress);
  useBetSettled(progress);
  useLedNotice(tongue?.says.lesson.led);
  if (!tongue) return null;
  if (unplayable) return <Refusal tongue={tongue} unplayable={unplayable} />;
  return lesson && step && <Step {...{ tongue, progress, lesson, step }} />;
}

/** Tells the map when it may show who must refuse. */
function useBetSettled(progress: Progress): void {
  const { screen } = useShell();
  const betSettled = isBetSettled(progress);
  useLayoutEffect(() => {
    screen.setState({ betSettled });
    return () => screen.setState({ betSettled: false });
  }, [screen, betSettled]);
}

/** What stands below the caption; the style sheet makes room for it. */
function belowOf({ step, progress: { phase } }: StepProps) {
  if (step.bet && phase !== 'playing') return phase === 'waiting' ? 'bet' : 'result';
  if (!step.exercise || phase !== 'over') return 'nothing';
  return step.exercise.answers ? 'desk' : 'task';
}

/** idle: customers act, and the two phones on screen have no part in it. */
function phonesOf({ step, progress }: StepProps, { clients }: Scenario) {
  const { exercise } = step;
  if (exercise && (exercise.may?.some((free) => clients.some(({ id }) => id === free)) ?? true))
    return 'free';
  const isUsed = progress.scenes[progress.step]!.run.interventions.some(
    ({ kind }) => kind === 'invoke',
  );
  return isUsed || !clients.some(({ workload }) => workload) ? 'watched' : 'idle';
}

function Step(props: StepProps) {
  const { tongue, progress, lesson, step } = props;
  const { says } = tongue;
  const scenario = useApp((state) => state.scenario);
  const marked = progress.marks[progress.step];
  const below = belowOf(props);
  const { live } = progress;
  const note = step.exercise?.notes?.find((one) => live && allMet(one.if, live.readings));
  const caption =
    textOf(tongue, lesson, note?.say) ??
    stepText(tongue, { lesson, step, scenario }, marked?.readings ?? null);
  const isSaid = progress.scenes[progress.step]?.part === 'say';
  const isUntrue = progress.phase === 'over' && marked?.holds === false;
  const drawing = progress.phase === 'over' ? marked?.drawing : null;
  return (
    <div
      className="lesson"
      data-below={below}
      data-large={step.large}
      data-said={isSaid}
      data-crowd={scenario.clients.some(({ workload }) => workload)}
      data-rule={step.exercise?.may?.includes('rule') ?? true}
      data-phones={phonesOf(props, scenario)}
    >
      <div className="lesson-said" aria-live="polite" aria-atomic="true">
        {below === 'result' ? (
          <Result {...props} />
        ) : (
          <p className="lesson-caption">
            {isSaid && <small>{says.lesson.sayIt} </small>}
            {linkTerms(caption, builtInLesson(lesson.id) === lesson)}
          </p>
        )}
        {isUntrue && (
          <p className="lesson-otherwise">
            <b>{says.lesson.otherwise}</b>{' '}
            {readingsIn(step.holds ?? [])
              .map((name) => readingText(tongue, name, marked.readings))
              .join(' · ')}
          </p>
        )}
      </div>
      {drawing && <Figure {...props} drawing={drawing} />}
      {progress.phase === 'over' && !step.exercise && !isSaid && <StaleNote tongue={tongue} />}
      {below === 'bet' && <Options key={progress.visit} {...props} />}
      {below === 'task' && <Task key={progress.visit} {...props} />}
      {below === 'desk' && <Desk key={progress.visit} {...props} />}
    </div>
  );
}

function Refusal({ tongue, unplayable }: Spoken & { readonly unplayable: Unplayable }) {
  const { lesson: says } = tongue.says;
  const problems = useLate(loadProblems);
  const why = (): string | null => {
    if (unplayable.kind === 'failed') return says.failed;
    if (unplayable.kind === 'unfit') {
      const { problem } = unplayable;
      return problems && problemText(problems, { ...problem, field: problem.path });
    }
    const { readings, right } = unplayable.marked;
    const read = Object.keys(readings).map((name) => readingText(tongue, name, readings));
    return `${says.notOne({ step: unplayable.step + 1, right: right.length })} ${read.join(' · ')}`;
  };
  return (
    <div className="lesson" data-below="refusal">
      <div className="lesson-said" role="alert">
        <p className="lesson-caption">{says.refused}</p>
        <p className="lesson-otherwise">{why()}</p>
      </div>
    </div>
  );
}

/** The phones on screen are those that the lesson has used, with the amounts they paid last. */
function usePhones({ lesson, step }: Progress): void {
  const { screen } = useShell();
  const clients = useApp(useShallow((state) => state.slice.phones.map(({ client }) => client)));
  useEffect(() => {
    const asked = (lesson?.steps.slice(0, step + 1) ?? [])
      .flatMap(({ acts = [] }) => acts)
      .flatMap((act) => (act.kind === 'invoke' ? [act] : []));
    const amounts = asked.flatMap(({ client, act }) =>
      act.kind === 'change' && act.change.kind === 'pay' ? [[client, act.change.amount]] : [],
    );
    const used = clients.filter((client) => asked.some((act) => act.client === client));
    const [first = '', second = ''] = clients.length > 2 ? used : [];
    screen.setState({ amounts: Object.fromEntries(amounts), cards: [first, second] });
  }, [screen, lesson, step, clients]);
}

/** A hand that is refused while the lesson leads is told why, not that the run is lent. */
function useLedNotice(story: string | undefined): void {
  const { store } = useShell().app;
  useEffect(
    () =>
      store.subscribe(({ notice, stopAt }) => {
        if (story !== undefined && stopAt !== null && notice?.key === 'locked')
          store.setState({ notice: { key: 'told', parameters: { story } } });
      }),
    [store, story],
  );
}
