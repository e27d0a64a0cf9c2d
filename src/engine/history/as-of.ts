import type { Micros } from '../model.ts';
import type { OperationRecord } from './history.ts';

/**
 * The time at which a reply's data was up to date; undefined if the reply has no `age`. The age is subtracted from the
 * invocation time, so that network delay cannot make the data look fresher.
 */
export function asOf({ invokedAt, reply }: OperationRecord): Micros | undefined {
  return reply?.age === undefined ? undefined : invokedAt - reply.age;
}
