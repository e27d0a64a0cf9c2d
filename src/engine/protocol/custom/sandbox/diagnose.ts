/**
 * Turns an exception from the user's protocol code into a `ProtocolProblem`, and finds the source
 * line that caused it.
 */
import { PROTOCOL_LIMITS } from '../limits.ts';
import type { ProtocolProblem } from '../problem.ts';

export const USER_SOURCE_FILE_NAME = 'protocol.js';

export const ENDLESS_LOOP_PROBLEM: ProtocolProblem = {
  cause: 'endless-loop',
  detail: '',
  limit: PROTOCOL_LIMITS.steps,
};
export const RECURSION_PROBLEM: ProtocolProblem = { cause: 'recursion', detail: '' };
export const OUT_OF_MEMORY_PROBLEM: ProtocolProblem = {
  cause: 'memory',
  detail: '',
  limit: PROTOCOL_LIMITS.memoryMegabytes,
};

/** Matches the error for a global that exists in browsers or in Node, but not in the sandbox. */
const UNAVAILABLE =
  /^'?(Date|performance|set(?:Timeout|Interval)|Promise|fetch|XMLHttpRequest|WebSocket|(?:local|session)Storage|indexedDB|window|document|process|require|eval|Function)'? is not defined/;
const FROZEN = /is read-only|is not extensible|could not delete property/;

interface Thrown {
  readonly name?: unknown;
  readonly message?: unknown;
  readonly stack?: unknown;
}

/** Returns the line numbers of the user's source that appear in a stack trace, innermost first. */
export const linesOnStack = (stack: string): number[] =>
  Array.from(stack.matchAll(/protocol\.js:(\d+)/g), ([, line]) => Number(line));

export const lineOfException = (thrown: unknown): number | undefined =>
  linesOnStack(String((thrown as Thrown | null)?.stack))[0];

/**
 * Returns true if a "read-only" error comes from assigning to a `const`. QuickJS uses the same
 * message for assigning to a frozen property, so the source is searched to tell the two apart.
 */
function assignsConstant(message: string, source: string): boolean {
  const name = /^'([a-z_]\w*)' is read-only/i.exec(message)?.[1];
  if (name === undefined) return false;
  return (
    new RegExp(`const\\b[^=]*\\b${name}\\b`).test(source) &&
    !new RegExp(`\\.${name}\\s*(\\+\\+|--|[-+*/?|&]*=[^=])`).test(source)
  );
}

/** Converts an exception thrown by the user's code into the `ProtocolProblem` to report. */
export function diagnoseException(thrown: unknown, source: string): ProtocolProblem {
  // Treat null and the empty string as running out of memory. With no memory left for an error
  // object, QuickJS either throws null, or cannot describe what it threw and gives an empty string.
  if (thrown === null || thrown === '') return OUT_OF_MEMORY_PROBLEM;
  const { name, message } = (thrown ?? {}) as Thrown;
  if (typeof message !== 'string' || typeof name !== 'string')
    return {
      cause: 'exception',
      detail: JSON.stringify(thrown) ?? 'undefined',
    };
  if (/^(out of memory|string too long)/.test(message)) return OUT_OF_MEMORY_PROBLEM;
  if (message === 'stack overflow') return RECURSION_PROBLEM;
  if (message === 'circular reference') return { cause: 'not-json', detail: message };
  const missing = UNAVAILABLE.exec(message)?.[1];
  if (missing) return { cause: 'unavailable', detail: missing };
  if (FROZEN.test(message) && !assignsConstant(message, source))
    return { cause: 'shared-variable', detail: message };
  return { cause: 'exception', detail: `${name}: ${message}` };
}

/**
 * Guesses the source line that set `field`, the path to a value in the replica's state that cannot
 * be stored as JSON. No stack trace is available, because the state is converted to JSON after the
 * handler has returned. So this function searches the source for an assignment to the field's name,
 * preferably at or after `handlerLine`.
 */
export function findLineThatSetsField(
  field: string,
  code: string,
  handlerLine = 1,
): number | undefined {
  const lines = code.split('\n').map((line) => line.replace(/\/\/.*/, ''));
  for (const name of field
    .match(/[a-z_]\w*/gi)!
    .slice(1)
    .toReversed()) {
    const sets = new RegExp(
      `\\b${name}(\\[.*])?\\s*(:|\\+\\+|--|[-+*/?|&]*=(?![=>])|\\.(push|add|set)\\()|(\\+\\+|--)[\\w.]*\\b${name}\\b`,
    );
    const found = lines.flatMap((line, at) => (sets.test(line) ? at + 1 : []));
    if (found.length > 0) return found.find((line) => line >= handlerLine) ?? found[0];
  }
  return undefined;
}
