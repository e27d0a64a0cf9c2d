/** Compiles the steps of a lesson or a talk for the player. */
import { DIALS } from '../content/dials/dials.ts';
import { isAlike } from '../../formats/lesson/exercise-rules.ts';
import type { Action } from '../../engine/internal.ts';
import type { Lesson, LessonIntervention, LessonStep } from '../../formats/lesson/types.ts';
import type { Scene } from '../../formats/lesson/scenes.ts';
import type { Step } from '../../app/player/script.ts';
import type { LessonPlace } from '../../app/state/state.ts';
import { dialAt } from './lesson-dials.ts';
import { RECORDINGS_LESSON } from '../content/lessons/recordings.ts';
import { builtInLesson, isBrief, stopBeside } from './talks.ts';
import type { LessonStepRef } from './talks.ts';

export const lessonPlaceOf = (lesson: Lesson, step: number, talkMinutes = 0): LessonPlace => ({
  source: builtInLesson(lesson.id) === lesson ? lesson.id : lesson,
  step,
  talkMinutes,
});

export const mechanismAt = ({ steps }: Lesson, stepIndex: number) =>
  steps.findLast((step, index) => step.mechanism !== undefined && index <= stepIndex)?.mechanism;

/** The figures that tell a step's whole story, and so may take the place of a phone's map. */
const DIAGRAMS: readonly (string | undefined)[] = ['tries', 'silence', 'leaders', 'events'];

/** True if the step's view is a dial, the recordings or a diagram of the protocol. The page then leaves out the mode. */
export const showsDiagram = (lesson: Lesson, stepIndex: number): boolean =>
  lesson === RECORDINGS_LESSON ||
  dialAt(lesson, stepIndex) !== undefined ||
  DIAGRAMS.includes(lesson.steps[stepIndex]?.figure?.kind) ||
  ['sequence', 'terms'].includes(mechanismAt(lesson, stepIndex)?.view ?? '');

/** True if the step only shows text and leaves the run unchanged. */
export const isRemark = (step: LessonStep): boolean =>
  !(step.duration || step.restart || step.run || step.bet || step.exercise || step.startsAt);

/** True if this step starts automatically once the learner has done what the previous step asked for. */
const followsAtOnce = (step: LessonStep): boolean =>
  step.gate
    ? !(step.restart || step.run || step.bet)
    : isRemark(step) && step.assertions !== undefined;

/** One stroke cannot always cross every cable of a partition, so some of them stand for all. */
function isAsked(asked: LessonIntervention, action: Action): boolean {
  if (action.kind === 'repair') return asked.kind === 'heal';
  if (action.kind !== asked.kind) return false;
  if ('fibres' in asked && 'fibres' in action)
    return action.fibres.every((fibre) => asked.fibres.includes(fibre));
  if (asked.kind === 'invoke' && action.kind === 'invoke')
    return action.client === asked.client && action.request.kind === asked.request.kind;
  return isAlike({ ...action, after: 0 }, { ...asked, after: 0 });
}

/** Lets the learner do a step's first action on the map. The step then plays as written, so that its captions hold. */
const gateFor = (asked: LessonIntervention): Pick<Step, 'accept' | 'askedCables'> => ({
  accept: (action) => isAsked(asked, action) || { key: 'locked', parameters: {} },
  ...(asked.kind === 'cut' && { askedCables: asked.fibres }),
});

/** A scene's run already holds the step's interventions, so the step has no actions of its own. */
export function compileLessonStep(
  stop: LessonStepRef,
  { run, from, until, before, part }: Scene,
  talkMinutes: number,
): Step {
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
  // The result of such a step is on screen as soon as its run has loaded.
  const isReplay = changes !== undefined && !restart && !exercise && until === from;
  const id = `${lesson.id}/${index}`;
  const isExercise = exercise !== undefined && !exercise.capProof;
  const next = stopBeside(stop, talkMinutes, 1);
  const following = lesson.steps[index + 1];
  const precedesBet = following?.bet && !following.restart;
  const dial = dialAt(lesson, index);
  const leadsOn =
    gate &&
    !bet &&
    !isExercise &&
    next?.lesson === lesson &&
    // A dial would hide the map before its result was seen.
    !dialAt(lesson, next.stepIndex) &&
    followsAtOnce(lesson.steps[next.stepIndex]!);
  return {
    id,
    lessonPlace: lessonPlaceOf(lesson, index, talkMinutes),
    addsEntry: talkMinutes > 0 || !isBrief(lesson),
    start: { run, at: from },
    ...(gate && { prompt: 'next' }),
    ...(gate && interventions?.[0] && gateFor(interventions[0])),
    ...(bet && { prompt: 'answer', question: id }),
    ...(bet && isReplay && before && { promptOver: { run: before.run, at: from } }),
    ...((until > from || isReplay) && { until: { at: until } }),
    pauseMs: leadsOn ? 0 : Infinity,
    isVerdict: !exercise && (bet !== undefined || result !== undefined || part === 'say'),
    ...(caption !== undefined && { caption }),
    // Refusals would give away a coming question about this run. A result's caption may be about them, though.
    ...(!result && precedesBet && { reveals: ['mode', 'verdict'] }),
    // A cut-off leader still takes entries into its log, which the map would call refusing.
    ...(showsDiagram(lesson, index) && { reveals: ['mode', 'verdict'] }),
    // An exercise is solved on the map.
    ...(lesson.map === false && mechanismAt(lesson, index) && !exercise && { hidesMap: true }),
    ...(lesson === RECORDINGS_LESSON && { hidesMap: true }),
    ...(dial && { hidesMap: true, dialStops: DIALS[dial].stops.length }),
    isExercise,
  };
}
