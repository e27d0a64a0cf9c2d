/**
 * The errors that can occur in encoding or decoding a share link. The translation files have a
 * message for each kind.
 */
import type { Problem, ProblemKind } from '../../engine/internal.ts';

export interface LinkProblem {
  readonly kind: ProblemKind | 'not-a-link' | 'unknown-version' | 'damaged';
  /** Path of the offending field, such as `seed` or `branches.0.mode`; '' means the whole share link. */
  readonly field: string;
  readonly parameters: Readonly<Record<string, string | number>>;
}

export interface LinkFailure {
  readonly ok: false;
  readonly problem: LinkProblem;
}

export type LinkResult<T> = { readonly ok: true; readonly value: T } | LinkFailure;

export function linkFailure(
  kind: LinkProblem['kind'],
  field: string,
  parameters: LinkProblem['parameters'] = {},
): LinkFailure {
  return { ok: false, problem: { kind, field, parameters } };
}

/** Converts a run's validation problem to a `LinkFailure`. */
export function invalidRunFailure({ kind, path, parameters }: Problem): LinkFailure {
  return linkFailure(kind, path, parameters);
}

export function withFieldPrefix(part: string, { problem }: LinkFailure): LinkFailure {
  const field = problem.field === '' ? part : `${part}.${problem.field}`;
  return { ok: false, problem: { ...problem, field } };
}
