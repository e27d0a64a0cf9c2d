/**
 * Builders for the assertions of scenes (short scripted runs). A step's assertions must hold for
 * its caption to be true. A `reading` is the name of a metric of the run, such as `bkc.term`.
 */
import type { Condition, ReadingValue } from '../../../formats/lesson/types.ts';

export { paid, unanswered } from '../../../formats/lesson/builders.ts';

export const is = (reading: string, value: ReadingValue): Condition => [reading, 'is', value];
export const atLeast = (reading: string, value: number): Condition => [reading, '>=', value];
export const atMost = (reading: string, value: number): Condition => [reading, '<=', value];

/**
 * Asserts that the client's last read returned `balance`. Pass null for a read that got no reply.
 */
export const sees = (client: string, balance: number | null) => is(`${client}.lastRead`, balance);
export const leads = (host: string) => is(`${host}.leads`, true);
/** Asserts that `count` replicas had stored the client's latest write when that write ended. */
export const storedAt = (client: string, count: number) => is(`${client}.copies`, count);
/** Asserts that the client's latest write has no outcome yet. */
export const waits = (client: string) => is(`${client}.outcome`, null);

export const LINEARIZABLE = is('violations', 0);
export const VIOLATED = atLeast('violations', 1);
export const STALE = atLeast('stale', 1);
export const LOST = atLeast('lost', 1);
