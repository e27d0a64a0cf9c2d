/** Conditions over readings. */
import type { Condition, Exercise, LessonStep, ReadingValue, Readings } from './types.ts';

export const OUTCOMES: readonly string[] = ['ok', 'declined', 'failed', 'unknown'];

/** Whether the right side of a condition names a reading. */
export const isNamed = (value: unknown): value is string =>
  typeof value === 'string' && !OUTCOMES.includes(value);

/** The readings that they need, each once. */
export const readingsIn = (conditions: readonly Condition[]): readonly string[] => [
  ...new Set(conditions.flatMap(([name, , to]) => (isNamed(to) ? [name, to] : [name]))),
];

const askedBy = ({ goal, notes = [] }: Exercise): readonly Condition[] => [
  ...goal,
  ...notes.flatMap((note) => note.if),
];

export const conditionsOf = ({ holds = [], bet, exercise }: LessonStep): readonly Condition[] => [
  ...holds,
  ...(bet?.options.flatMap((option) => option.if) ?? []),
  ...(exercise ? askedBy(exercise) : []),
];

/** What is not a number is neither at least nor at most anything. */
export function isMet([name, is, to]: Condition, readings: Readings): boolean {
  const value = readings[name] ?? null;
  if (is === 'in') return to.includes(value);
  const other: ReadingValue = isNamed(to) ? (readings[to] ?? null) : to;
  if (is === 'is') return value === other;
  if (typeof value !== 'number' || typeof other !== 'number') return false;
  return is === '>=' ? value >= other : value <= other;
}

export const allMet = (conditions: readonly Condition[], readings: Readings): boolean =>
  conditions.every((condition) => isMet(condition, readings));

/** What its notes and `isReached` need to know. */
export const readingsFor = (exercise: Exercise): readonly string[] => [
  ...new Set([...readingsIn(askedBy(exercise)), 'waiting']),
];

/** A goal that holds only while an answer is on its way is not reached, unless it asks for just that. */
export const isReached = (goal: readonly Condition[], readings: Readings): boolean =>
  allMet(goal, readings) && (readings['waiting'] === 0 || readingsIn(goal).includes('waiting'));
