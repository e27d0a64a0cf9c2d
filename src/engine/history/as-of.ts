import type { Micros } from '../model.ts';
import type { OperationRecord } from './history.ts';

/**
 * The time up to which a reply is known to reflect all acknowledged writes; undefined if it carries no age.
 * Counted from the invocation on the client's clock, so network delay cannot make it look fresher.
 */
export function asOf({ invokedAt, reply }: OperationRecord): Micros | undefined {
  return reply?.age === undefined ? undefined : invokedAt - reply.age;
}
