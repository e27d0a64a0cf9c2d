import * as v from 'valibot';
import { LIMITS } from './limits.ts';
import { validationSuccess, validationFailure } from './problem.ts';
import type { Parsed, Problem } from './problem.ts';

const PATH_LENGTH = 200;
const RECEIVED_LENGTH = 40;
const MOST_PROBLEMS = 100;

/** Uses valibot's `expected` as the issue message, unless the field has a custom one. */
const message = ({ expected }: v.BaseIssue<unknown>): string => expected ?? '';

/**
 * Validates `data` against a valibot schema and the nesting limit. Returns the parsed value or the
 * first problem.
 */
export function parseShape<T extends v.GenericSchema<unknown, unknown>>(
  schema: T,
  data: unknown,
): Parsed<v.InferOutput<T>> {
  const deep = firstTooDeep(data);
  if (deep !== null) return tooDeep(deep);
  const result = v.safeParse(schema, data, { abortEarly: true, message });
  return result.success ? validationSuccess(result.output) : fromIssue(result.issues[0]);
}

export interface ShapeReport {
  /** The parser's output. It is returned even if validation failed, so it may contain invalid fields. */
  readonly value: unknown;
  /** The validation errors, at most one per field. */
  readonly problems: readonly Problem[];
  /** True if the structure matches the schema, even if some values are out of range. */
  readonly hasValidStructure: boolean;
}

/** Like `parseShape`, but reports the problems of all fields instead of only the first. */
export function reportShapeProblems(
  schema: v.GenericSchema<unknown, unknown>,
  data: unknown,
): ShapeReport {
  const deep = firstTooDeep(data);
  if (deep !== null)
    return { value: data, problems: [tooDeep(deep).problem], hasValidStructure: false };
  const { output, issues = [] } = v.safeParse(schema, data, { message });
  const problems = new Map<string, Problem>();
  // Put `parseShape`'s error first, so that this function and `parseShape` blame the same field.
  const first = issues.length > 0 && parseShape(schema, data);
  if (first && !first.ok) problems.set(first.problem.path, first.problem);
  for (const issue of issues) {
    if (problems.size === MOST_PROBLEMS) break;
    const { problem } = fromIssue(issue);
    if (!problems.has(problem.path)) problems.set(problem.path, problem);
  }
  const hasValidStructure = issues.every(({ kind, type, received }) =>
    kind === 'schema' ? received === 'NaN' : type !== 'max_length',
  );
  return { value: output, problems: [...problems.values()], hasValidStructure };
}

const tooDeep = (path: string): ReturnType<typeof validationFailure> =>
  validationFailure('too-large', path, { limit: LIMITS.depth, of: 'levels' });

/**
 * Returns the path of a container that is nested too deeply, or null if there is none. Avoids
 * recursion, because the input may be hostile.
 */
function firstTooDeep(data: unknown): string | null {
  const open: { value: unknown; depth: number; path: string }[] = [
    { value: data, depth: 0, path: '' },
  ];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (typeof next.value !== 'object' || next.value === null) continue;
    if (next.depth === LIMITS.depth) return next.path.slice(0, PATH_LENGTH);
    const { depth, path } = next;
    for (const [name, value] of Object.entries(next.value)) {
      if (typeof value !== 'object') continue;
      open.push({ value, depth: depth + 1, path: path === '' ? name : `${path}.${name}` });
    }
  }
  return null;
}

function fromIssue(issue: v.BaseIssue<unknown>): ReturnType<typeof validationFailure> {
  const path = (v.getDotPath(issue) ?? '').slice(0, PATH_LENGTH);
  if (issue.expected === 'never') return validationFailure('unknown-field', path);
  // Valibot reports a missing field either as an invalid key or as an undefined value.
  if (issue.received === 'undefined') return validationFailure('missing', path);
  if (issue.type === 'max_length' || issue.type === 'max_entries') {
    const of = typeof issue.input === 'string' ? 'characters' : 'items';
    return validationFailure('too-large', path, { limit: Number(issue.requirement ?? 0), of });
  }
  const parameters = { expected: issue.message, received: truncated(issue.received) };
  return validationFailure(
    issue.kind === 'schema' ? 'wrong-type' : 'out-of-range',
    path,
    parameters,
  );
}

const truncated = (received: string): string =>
  received.length > RECEIVED_LENGTH ? `${received.slice(0, RECEIVED_LENGTH)}…"` : received;
