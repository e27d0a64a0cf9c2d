/** Compares runs by JSON. Runs are immutable and may be large, so each part's JSON is cached. */
import type { Micros } from '../model.ts';
import type { Intervention, Run } from './types.ts';

const texts = new WeakMap<object, string>();

export function cachedJson(part: object): string {
  const known = texts.get(part);
  if (known !== undefined) return known;
  const text = JSON.stringify(part);
  texts.set(part, text);
  return text;
}

const isObject = (part: unknown): part is object => typeof part === 'object' && part !== null;

/**
 * Returns true if two values from runs, such as two scenarios or interventions, are identical or
 * have the same JSON.
 */
export const isSameRunPart = (a: unknown, b: unknown): boolean =>
  a === b || (isObject(a) && isObject(b) && cachedJson(a) === cachedJson(b));

const FIELDS_EXCEPT_INTERVENTIONS = [
  'scenario',
  'mode',
  'settings',
  'seed',
  'engineRevision',
] as const;

/**
 * Returns true if two runs differ at most in their interventions. A simulation of either run can
 * then be reused for the other, up to their first difference.
 */
export const isSameExceptInterventions = (a: Run, b: Run): boolean =>
  FIELDS_EXCEPT_INTERVENTIONS.every((part) => isSameRunPart(a[part], b[part]));

export const isSameRun = (a: Run, b: Run): boolean =>
  isSameExceptInterventions(a, b) && isSameRunPart(a.interventions, b.interventions);

/**
 * Returns the latest time up to which two sorted lists of interventions agree, or Infinity if they
 * are equal.
 */
export function lastTimeInterventionsMatch(
  a: readonly Intervention[],
  b: readonly Intervention[],
): Micros {
  const longer = a.length > b.length ? a : b;
  const first = longer.findIndex((_, i) => !isSameRunPart(a[i], b[i]));
  return first < 0 ? Infinity : Math.min(a[first]?.at ?? Infinity, b[first]?.at ?? Infinity) - 1;
}
