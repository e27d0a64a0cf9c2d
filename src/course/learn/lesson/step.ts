import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import type { Lesson, LessonIntervention, LessonStep } from '../../../formats/lesson/types.ts';
import { dialForStep } from '../../lesson/lesson-dials.ts';
import { mechanismViewAtStep, showsDiagram } from '../../lesson/lesson-steps.ts';
import type { LessonProgress } from '../../lesson/progress.ts';
import {
  scriptedAnswerOf,
  builtInLesson,
  indexOfLessonStep,
  stepsOfTalk,
} from '../../lesson/talks.ts';
import type { LessonTextProps } from '../../lesson/views/kit.ts';

export interface LessonStepProps extends LessonTextProps {
  readonly progress: LessonProgress;
  readonly lesson: Lesson;
  readonly step: LessonStep;
}

/**
 * Returns the kind of content that the lesson's side column currently shows: a prediction question
 * ('bet') or its 'result', an exercise ('task' or 'proof'), the 'conclusion', or a plain 'caption'.
 */
export function sideColumnContentKind({
  step,
  progress: { phase, scenes, stepIndex },
}: LessonStepProps) {
  if (step.bet && phase !== 'playing') return phase === 'waiting' ? 'bet' : 'result';
  if (step.exercise && phase === 'done') return step.exercise.capProof ? 'proof' : 'task';
  return scenes[stepIndex]?.part === 'say' && !step.duration && !step.result
    ? 'conclusion'
    : 'caption';
}

/**
 * Returns true if the current step starts a new run. Normally that is so whenever the step has
 * `restart`. But a lesson that answers a common question may use `restart` at every step, just to
 * reload the same run. In such a lesson, a run counts as new only if the simulated time goes back.
 */
export function isNewRun({ lesson, scenes, stepIndex }: LessonProgress): boolean {
  if (!lesson?.steps[stepIndex]?.restart) return false;
  return !scriptedAnswerOf(lesson) || scenes[stepIndex]!.from < (scenes[stepIndex - 1]?.until ?? 0);
}

/** Returns the view of the protocol's internals that the current step shows under the map. */
export const currentMechanismView = ({ lesson, progress }: LessonStepProps) =>
  mechanismViewAtStep(lesson, progress.stepIndex);

/**
 * Returns true if the button for `offer`, an action that the exercise lets the learner take,
 * belongs on a client's phone. This applies to payments in built-in lessons, where each phone is a
 * compact row with only those buttons.
 */
export const isShownOnPhone = (lesson: Lesson, offer: LessonIntervention): boolean =>
  builtInLesson(lesson.id) === lesson && offer.kind === 'invoke';

/**
 * Returns true if the current step shows a dial, which is an interactive figure with its own runs.
 */
export const hasDial = ({ lesson, progress }: LessonStepProps): boolean =>
  dialForStep(lesson, progress.stepIndex) !== undefined;

export const stepShowsDiagram = ({ lesson, progress }: LessonStepProps) =>
  showsDiagram(lesson, progress.stepIndex);

/**
 * Returns the steps that the step counter covers, and the index of the current step among them. In
 * a lecture, these steps span several lessons.
 */
export function stepCounterPosition(lesson: Lesson, { stepIndex, talkMinutes }: LessonProgress) {
  const stops = stepsOfTalk(talkMinutes);
  const index = indexOfLessonStep(stops, { lesson, stepIndex });
  if (index >= 0) return { stops, index };
  return {
    stops: lesson.steps.map((_, position) => ({ lesson, stepIndex: position })),
    index: stepIndex,
  };
}

/**
 * Returns a ref that focuses a container on mount. Focus does not go to a control inside, so that Enter still triggers
 * the lesson's main button.
 */
export function useFocusOnMount<Part extends HTMLElement>(): RefObject<Part | null> {
  const entry = useRef<Part>(null);
  useEffect(() => entry.current?.focus({ preventScroll: true }), []);
  return entry;
}
