import type { Micros } from '../model.ts';
import type { OperationRecord } from './history.ts';

/**
 * Returns the time at which the data in a reply was known to be up to date. Returns undefined if
 * the reply has no `age`.
 *
 * The replica measured `age` at some time between the request's invocation and the reply's arrival.
 * Subtracting it from the invocation is the cautious choice: network delay then cannot make the
 * data look fresher than it is.
 */
export function freshnessTimeOf({ invokedAt, reply }: OperationRecord): Micros | undefined {
  return reply?.age === undefined ? undefined : invokedAt - reply.age;
}
