import type { Micros } from '../model.ts';
import type { OperationRecord } from './history.ts';

/**
 * Returns the time at which the data in a reply was known to be up to date. Returns undefined if
 * the reply has no `age`. The age is counted back from the invocation, not from the reply's
 * arrival, so that network delay cannot make the data look fresher than it is.
 */
export function freshnessTimeOf({ invokedAt, reply }: OperationRecord): Micros | undefined {
  return reply?.age === undefined ? undefined : invokedAt - reply.age;
}
