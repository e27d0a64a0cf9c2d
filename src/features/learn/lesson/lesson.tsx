import { createElement, useEffect } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Scenario } from '../../../engine/index.ts';
import { allMet, readingsIn } from '../../../engine/index.ts';
import { stepOf } from '../../../app/lesson/progress.ts';
import type { LessonProgress, UnplayableReason } from '../../../app/lesson/progress.ts';
import { builtInLesson } from '../../../app/lesson/talks.ts';
import { loadProblems } from '../../../i18n/problems/load.ts';
import { problemText } from '../../../i18n/problems.ts';
import { useApp, useShell } from '../../../kit/context.ts';
import { ToolIcon } from '../../../kit/icons/icons.tsx';
import { useLazy } from '../../../kit/lazy.ts';
import { linkTerms } from '../../../kit/terms.tsx';
import { useLessonTextContext, useLessons, useProgress } from '../../../views/lessons/kit.ts';
import type { LessonTextProps } from '../../../views/lessons/kit.ts';
import { readingText, stepText, lessonTextOf } from '../../../views/lessons/lesson-text.ts';
import { BetOptions, BetResult } from './bet.tsx';
import { ReplyExercise } from './reply-exercise.tsx';
import { StepFigureView, StaleNote } from './figure.tsx';
import type { StepProps } from './step.ts';
import { LessonTask } from './task.tsx';
import { useLessonKeys } from './use-lesson-keys.ts';
import { isInputLocked } from '../../../app/player/guided.ts';
import './lesson.css';

export { LessonBar } from './lesson-bar.tsx';

const loadCode = async () => (await import('./task-code.tsx')).TaskCode;

export function LessonCorner() {
  const context = useLessonTextContext();
  const lessons = useLessons();
  const progress = useProgress();
  const exercise = stepOf(progress)?.exercise;
  const isForPairs = progress.talkMinutes > 0 && exercise !== undefined && !exercise.answers;
  const code = useLazy(isForPairs ? loadCode : null);
  return (
    <div className="corner lesson-corner" data-map-overlay="">
      {isForPairs && context && code && createElement(code, { textContext: context })}
      {context && (
        <button
          type="button"
          className="chip skip"
          aria-label={context.text.lesson.leave}
          onClick={() => lessons.leave()}
        >
          <ToolIcon kind="close" />
          <span className="only-wide">{context.text.lesson.leave}</span>
        </button>
      )}
    </div>
  );
}

export function Column() {
  const context = useLessonTextContext();
  const progress = useProgress();
  const { lesson, refusalReason } = progress;
  const step = stepOf(progress);
  useLessonKeys();
  usePhones(progress);
  useLessonLockNotice(context?.text.lesson.led);
  if (!context) return null;
  if (refusalReason) return <Refusal textContext={context} unplayable={refusalReason} />;
  return lesson && step && <Step {...{ textContext: context, progress, lesson, step }} />;
}

/** The kind of content shown below the lesson's caption, so that the stylesheet can make space for it. */
function belowOf({ step, progress: { phase } }: StepProps) {
  if (step.bet && phase !== 'playing') return phase === 'waiting' ? 'bet' : 'result';
  if (!step.exercise || phase !== 'done') return 'nothing';
  return step.exercise.answers ? 'desk' : 'task';
}

/** The state of the clients' controls in this step: usable (`free`), read-only (`watched`) or hidden (`idle`). */
function phonesOf({ step, progress }: StepProps, { clients }: Scenario) {
  const { exercise } = step;
  if (exercise && (exercise.may?.some((free) => clients.some(({ id }) => id === free)) ?? true))
    return 'free';
  const isUsed = progress.scenes[progress.stepIndex]!.run.interventions.some(
    ({ kind }) => kind === 'invoke',
  );
  return isUsed || !clients.some(({ workload }) => workload) ? 'watched' : 'idle';
}

