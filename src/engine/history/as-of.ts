import type { Micros } from '../model.ts';
import type { OperationRecord } from './history.ts';

/**
 * The time up to which a reply includes every acknowledged write, or undefined if it reports no staleness (`age`). The
 * age is subtracted from the invocation time, so that network delay cannot make the data look fresher.
 */
export function asOf({ invokedAt, reply }: OperationRecord): Micros | undefined {
  return reply?.age === undefined ? undefined : invokedAt - reply.age;
}
