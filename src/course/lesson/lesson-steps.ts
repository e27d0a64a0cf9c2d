/**
 * Converts the steps of a lesson or a classroom talk into the `ScriptStep` objects that the app's player
 * runs.
 */
import { DIALS } from '../content/dials/dials.ts';
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import type { DemoAction } from '../../engine/internal.ts';
import type { Lesson, LessonIntervention, LessonStep } from '../../formats/lesson/types.ts';
import type { Scene } from '../../formats/lesson/scenes.ts';
import type { ScriptStep } from '../../app/player/script.ts';
import type { LessonPosition } from '../../app/state/state.ts';
import { dialForStep } from './lesson-dials.ts';
import { RECORDINGS_LESSON } from '../content/lessons/recordings.ts';
import { builtInLesson, isShortLesson, adjacentLessonStep } from './talks.ts';
import type { LessonStepRef } from './talks.ts';

export const lessonPositionOf = (
  lesson: Lesson,
  step: number,
  talkMinutes = 0,
): LessonPosition => ({
  source: builtInLesson(lesson.id) === lesson ? lesson.id : lesson,
  step,
  talkMinutes,
});

/**
 * Returns the view of the protocol's internals that a step shows. A step that sets no view inherits
 * the view of the nearest earlier step that does.
 */
export const mechanismViewAtStep = ({ steps }: Lesson, stepIndex: number) =>
  steps.findLast((step, index) => step.mechanism !== undefined && index <= stepIndex)?.mechanism;

/**
 * The kinds of figure that explain a step without the map. On a phone, such a figure may replace
 * the map.
 */
const DIAGRAMS: readonly (string | undefined)[] = ['tries', 'silence', 'leaders', 'events'];

/**
 * Returns true if the step shows a dial (an interactive figure), recordings of real databases or a
 * protocol diagram. The lesson does not display the replication mode during such a step.
 */
export const showsDiagram = (lesson: Lesson, stepIndex: number): boolean =>
  lesson === RECORDINGS_LESSON ||
  dialForStep(lesson, stepIndex) !== undefined ||
  DIAGRAMS.includes(lesson.steps[stepIndex]?.figure?.kind) ||
  ['sequence', 'terms'].includes(mechanismViewAtStep(lesson, stepIndex)?.view ?? '');

/** True if the step only shows text and leaves the run unchanged. */
export const isTextOnlyStep = (step: LessonStep): boolean =>
  !(step.duration || step.restart || step.run || step.bet || step.exercise || step.startsAt);

/** True if this step starts automatically once the learner has done what the previous step asked for. */
const startsAutomatically = (step: LessonStep): boolean =>
  step.gate
    ? !(step.restart || step.run || step.bet)
    : isTextOnlyStep(step) && step.assertions !== undefined;

/**
 * Returns whether the learner's action is the one that the step asked for. For a cut, any subset of
 * the requested fibres (network connections) is accepted, because a single drag cannot always cross
 * them all.
 */
function isRequestedAction(asked: LessonIntervention, action: DemoAction): boolean {
  if (action.kind === 'repair') return asked.kind === 'heal';
  if (action.kind !== asked.kind) return false;
  if ('fibres' in asked && 'fibres' in action)
    return action.fibres.every((fibre) => asked.fibres.includes(fibre));
  if (asked.kind === 'invoke' && action.kind === 'invoke')
    return action.client === asked.client && action.request.kind === asked.request.kind;
  return isEqualIgnoringKeyOrder({ ...action, after: 0 }, { ...asked, after: 0 });
}

/**
 * Returns the options that let the learner trigger a step by performing the action `asked` on the
 * map. The learner's action is only a trigger. The step plays as scripted, so that its captions
 * stay true.
 */
const gateFor = (asked: LessonIntervention): Pick<ScriptStep, 'accept' | 'askedCables'> => ({
  accept: (action) => isRequestedAction(asked, action) || { key: 'locked', parameters: {} },
  ...(asked.kind === 'cut' && { askedCables: asked.fibres }),
});

/**
 * Builds the player's `ScriptStep` for one step of a lesson. The `ScriptStep` needs no actions,
 * because the step's interventions are already part of the run that it plays (see `Scene`).
 */
export function compileLessonStep(
  stop: LessonStepRef,
  { run, from, until, before, part }: Scene,
  talkMinutes: number,
): ScriptStep {
  const { lesson, stepIndex: index } = stop;
  const {
    caption,
    result,
    gate,
    interventions,
    bet,
    exercise,
    restart,
    run: changes,
  } = lesson.steps[index]!;
  // A step that only changes the run's settings takes no simulated time, so its result is visible
  // as soon as the run has loaded.
  const isReplay = changes !== undefined && !restart && !exercise && until === from;
  const id = `${lesson.id}/${index}`;
  const isExercise = exercise !== undefined && !exercise.capProof;
  const next = adjacentLessonStep(stop, talkMinutes, 1);
  const following = lesson.steps[index + 1];
  const precedesBet = following?.bet && !following.restart;
  const dial = dialForStep(lesson, index);
  const advancesAutomatically =
    gate &&
    !bet &&
    !isExercise &&
    next?.lesson === lesson &&
    // If the next step shows a dial (an interactive figure), do not advance automatically. The dial
    // would hide the map before the learner has seen the current step's result.
    !dialForStep(lesson, next.stepIndex) &&
    startsAutomatically(lesson.steps[next.stepIndex]!);
  return {
    id,
    lessonPlace: lessonPositionOf(lesson, index, talkMinutes),
    addsEntry: talkMinutes > 0 || !isShortLesson(lesson),
    start: { run, at: from },
    ...(gate && { prompt: 'next' }),
    ...(gate && interventions?.[0] && gateFor(interventions[0])),
    ...(bet && { prompt: 'answer', question: id }),
    ...(bet && isReplay && before && { promptOver: { run: before.run, at: from } }),
    ...((until > from || isReplay) && { until: { at: until } }),
    pauseMs: advancesAutomatically ? 0 : Infinity,
    isVerdict: !exercise && (bet !== undefined || result !== undefined || part === 'say'),
    ...(caption !== undefined && { caption }),
    // If the next step has a bet (a prediction question) about this run, leave refused requests out
    // of `reveals`, because showing them would give away the answer. A step with a `result` caption
    // still shows them, since that caption may refer to them.
    ...(!result && precedesBet && { reveals: ['mode', 'verdict'] }),
    // Also hide refused requests if the step shows a diagram. In the diagram, a partitioned leader
    // still appends to its log. That would seem to contradict a map that marks the same leader as
    // refusing.
    ...(showsDiagram(lesson, index) && { reveals: ['mode', 'verdict'] }),
    // A lesson without a map still shows it during an exercise, because the learner solves it there.
    ...(lesson.map === false &&
      mechanismViewAtStep(lesson, index) &&
      !exercise && { hidesMap: true }),
    ...(lesson === RECORDINGS_LESSON && { hidesMap: true }),
    ...(dial && { hidesMap: true, dialStops: DIALS[dial].stops.length }),
    isExercise,
  };
}