function Step(props: StepProps) {
  const { textContext, progress, lesson, step } = props;
  const { text } = textContext;
  const scenario = useApp((state) => state.scenario);
  const marked = progress.stepResults[progress.stepIndex];
  const below = belowOf(props);
  const { latestJudgement } = progress;
  const note = step.exercise?.notes?.find(
    (one) => latestJudgement && allMet(one.if, latestJudgement.readings),
  );
  const caption =
    lessonTextOf(textContext, lesson, note?.say) ??
    stepText(
      textContext,
      { lesson, step, scenario, isDone: progress.phase === 'done' },
      marked?.readings ?? null,
    );
  const isSaid = progress.scenes[progress.stepIndex]?.part === 'say';
  const isUntrue = progress.phase === 'done' && marked?.holds === false;
  const drawing = progress.phase === 'done' ? marked?.drawing : null;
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
          <BetResult {...props} />
        ) : (
          <p className="lesson-caption">
            {isSaid && <small>{text.lesson.sayIt} </small>}
            {linkTerms(caption, builtInLesson(lesson.id) === lesson)}
          </p>
        )}
        {isUntrue && (
          <p className="lesson-otherwise">
            <b>{text.lesson.otherwise}</b>{' '}
            {readingsIn(step.holds ?? [])
              .map((name) => readingText(textContext, name, marked.readings))
              .join(' · ')}
          </p>
        )}
      </div>
      {drawing && <StepFigureView {...props} drawing={drawing} />}
      {progress.phase === 'done' && !step.exercise && !isSaid && (
        <StaleNote textContext={textContext} />
      )}
      {below === 'bet' && <BetOptions key={progress.stepGeneration} {...props} />}
      {below === 'task' && <LessonTask key={progress.stepGeneration} {...props} />}
      {below === 'desk' && <ReplyExercise key={progress.stepGeneration} {...props} />}
    </div>
  );
}

function Refusal({
  textContext,
  unplayable,
}: LessonTextProps & { readonly unplayable: UnplayableReason }) {
  const { lesson: text } = textContext.text;
  const problems = useLazy(loadProblems);
  const why = (): string | null => {
    if (unplayable.kind === 'failed') return text.failed;
    if (unplayable.kind === 'unfit') {
      const { problem } = unplayable;
      return problems && problemText(problems, { ...problem, field: problem.path });
    }
    const { readings, right } = unplayable.result;
    const read = Object.keys(readings).map((name) => readingText(textContext, name, readings));
    return `${text.notOne({ step: unplayable.stepIndex + 1, correctOptionCount: right.length })} ${read.join(' · ')}`;
  };
  return (
    <div className="lesson" data-below="refusal">
      <div className="lesson-said" role="alert">
        <p className="lesson-caption">{text.refused}</p>
        <p className="lesson-otherwise">{why()}</p>
      </div>
    </div>
  );
}

function usePhones({ lesson, stepIndex }: LessonProgress): void {
  const { screen } = useShell();
  const clients = useApp(useShallow((state) => state.summary.phones.map(({ client }) => client)));
  useEffect(() => {
    const asked = (lesson?.steps.slice(0, stepIndex + 1) ?? [])
      .flatMap(({ acts: interventions = [] }) => interventions)
      .flatMap((intervention) => (intervention.kind === 'invoke' ? [intervention] : []));
    const amounts = asked.flatMap(({ client, act }) =>
      act.kind === 'change' && act.change.kind === 'pay' ? [[client, act.change.amount]] : [],
    );
    const used = clients.filter((client) =>
      asked.some((intervention) => intervention.client === client),
    );
    const [first = '', second = ''] = clients.length > 2 ? used : [];
    screen.setState({ amountByClient: Object.fromEntries(amounts), shownClients: [first, second] });
  }, [screen, lesson, stepIndex, clients]);
}

/** While a lesson controls the run, replaces the generic "run is locked" notice with the lesson's `message`. */
function useLessonLockNotice(message: string | undefined): void {
  const { store } = useShell().app;
  useEffect(
    () =>
      store.subscribe((state) => {
        if (message !== undefined && isInputLocked(state) && state.notice?.key === 'locked')
          store.setState({ notice: { key: 'told', parameters: { story: message } } });
      }),
    [store, message],
  );
}
