/** Small validation helpers that `references.ts` uses to check a system. */
import type { ValidationFailure } from '../validation/checks.ts';
import { validationFailure } from '../validation/problem.ts';
import type { Parsed } from '../validation/problem.ts';

/**
 * The results of a series of checks. Each result is a failure, or a falsy value if the check
 * passed.
 */
export type CheckResults = Generator<ValidationFailure | null | undefined | false>;

/** The maximum number of valid ids to list in an error message. */
const MOST_CHOICES = 40;

export const formatChoices = (ids: readonly string[]): string =>
  [...ids.slice(0, MOST_CHOICES), ...(ids.length > MOST_CHOICES ? ['…'] : [])].join(', ');

export const checkIdIsKnown = (
  what: string,
  id: string | undefined,
  ids: readonly string[],
  path: string,
) =>
  id !== undefined &&
  !ids.includes(id) &&
  validationFailure('unknown-reference', path, { what, id, choices: formatChoices(ids) });

/** Returns the failure with `path` prefixed to its own path. */
export const withPathPrefix = (path: string, { problem }: ValidationFailure): ValidationFailure =>
  validationFailure(
    problem.kind,
    [path, problem.path].filter(Boolean).join('.'),
    problem.parameters,
  );

/**
 * Returns the failure in `found` with its path replaced by `path`, or a falsy value if `found` is
 * not a failure.
 */
export const failureAtPath = (path: string, found: Parsed<unknown> | null) =>
  found && !found.ok && validationFailure(found.problem.kind, path, found.problem.parameters);

export function* checkUniqueIds(
  ids: readonly string[],
  pathOf: (index: number) => string,
): CheckResults {
  for (const [index, id] of ids.entries())
    yield ids.indexOf(id) < index && validationFailure('duplicate', pathOf(index), { id });
}

export const idsOf = (items: readonly { readonly id: string }[]): string[] =>
  items.map(({ id }) => id);
