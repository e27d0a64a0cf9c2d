import { allMet, readingsIn } from '../../../engine/reading/conditions.ts';
import type {
  Condition,
  Exercise,
  LessonStep,
  LessonReadings,
} from '../../../formats/lesson/types.ts';

const askedBy = ({ goal, notes = [], misses = [] }: Exercise): readonly Condition[] => [
  ...goal,
  ...[...notes, ...misses].flatMap((note) => note.if),
];

export const conditionsOf = ({
  assertions = [],
  bet,
  exercise,
}: LessonStep): readonly Condition[] => [
  ...assertions,
  ...(bet?.options.flatMap((option) => option.if) ?? []),
  ...(exercise ? askedBy(exercise) : []),
];

/** Returns the names of the metrics that must be measured to judge an exercise. */
export const readingsFor = (exercise: Exercise): readonly string[] => [
  ...new Set([...readingsIn(askedBy(exercise)), 'waiting']),
];

/**
 * True if all of the goal's conditions hold and no request is pending. Pending requests are allowed if the goal has its
 * own condition on their number (`waiting`).
 */
export const isReached = (goal: readonly Condition[], readings: LessonReadings): boolean =>
  allMet(goal, readings) && (readings['waiting'] === 0 || readingsIn(goal).includes('waiting'));
