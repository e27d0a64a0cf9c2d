/** Compiles the steps of a lesson or a talk for the player. */
import type { Lesson, LessonStep, Scene } from '../../engine/index.ts';
import type { Step } from '../player/script.ts';
import type { LessonPlace } from '../state/state.ts';
import { builtInLesson, stopBeside } from './talks.ts';
import type { Stop } from './talks.ts';

export const lessonPlaceOf = (lesson: Lesson, step: number, talk = 0): LessonPlace => ({
  of: builtInLesson(lesson.id) === lesson ? lesson.id : lesson,
  step,
  talk,
});

/** True if the step only shows text and leaves the run unchanged. */
export const isRemark = (step: LessonStep): boolean =>
  !(step.plays || step.again || step.run || step.bet || step.exercise || step.starts);

/** True if this step starts automatically once the learner has done what the previous step asked for. */
const followsAtOnce = (step: LessonStep): boolean =>
  step.gate ? !(step.again || step.run || step.bet) : isRemark(step) && step.holds !== undefined;

/** A scene's run already holds the step's interventions, so the step has no actions of its own. */
export function compileLessonStep(stop: Stop, { run, from, until }: Scene, talk: number): Step {
  const { lesson, step: index } = stop;
  const { say, gate, bet, exercise } = lesson.steps[index]!;
  const id = `${lesson.id}/${index}`;
  const isExercise = exercise !== undefined && !exercise.answers;
  const next = stopBeside(stop, talk, 1);
  const leadsOn =
    gate &&
    !bet &&
    !isExercise &&
    next?.lesson === lesson &&
    followsAtOnce(lesson.steps[next.step]!);
  return {
    id,
    lessonPlace: lessonPlaceOf(lesson, index, talk),
    start: { run, at: from },
    ...(gate && { prompt: 'next' }),
    ...(bet && { prompt: 'answer', question: id }),
    ...(until > from && { until: { at: until } }),
    pauseMs: leadsOn ? 0 : Infinity,
    ...(say !== undefined && { caption: say }),
    // Refusals would give away the answer to the coming question.
    ...(!bet && lesson.steps[index + 1]?.bet && { reveals: ['mode', 'verdict'] }),
    isExercise,
  };
}
