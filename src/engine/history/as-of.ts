import type { Micros } from '../model.ts';
import type { OperationRecord } from './history.ts';

/**
 * The time as of which a reply's data was up to date, or undefined if the reply reports no age. Counting back from the
 * invocation keeps network delay from making the data look fresher.
 */
export function asOf({ invokedAt, reply }: OperationRecord): Micros | undefined {
  return reply?.age === undefined ? undefined : invokedAt - reply.age;
}
