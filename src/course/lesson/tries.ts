/**
 * Rules for a learner's attempt at an exercise: when playback pauses, which explanation of a
 * failure applies, and when the exercise must be reset.
 */
import { areAllConditionsMet } from '../../engine/internal.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import type { Exercise, LessonReadings } from '../../formats/lesson/types.ts';
import { currentLessonStep } from './progress.ts';
import type { LessonGradingState } from './progress.ts';
import { builtInLesson } from './talks.ts';

/**
 * Discards the result of Asha's request if she made it before the last crash. This applies to only
 * one exercise, where the learner must first crash replicas and then pay as Asha, so an earlier
 * payment proves nothing.
 *
 * The rule is not part of the exercise's goal, because changing the goal would change the grades of
 * homework that teachers have already set.
 */
export function ignoreResultBeforeLastCrash(
  exercise: Exercise,
  run: Run,
  readings: LessonReadings,
): LessonReadings {
  const task = builtInLesson('down')!.steps.find(({ caption }) => caption === 'stopThem')!;
  if (exercise !== task.exercise) return readings;
  const last = run.interventions.findLast(
    (intervention) =>
      intervention.kind === 'crash' ||
      (intervention.kind === 'invoke' && intervention.client === 'asha'),
  );
  return last?.kind === 'crash' ? { ...readings, 'asha.outcome': null } : readings;
}

/**
 * Returns the exercise's explanation of why the run on screen misses the goal. Returns undefined if
 * no explanation applies, or if a request is still pending.
 */
export function failureExplanationOf(grading: LessonGradingState) {
  const { latestJudgement: judged, solution, shownSolution } = grading;
  if (!judged?.isTried || judged.conduct.foul || solution || shownSolution) return undefined;
  if (judged.readings['waiting'] !== 0) return undefined;
  return currentLessonStep(grading)?.exercise?.misses?.find((miss) =>
    areAllConditionsMet(miss.if, judged.readings),
  );
}

/**
 * Returns the feedback for the run on screen. If the attempt has failed, this is the explanation of
 * the failure. Otherwise it is the exercise's first note whose condition holds.
 */
export function exerciseFeedbackOf(grading: LessonGradingState) {
  const { latestJudgement: judged } = grading;
  const notes = currentLessonStep(grading)?.exercise?.notes;
  return (
    failureExplanationOf(grading) ??
    notes?.find((note) => judged && areAllConditionsMet(note.if, judged.readings))
  );
}

export const hasAttemptFailed = (grading: LessonGradingState): boolean =>
  failureExplanationOf(grading)?.ends === true;

/**
 * Returns true if the learner has broken a rule, has failed, or has reached a state for which the
 * exercise has no feedback. The exercise's hints may not work in these cases, because they assume
 * the starting state.
 */
export function isOffTrack(grading: LessonGradingState): boolean {
  const conduct = grading.latestJudgement?.conduct;
  if (!currentLessonStep(grading)?.exercise?.misses || !conduct) return false;
  return (
    conduct.foul !== null ||
    hasAttemptFailed(grading) ||
    (conduct.interventionCount > 0 && !exerciseFeedbackOf(grading))
  );
}

/** Returns the times at which the exercise pauses playback in `run`, each with its caption. */
export function exercisePausesIn(grading: LessonGradingState, run: Run) {
  const pauses = currentLessonStep(grading)?.exercise?.pauses;
  if (!pauses || grading.shownSolution) return [];
  const { until } = grading.scenes[grading.stepIndex]!;
  const [first, second] = run.interventions.filter(
    (intervention) =>
      intervention.at > until &&
      !(intervention.kind === 'invoke' && intervention.request.kind === 'check'),
  );
  if (first?.kind !== 'invoke' || second) return [];
  return pauses.flatMap(({ client, after, caption }) =>
    client === first.client ? { at: first.at + after, caption } : [],
  );
}

export const exercisePauseAtPlayhead = (
  grading: LessonGradingState,
  { run, playhead }: { readonly run: Run; readonly playhead: Micros },
) => exercisePausesIn(grading, run).find(({ at }) => at === playhead);
