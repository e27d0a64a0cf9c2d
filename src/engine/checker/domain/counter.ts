/**
 * Checks that each read of a counter includes every add that was acknowledged before the read. The
 * read may or may not include concurrent adds, and adds with an unknown outcome.
 */
import { groupByKey } from '../../history/recorded.ts';
import type { RecordedOperation } from '../../history/recorded.ts';
import { successfulOperations, summariseBreaches } from './invariant.ts';
import type { InvariantBreach, InvariantJudgement } from './invariant.ts';

type Operations = readonly RecordedOperation[];

/**
 * The maximum number of possible counter values to track. If there are more, a read is checked only
 * against the lowest and the highest possible value.
 */
export const MAX_TRACKED_SUMS = 1000;

export function judgeCounter(init: number, operations: Operations): InvariantJudgement<'counter'> {
  const reads = successfulOperations(operations).filter(({ f }) => f === 'read');
  const adds = groupByKey(operations.filter(({ f, type }) => f === 'add' && type !== 'fail'));
  const order = new Map(reads.map(({ index }, at) => [index, at]));
  const breaches = [...groupByKey(reads)]
    .flatMap(([key, own]) => findCounterBreaches(init, adds.get(key) ?? [], own))
    .sort((a, b) => order.get(a.at)! - order.get(b.at)!);
  return summariseBreaches(reads.length, breaches);
}

/** Checks the reads of one counter. `adds` must be in invocation order. */
export function findCounterBreaches(
  init: number,
  adds: Operations,
  reads: Operations,
): InvariantBreach<'counter'>[] {
  const breaches: InvariantBreach<'counter'>[] = [];
  let certain = init;
  let next = 0;
  let open: RecordedOperation[] = [];
  for (const { answered, call, end, index } of reads.toSorted((a, b) => a.call - b.call)) {
    for (; next < adds.length && adds[next]!.call < end; next++) open.push(adds[next]!);
    for (const add of open) if (add.end < call) certain += Number(add.asked);
    open = open.filter((add) => add.end > call);
    const perhaps = open.filter((add) => add.call < end);
    const found = Number(answered);
    const amounts = perhaps.map(({ asked }) => Number(asked));
    const expected = nearest(found, certain, amounts);
    if (found === expected) continue;
    const blame = perhaps.map((add) => add.index);
    breaches.push({ kind: 'counter', at: index, blame, of: null, found, expected });
  }
  return breaches;
}

/** Returns the possible total closest to `wanted`. A total is `certain` plus any subset of the amounts in `perhaps`. */
function nearest(wanted: number, certain: number, perhaps: readonly number[]): number {
  const sums = new Set([certain]);
  for (const amount of perhaps) {
    if (sums.has(wanted)) return wanted;
    for (const sum of Array.from(sums)) sums.add(sum + amount);
    if (sums.size <= MAX_TRACKED_SUMS) continue;
    const low = perhaps.reduce((sum, addend) => sum + Math.min(addend, 0), certain);
    const high = perhaps.reduce((sum, addend) => sum + Math.max(addend, 0), certain);
    return Math.min(Math.max(wanted, low), high);
  }
  return [...sums].reduce((a, b) => (Math.abs(b - wanted) < Math.abs(a - wanted) ? b : a));
}
