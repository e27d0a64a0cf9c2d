// @everyday
import { expect, test } from 'vitest';
import {
  appendEntry,
  cloneLog,
  createLog,
  entriesFrom,
  termAt,
  truncateFrom,
} from '../../../../src/engine/protocol/raft/log.ts';
import type { RaftLog } from '../../../../src/engine/protocol/raft/log.ts';

function logFrom(first: number, terms: readonly number[]): RaftLog {
  const log = createLog(first);
  for (const term of terms) appendEntry(log, { term, kind: 'no-op' });
  return log;
}
const termsOf = (log: RaftLog): number[] => entriesFrom(log, log.first).map(({ term }) => term);

test('appends to a Raft log and to its clone do not affect each other', () => {
  const log = logFrom(0, [0, 1]);
  const other = cloneLog(log);
  appendEntry(log, { term: 2, kind: 'no-op' });
  expect(termAt(other, 2)).toBe(-1);
  appendEntry(other, { term: 3, kind: 'no-op' });
  expect([termsOf(log), termsOf(other)]).toEqual([
    [0, 1, 2],
    [0, 1, 3],
  ]);
});

test.each([0, 5])(
  'appending to a truncated Raft log does not bring back the removed entries (first index %i)',
  (first) => {
    const log = logFrom(first, [1, 1, 2, 2]);
    truncateFrom(log, first + 2);
    appendEntry(log, { term: 3, kind: 'no-op' });
    expect(termsOf(log)).toEqual([1, 1, 3]);
  },
);
