import { areAllConditionsMet, readingNamesIn } from '../../../engine/reading/conditions.ts';
import type {
  ReadingCondition,
  Exercise,
  LessonStep,
  LessonReadings,
} from '../../../formats/lesson/types.ts';

const askedBy = ({ goal, notes = [], misses = [] }: Exercise): readonly ReadingCondition[] => [
  ...goal,
  ...[...notes, ...misses].flatMap((note) => note.if),
];

export const conditionsOfStep = ({
  assertions = [],
  bet,
  exercise,
}: LessonStep): readonly ReadingCondition[] => [
  ...assertions,
  ...(bet?.options.flatMap((option) => option.if) ?? []),
  ...(exercise ? askedBy(exercise) : []),
];

/**
 * Returns the names of the readings (measurements of a run) that are needed to judge an exercise.
 */
export const readingNamesForExercise = (exercise: Exercise): readonly string[] => [
  ...new Set([...readingNamesIn(askedBy(exercise)), 'waiting']),
];

/**
 * True if all of the goal's conditions hold and no request is pending. Pending requests are allowed if the goal has its
 * own condition on their number (`waiting`).
 */
export const isGoalReached = (
  goal: readonly ReadingCondition[],
  readings: LessonReadings,
): boolean =>
  areAllConditionsMet(goal, readings) &&
  (readings['waiting'] === 0 || readingNamesIn(goal).includes('waiting'));
