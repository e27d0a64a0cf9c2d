import { validationFailure } from './problem.ts';
import type { FieldConflictKind } from './problem.ts';

export type ValidationFailure = ReturnType<typeof validationFailure>;

export function unknownReferenceFailure(what: string, id: string, path: string): ValidationFailure {
  return validationFailure('unknown-reference', path, { what, id });
}

/**
 * Checks that every id in `ids` is `known` and occurs only once. `what` is the kind of entity, for
 * the error message.
 */
export function checkIds(
  ids: readonly string[],
  known: ReadonlySet<string>,
  what: string,
  path: string,
): ValidationFailure | null {
  const seen = new Set<string>();
  for (const [index, id] of ids.entries()) {
    if (!known.has(id)) return unknownReferenceFailure(what, id, `${path}.${index}`);
    if (seen.has(id)) return validationFailure('duplicate', `${path}.${index}`, { id });
    seen.add(id);
  }
  return null;
}

export function fieldConflictFailure(
  path: string,
  how: FieldConflictKind,
  other: string,
): ValidationFailure {
  return validationFailure('contradicts', path, { how, with: other });
}

export function checkMinNotAboveMax(
  min: number | undefined,
  max: number | undefined,
  path: string,
  names: [string, string],
): ValidationFailure | null {
  if (min === undefined || max === undefined || min <= max) return null;
  return fieldConflictFailure(`${path}.${names[0]}`, 'above', `${path}.${names[1]}`);
}
