import { expect, test } from 'vitest';
import {
  REPLICATION_SYSTEMS,
  fitHistoryToBoard,
  searchHistory,
} from '../../../../src/whiteboard/model.ts';
import type { HistorySearchResult } from '../../../../src/whiteboard/model.ts';
import type { TextbookHistory } from '../../../../src/tools/model.ts';
import { HISTORIES, answerOf, fitted, typed } from './histories.ts';
import { expectReplay } from './references.ts';

const SLOW = 120_000;

/** The answers of AP, the primary, quorums without and with read repair, and Raft. Each "yes" is replayed. */
function kindsFor(history: TextbookHistory): HistorySearchResult['kind'][] {
  return REPLICATION_SYSTEMS.map((system) => {
    const answer = answerOf(history, system);
    if (answer.kind === 'yes') expectReplay(history, answer);
    return answer.kind;
  });
}

const ALL_YES = REPLICATION_SYSTEMS.map(() => 'yes');
const ALL_NO = REPLICATION_SYSTEMS.map(() => 'no');
const OVERWRITTEN = typed('P1: W(x)a', 'P2:       W(x)b', 'P3:             R(x)a');

test.each([
  ['stale', ['yes', 'yes', 'no', 'no', 'no']],
  ['inversion', ['yes', 'yes', 'yes', 'no', 'no']],
  ['dekker', ['yes', 'yes', 'no', 'no', 'no']],
] as const)(
  'the history "%s" separates the systems as the books say',
  (name, kinds) => {
    expect(kindsFor(HISTORIES[name])).toEqual(kinds);
  },
  SLOW,
);

test('a legal order is played without a search, and Raft’s "no" is not searched either', () => {
  const legal = typed('P1: W(x)a------', 'P2: R(x)NIL R(x)a');
  expect(kindsFor(legal)).toEqual(ALL_YES);
  expect(answerOf(legal, 'read-repair').states).toBe(0);
  expect(answerOf(HISTORIES.stale, 'cp')).toEqual({ kind: 'no', basis: 'guarantee', states: 0 });
  expect(answerOf(HISTORIES.stale, 'quorum')).toMatchObject({ kind: 'no', basis: 'search' });
});

test('a client keeps to one replica where that is enough', () => {
  const lagging = typed('P1: W(x)a', 'P2:       R(x)NIL R(x)a');
  for (const system of ['ap', 'primary'] as const) {
    const answer = answerOf(lagging, system);
    const asked =
      answer.kind === 'yes' ? answer.actions.filter((action) => action.kind === 'request') : [];
    expect(answer).toMatchObject({ hopping: 'none' });
    expect(asked[1]!.replica).toBe(asked[2]!.replica);
    expect(answerOf(HISTORIES.stale, system)).toMatchObject({ hopping: 'needed' });
  }
});

test('a search that runs out of states is undecided, and does not call a hop needed', () => {
  const { states } = answerOf(HISTORIES.stale, 'ap');
  expect(answerOf(HISTORIES.stale, 'ap', { maxStates: states - 10 })).toMatchObject({
    hopping: 'used',
  });
  const allows = { slowClock: true };
  for (const more of [{ maxStates: 50 }, { maxStates: 200, allows }])
    expect(answerOf(HISTORIES.stale, 'quorum', more)).toMatchObject({
      kind: 'undecided',
      limit: 'states',
    });
});

test('a search reports its progress before it answers', () => {
  const [first] = searchHistory({
    target: fitted(HISTORIES.independent).target,
    system: 'read-repair',
  });
  expect(first).toMatchObject({ kind: 'searching' });
});

test(
  'a slow clock lets a quorum return an overwritten value',
  () => {
    expect(answerOf(OVERWRITTEN, 'read-repair').kind).toBe('no');
    const answer = answerOf(OVERWRITTEN, 'read-repair', { allows: { slowClock: true } });
    expect(answer).toMatchObject({ slowClock: 'ravi', openWrite: null });
    expectReplay(OVERWRITTEN, answer);
    expect(answerOf(OVERWRITTEN, 'cp', { allows: { slowClock: true } }).kind).toBe('no');
  },
  SLOW,
);

test(
  'a write that stays open lets a quorum go back, and Raft miss it',
  () => {
    const allows = { openWrite: true };
    for (const [history, system, openWrite] of [
      [HISTORIES.stale, 'quorum', 0],
      [OVERWRITTEN, 'cp', 0],
    ] as const) {
      const answer = answerOf(history, system, { allows });
      expect(answer).toMatchObject({ slowClock: null, openWrite });
      expectReplay(history, answer);
    }
    expect(answerOf(HISTORIES.stale, 'read-repair', { allows }).kind).toBe('no');
  },
  SLOW,
);

test(
  'a typed open write stays unanswered, whether or not it is read',
  () => {
    expect(kindsFor(typed('P1: W(x)a...', 'P2:            R(x)NIL R(x)a'))).toEqual(ALL_YES);
    expect(kindsFor(typed('P1: W(x)a...', 'P2:            R(x)NIL'))).toEqual(ALL_YES);
    expect(kindsFor(typed('P1:       W(x)a...', 'P2: R(x)a'))).toEqual(ALL_NO);
  },
  SLOW,
);

test(
  'a read may have seen any write of its value, or the initial one',
  () => {
    expect(kindsFor(typed('P1: W(x)a W(x)b W(x)a', 'P2:                   R(x)a'))).toEqual(
      ALL_YES,
    );
    expect(kindsFor(typed('initially x = 5', 'P1: R(x)5 W(x)1 W(x)5 R(x)5'))).toEqual(ALL_YES);
    const early = typed('P1: W(x)a W(x)b       W(x)a', 'P2:             R(x)a');
    expect(kindsFor(early)).toEqual(['yes', 'yes', 'no', 'no', 'no']);
  },
  SLOW,
);

test('without real time, only each process’s own order counts', () => {
  const lines = ['P1: W(x)a', 'P2:       R(x)NIL'];
  expect(answerOf(typed(...lines), 'cp').kind).toBe('no');
  expect(kindsFor(typed('untimed', ...lines))).toEqual(ALL_YES);
});

test('no system returns a value that nobody writes', () => {
  const history = typed('P1: W(x)a W(y)b', 'P2:       R(x)b');
  for (const system of REPLICATION_SYSTEMS)
    expect(answerOf(history, system)).toMatchObject({ kind: 'no', basis: 'unwritten', read: 2 });
});

test(
  'three keys of any name fit a board, and so do forty operations',
  () => {
    expect(
      kindsFor(typed('Alice: W(score)2 W(y)won W(x)"a b"', 'Idle:', 'Bob: R(score)0')),
    ).toEqual(ALL_YES);
    const writes = Array.from({ length: 40 }, (_, at) => `W(x)${at + 1}`);
    expect(kindsFor(typed(`P1: ${writes.join(' ')}`))).toEqual(ALL_YES);
  },
  SLOW,
);

test.each([
  [
    [1, 2, 3, 4, 5].map((number) => `P${number}: R(x)NIL`),
    { kind: 'processes', count: 5, limit: 4 },
  ],
  [['P1: W(a)1 W(b)1 W(c)1 W(d)1'], { kind: 'keys', count: 4, limit: 3 }],
  [[`P1: W(x)${'a'.repeat(61)}`], { kind: 'characters', count: 61, limit: 60 }],
])('a history that a board cannot hold is refused: %j', (lines, misfit) => {
  expect(fitHistoryToBoard(typed(...lines))).toEqual({ ok: false, misfit });
});
