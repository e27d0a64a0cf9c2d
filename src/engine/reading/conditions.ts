/**
 * The value of a reading, which is a named number measured from a run. It is null if there is no
 * value yet, or if the measured request got no reply.
 */
export type ReadingValue = number | string | boolean | null;

export type ReadingValues = Readonly<Record<string, ReadingValue>>;

/**
 * A comparison of a reading with the value `to`. A string `to` names another reading, unless it is
 * one of `OUTCOME_LITERALS`.
 */
export type ReadingCondition =
  | readonly [reading: string, is: 'is' | '>=' | '<=', to: ReadingValue]
  | readonly [reading: string, is: 'in', among: readonly ReadingValue[]];

export const OUTCOME_LITERALS: readonly string[] = ['ok', 'declined', 'failed', 'unknown'];

/** Returns true if a condition's right-hand side is the name of a reading rather than a literal. */
export const isReadingName = (value: unknown): value is string =>
  typeof value === 'string' && !OUTCOME_LITERALS.includes(value);

export const readingNamesIn = (conditions: readonly ReadingCondition[]): readonly string[] => [
  ...new Set(conditions.flatMap(([name, , to]) => (isReadingName(to) ? [name, to] : [name]))),
];

/** Evaluates a condition. `>=` and `<=` are false unless both sides are numbers. */
export function isConditionMet([name, is, to]: ReadingCondition, readings: ReadingValues): boolean {
  const value = readings[name] ?? null;
  if (is === 'in') return to.includes(value);
  const other: ReadingValue = isReadingName(to) ? (readings[to] ?? null) : to;
  if (is === 'is') return value === other;
  if (typeof value !== 'number' || typeof other !== 'number') return false;
  return is === '>=' ? value >= other : value <= other;
}

export const areAllConditionsMet = (
  conditions: readonly ReadingCondition[],
  readings: ReadingValues,
): boolean => conditions.every((condition) => isConditionMet(condition, readings));
