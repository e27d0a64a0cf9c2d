/**
 * Builders for the assertions in scenes (short scripted runs). An assertion is a condition that
 * must hold for a step's caption to be true. It tests a `reading`, which is a named value measured
 * from the run, such as `bkc.term`.
 */
import type { ReadingCondition, ReadingValue } from '../../../formats/lesson/types.ts';

export { lastWriteSucceeded, lastWriteFailedOrUnknown } from '../../../formats/lesson/builders.ts';

export const readingIs = (reading: string, value: ReadingValue): ReadingCondition => [
  reading,
  'is',
  value,
];
export const readingAtLeast = (reading: string, value: number): ReadingCondition => [
  reading,
  '>=',
  value,
];
export const readingAtMost = (reading: string, value: number): ReadingCondition => [
  reading,
  '<=',
  value,
];

/**
 * Asserts that the client's last read returned `balance`. Pass null for a read that got no reply.
 */
export const lastReadIs = (client: string, balance: number | null) =>
  readingIs(`${client}.lastRead`, balance);
export const hostIsLeader = (host: string) => readingIs(`${host}.leads`, true);
/** Asserts that `count` replicas had stored the client's latest write when that write ended. */
export const writeHasCopies = (client: string, count: number) =>
  readingIs(`${client}.copies`, count);
/** Asserts that the client's latest write has no outcome yet. */
export const writeIsPending = (client: string) => readingIs(`${client}.outcome`, null);

export const LINEARIZABLE = readingIs('violations', 0);
export const NOT_LINEARIZABLE = readingAtLeast('violations', 1);
export const HAS_STALE_READ = readingAtLeast('stale', 1);
export const HAS_LOST_WRITE = readingAtLeast('lost', 1);
