/** The conditions of a lesson's steps and exercises. */
import { allMet, readingsIn } from '../reading/conditions.ts';
import type { Condition, Exercise, LessonStep, Readings } from './types.ts';

const askedBy = ({ goal, notes = [] }: Exercise): readonly Condition[] => [
  ...goal,
  ...notes.flatMap((note) => note.if),
];

export const conditionsOf = ({ holds = [], bet, exercise }: LessonStep): readonly Condition[] => [
  ...holds,
  ...(bet?.options.flatMap((option) => option.if) ?? []),
  ...(exercise ? askedBy(exercise) : []),
];

/** What its notes and `isReached` need to know. */
export const readingsFor = (exercise: Exercise): readonly string[] => [
  ...new Set([...readingsIn(askedBy(exercise)), 'waiting']),
];

/** A goal that holds only while an answer is on its way is not reached, unless it asks for just that. */
export const isReached = (goal: readonly Condition[], readings: Readings): boolean =>
  allMet(goal, readings) && (readings['waiting'] === 0 || readingsIn(goal).includes('waiting'));
