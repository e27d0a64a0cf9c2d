/**
 * Builders for the assertions in scenes (short scripted runs). An assertion is a condition that
 * must hold for a step's caption to be true. It tests a `reading`, which is a named value measured
 * from the run, such as `bkc.term`.
 */
import type { ReadingCondition, ReadingValue } from '../../../formats/lesson/types.ts';

export { lastWriteSucceeded, lastWriteUnanswered } from '../../../formats/lesson/builders.ts';

export const metricIs = (reading: string, value: ReadingValue): ReadingCondition => [
  reading,
  'is',
  value,
];
export const metricAtLeast = (reading: string, value: number): ReadingCondition => [
  reading,
  '>=',
  value,
];
export const metricAtMost = (reading: string, value: number): ReadingCondition => [
  reading,
  '<=',
  value,
];

/**
 * Asserts that the client's last read returned `balance`. Pass null for a read that got no reply.
 */
export const lastReadIs = (client: string, balance: number | null) =>
  metricIs(`${client}.lastRead`, balance);
export const hostIsLeader = (host: string) => metricIs(`${host}.leads`, true);
/** Asserts that `count` replicas had stored the client's latest write when that write ended. */
export const writeHasCopies = (client: string, count: number) =>
  metricIs(`${client}.copies`, count);
/** Asserts that the client's latest write has no outcome yet. */
export const writeIsPending = (client: string) => metricIs(`${client}.outcome`, null);

export const LINEARIZABLE = metricIs('violations', 0);
export const NOT_LINEARIZABLE = metricAtLeast('violations', 1);
export const HAS_STALE_READ = metricAtLeast('stale', 1);
export const HAS_LOST_WRITE = metricAtLeast('lost', 1);
