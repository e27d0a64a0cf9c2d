/** Conditions over the values of readings, for lessons and systems alike. */

/** What a reading comes to; null: there is nothing to read yet, or no answer was given. */
export type ReadingValue = number | string | boolean | null;

export type Values = Readonly<Record<string, ReadingValue>>;

/** On the right a text that is no outcome of an operation names another reading. */
export type Condition =
  | readonly [reading: string, is: 'is' | '>=' | '<=', to: ReadingValue]
  | readonly [reading: string, is: 'in', among: readonly ReadingValue[]];

export const OUTCOMES: readonly string[] = ['ok', 'declined', 'failed', 'unknown'];

/** Whether the right side of a condition names a reading. */
export const isNamed = (value: unknown): value is string =>
  typeof value === 'string' && !OUTCOMES.includes(value);

/** The readings that they need, each once. */
export const readingsIn = (conditions: readonly Condition[]): readonly string[] => [
  ...new Set(conditions.flatMap(([name, , to]) => (isNamed(to) ? [name, to] : [name]))),
];

/** What is not a number is neither at least nor at most anything. */
export function isMet([name, is, to]: Condition, readings: Values): boolean {
  const value = readings[name] ?? null;
  if (is === 'in') return to.includes(value);
  const other: ReadingValue = isNamed(to) ? (readings[to] ?? null) : to;
  if (is === 'is') return value === other;
  if (typeof value !== 'number' || typeof other !== 'number') return false;
  return is === '>=' ? value >= other : value <= other;
}

export const allMet = (conditions: readonly Condition[], readings: Values): boolean =>
  conditions.every((condition) => isMet(condition, readings));
