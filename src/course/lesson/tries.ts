/** A learner's try at an exercise: where its time stops, why it failed, and when the next one begins. */
import { allMet } from '../../engine/internal.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import type { Exercise, LessonReadings } from '../../formats/lesson/types.ts';
import { stepOf } from './progress.ts';
import type { Grading } from './progress.ts';
import { builtInLesson } from './talks.ts';

/**
 * Where the task is to crash replicas and then pay, an answer from before the last crash shows nothing. This is no
 * part of the goal, by which released homework is graded.
 */
export function withoutEarlyAnswer(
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

/** Why the run on screen falls short of the goal. */
export function missOf(grading: Grading) {
  const { latestJudgement: judged, solution, shownSolution } = grading;
  if (!judged?.isTried || judged.conduct.foul || solution || shownSolution) return undefined;
  if (judged.readings['waiting'] !== 0) return undefined;
  return stepOf(grading)?.exercise?.misses?.find((miss) => allMet(miss.if, judged.readings));
}

export function noteOf(grading: Grading) {
  const { latestJudgement: judged } = grading;
  const notes = stepOf(grading)?.exercise?.notes;
  return missOf(grading) ?? notes?.find((note) => judged && allMet(note.if, judged.readings));
}

export const isTryOver = (grading: Grading): boolean => missOf(grading)?.ends === true;

/** A hint leads from the exercise's start, so it may fail on a run of which the lesson has nothing to say. */
export function isOffTrack(grading: Grading): boolean {
  const conduct = grading.latestJudgement?.conduct;
  if (!stepOf(grading)?.exercise?.misses || !conduct) return false;
  return (
    conduct.foul !== null ||
    isTryOver(grading) ||
    (conduct.interventionCount > 0 && !noteOf(grading))
  );
}

/** The exercise's pauses that apply to `run`, with their times. */
export function pausesIn(grading: Grading, run: Run) {
  const pauses = stepOf(grading)?.exercise?.pauses;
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

export const pauseAt = (
  grading: Grading,
  { run, playhead }: { readonly run: Run; readonly playhead: Micros },
) => pausesIn(grading, run).find(({ at }) => at === playhead);
