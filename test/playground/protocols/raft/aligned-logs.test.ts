import { expect, test } from 'vitest';
import type { RaftInspection } from '../../../../src/engine/internal.ts';
import {
  alignedLogs,
  firstShownLogIndex,
  lastShownLogIndex,
} from '../../../../src/playground/protocols/raft/aligned-logs.ts';

function log(terms: readonly number[], commitIndex: number, from = 0): RaftInspection {
  return {
    protocol: 'raft',
    operations: [],
    role: 'follower',
    term: terms.at(-1) ?? 0,
    votedFor: null,
    leader: null,
    commitIndex,
    lastApplied: commitIndex,
    lastIndex: from + terms.length - 1,
    entries: terms.map((term, i) => ({ index: from + i, term, kind: 'command', id: i })),
    votes: [],
    match: [],
  };
}

test('the Raft log view classifies each replica’s entry at each index as committed, uncommitted, conflicting or missing', () => {
  // The leader of term 1 appended entry 3 without replicating it; term 2 has a different entry 3.
  const logs = [log([0, 1, 1, 1], 2), log([0, 1, 1, 2, 2], 3), log([0, 1, 1], 2), null];
  const rows = alignedLogs(logs, 1, 4).map((row) => row?.map(({ state }) => state) ?? null);
  expect(rows).toEqual([
    ['committed', 'committed', 'conflicting', 'missing'],
    ['committed', 'committed', 'committed', 'uncommitted'],
    ['committed', 'committed', 'missing', 'missing'],
    null,
  ]);
});

test('the Raft log view’s columns start at the highest first index of any log and end at the highest last index', () => {
  const logs = [log([3, 3, 3], 10, 8), log([3, 3], 9, 8), null];
  expect([firstShownLogIndex(logs), lastShownLogIndex(logs)]).toEqual([8, 10]);
  expect(alignedLogs(logs, 8, 10)[1]?.map(({ entry }) => entry?.index ?? null)).toEqual([
    8,
    9,
    null,
  ]);
});
