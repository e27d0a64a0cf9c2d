import type { ReplicaInput, ReplicaId } from '../../model.ts';
import type { CustomTypes } from './types.ts';

/**
 * The kind of value that a method of the `node` API expected when the user's code passed an invalid
 * argument.
 */
export type ExpectedArgumentKind =
  | 'replica'
  | 'index'
  | 'length'
  | 'delay'
  | 'timerName'
  | 'key'
  | 'sameKey'
  | 'time'
  | 'message'
  | 'request'
  | 'version';

/** A likely mistake in a user's protocol that does not stop the run. */
export interface ProtocolWarning {
  readonly kind: 'reset' | 'no-sender' | 'own-version' | 'second-reply';
  /** The name of the constant or handler that the warning is about. It may be empty. */
  readonly detail: string;
  readonly line?: number;
}

/**
 * The reason why a user's protocol stopped the run. The UI turns it into a sentence in the user's
 * language.
 */
export interface ProtocolProblem {
  readonly cause:
    | 'syntax'
    | 'no-handler'
    | 'unavailable'
    | 'shared-variable'
    | 'exception'
    | 'bad-argument'
    | 'bad-declaration'
    | 'empty-declaration'
    | 'no-declaration'
    | 'not-applied'
    | 'wrong-replica'
    | 'not-json'
    | 'endless-loop'
    | 'too-much-work'
    | 'recursion'
    | 'memory'
    | 'message-storm'
    | 'too-many-timers'
    | 'too-large';
  /**
   * Details of the problem: a name, a piece of code or the interpreter's message. It may contain
   * text that the user wrote.
   */
  readonly detail: string;
  /**
   * The source line of the problem, counted from 1. If no single line is at fault, this is the
   * handler's first line.
   */
  readonly line?: number;
  readonly limit?: number;
  /**
   * For a bad argument, the method of the `node` API that was called. `expected` then gives the
   * kind of value that the method requires, and `limit` gives the maximum allowed.
   */
  readonly method?: string;
  readonly expected?: ExpectedArgumentKind;
  /**
   * For a value that cannot be stored as JSON, the path to that value, such as
   * `node.state.votes[0]`. It contains text that the user wrote.
   */
  readonly field?: string;
  /**
   * The host whose replica ran the code. It is absent if the code failed while the replica was
   * starting.
   */
  readonly host?: string;
}

const DETAIL_MAX = 200;
const printable = (text: string): string => text.slice(0, DETAIL_MAX).replaceAll(/\p{Cc}/gu, ' ');

/**
 * The event that a replica was handling when the user's code failed. Observers are not notified of
 * this step, because it never completed.
 */
export interface FailedStep {
  readonly replica: ReplicaId;
  readonly input: ReplicaInput<CustomTypes>;
}

/**
 * The error that `createSimulation` and `runUntil` throw when a user's protocol fails. The
 * simulation cannot be used afterwards.
 */
export class ProtocolError extends Error {
  readonly problem: ProtocolProblem;
  /** The step that failed, or undefined if the error did not come from a handler. */
  readonly step: FailedStep | undefined;

  constructor(problem: ProtocolProblem, step?: FailedStep) {
    const detail = printable(problem.detail);
    super(`${problem.cause}${problem.line ? ` at line ${problem.line}` : ''}: ${detail}`);
    this.step = step;
    this.problem = {
      ...problem,
      detail,
      ...(problem.field && { field: printable(problem.field) }),
    };
  }
}

export const badArgumentError = (
  name: string,
  value: unknown,
  expected: ExpectedArgumentKind,
  limit?: number,
): ProtocolError =>
  new ProtocolError({
    cause: 'bad-argument',
    detail: `${name} = ${JSON.stringify(value)}`,
    expected,
    ...(limit !== undefined && { limit }),
  });

export function assertSizeWithinLimit(detail: string, size: number, limit: number): void {
  if (size > limit) throw new ProtocolError({ cause: 'too-large', detail, limit });
}
