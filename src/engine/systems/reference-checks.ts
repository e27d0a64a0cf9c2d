/** The small checks from which `references.ts` validates a system. */
import type { ValidationFailure } from '../validation/checks.ts';
import { refused } from '../validation/problem.ts';
import type { Parsed } from '../validation/problem.ts';

export type Found = Generator<ValidationFailure | null | undefined | false>;

/** Maximum number of valid ids to list in an error message. */
const MOST_CHOICES = 40;

export const listed = (ids: readonly string[]): string =>
  [...ids.slice(0, MOST_CHOICES), ...(ids.length > MOST_CHOICES ? ['…'] : [])].join(', ');

export const among = (what: string, id: string | undefined, ids: readonly string[], path: string) =>
  id !== undefined &&
  !ids.includes(id) &&
  refused('unknown-reference', path, { what, id, choices: listed(ids) });

export const below = (path: string, { problem }: ValidationFailure): ValidationFailure =>
  refused(problem.kind, [path, problem.path].filter(Boolean).join('.'), problem.parameters);

export const at = (path: string, found: Parsed<unknown> | null) =>
  found && !found.ok && refused(found.problem.kind, path, found.problem.parameters);

export function* unique(ids: readonly string[], pathOf: (index: number) => string): Found {
  for (const [index, id] of ids.entries())
    yield ids.indexOf(id) < index && refused('duplicate', pathOf(index), { id });
}

export const idsOf = (items: readonly { readonly id: string }[]): string[] =>
  items.map(({ id }) => id);
