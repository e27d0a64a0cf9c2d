/** What a board says about a request, and what an action or a setting is called, must be true. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  BOARD_LIMITS,
  boardActions,
  applyAction,
  boardFromRun,
  availableBoardActions,
  boardVerdicts,
  deliverAll,
  emptyBoard,
  replayActions,
} from '../../../src/whiteboard/model.ts';
import type { Run } from '../../../src/engine/internal.ts';
import type { Board, BoardAction } from '../../../src/whiteboard/model.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';
import {
  all,
  answersOf,
  cut,
  deliver,
  press,
  read,
  set,
  staged,
  timeOut,
  write,
} from './staging.ts';

/** Draws the kind of an action first, since most of the offered actions are requests. */
function drawnBoard(start: Board, picks: readonly (readonly [number, number])[]): Board {
  return picks.reduce((board, [kindPick, actionPick]) => {
    const kinds = [
      ...Map.groupBy(availableBoardActions(board).actions, ({ kind }) => kind).values(),
    ];
    const actions = kinds[kindPick % kinds.length]!;
    const result = applyAction(board, actions[actionPick % actions.length]);
    return result.ok ? result.board : board;
  }, start);
}

test.each(['ap', 'cp', 'tunable', 'primary'] as const)(
  'under %s, a request “waits for a delivery” exactly if Deliver all answers it',
  (mode) => {
    const picks = fc.noShrink(fc.array(fc.tuple(fc.nat(99), fc.nat(99)), { maxLength: 8 }));
    const start = staged([set({ mode }), write('asha', mode === 'tunable' ? undefined : 'bkc')]);
    return forAll(sized(15, 300), picks, (drawn) => {
      const board = drawnBoard(start, drawn);
      const delivered = deliverAll(board);
      const after = boardVerdicts(delivered.ok ? delivered.board : board).requests;
      for (const [index, { outcome, wait, outOfReach }] of boardVerdicts(
        board,
      ).requests.entries()) {
        if (outcome !== null) continue;
        const isAnswered = ['ok', 'declined'].includes(after[index]!.outcome ?? '');
        expect(wait === 'messages').toBe(isAnswered);
        expect(outOfReach.length > 0).toBe(wait === 'cut' || wait === 'crash');
      }
    });
  },
);

/** The run as a release before the rules for heartbeats and timestamps saved it. */
function asReleased({ run }: Board): Run {
  const added = new Set(['suspectByTimer', 'volatileTimestamps']);
  return JSON.parse(JSON.stringify(run), (name, value) =>
    added.has(name) ? undefined : value,
  ) as Run;
}

describe.each([
  ['a new board', (board: Board) => board],
  ['a board from the last release', (board: Board) => boardFromRun(asReleased(board))!.board],
])('on %s', (_, reopened) => {
  test('a heartbeat makes a replica suspect nobody', () => {
    const steps = [set({ mode: 'tunable' }), timeOut('asha', 'heartbeat'), write('asha'), all];
    expect(answersOf(reopened(staged(steps)))).toEqual(['ok']);
  });

  test('a clock that is set back over a restart loses a write, as in Cassandra', () => {
    const setBack = (board: Board): Board =>
      replayActions(board, [{ kind: 'clock', host: 'worli', offset: -60_000_000 }]).board;
    const board = staged([
      write('asha', 'worli'),
      all,
      press({ kind: 'crash', host: 'worli' }),
      setBack,
      press({ kind: 'restart', host: 'worli' }),
      write('asha', 'worli'),
      all,
      read('asha', 'worli'),
    ]);
    expect(answersOf(reopened(board))).toEqual(['ok', 'ok', 1]);
  });
});

test('suspecting a peer is an action of its own', () => {
  const suspect = (peer: string) =>
    press({ kind: 'timeout', host: 'asha', timer: 'suspect', peer });
  const board = staged([set({ mode: 'tunable' }), suspect('worli'), suspect('bkc'), write('asha')]);
  expect(answersOf(board)).toEqual(['failed']);
});

test('without PreVote, no message is called a pre-vote', () => {
  const board = staged([
    set({ mode: 'cp' }),
    cut('asha', 'worli'),
    timeOut('bkc', 'election'),
    read('ravi', 'bkc'),
    timeOut('bkc', 'gather'),
  ]);
  const purposes = [board.before!, board].flatMap((shown) =>
    availableBoardActions(shown).messages.map(({ purpose }) => purpose),
  );
  expect(purposes).toContain('probe');
  expect(purposes).not.toContain('pre-vote-request');
});

test.each([
  [false, 'vote'],
  [true, 'refusal'],
])(
  'with CheckQuorum %s, a follower that hears its leader answers with a %s',
  (checkQuorum, kind) => {
    const board = staged([
      set({ mode: 'cp', checkQuorum }),
      timeOut('worli', 'heartbeat'),
      deliver('worli', 'vashi'),
    ]);
    const campaign = staged([timeOut('bkc', 'election')], board);
    const { name } = availableBoardActions(campaign).messages.findLast(({ to }) => to === 'vashi')!;
    const asked = replayActions(campaign, [{ kind: 'deliver', message: name, holdsReply: true }]);
    const reply = availableBoardActions(asked.board).messages.findLast(
      ({ from }) => from === 'vashi',
    );
    expect(reply?.purpose).toBe(kind);
  },
);

test('steps beyond the limit are counted apart from those that cannot happen', () => {
  const clocks = Array.from({ length: BOARD_LIMITS.steps + 2 }, (_, step): BoardAction => ({
    kind: 'clock',
    host: 'worli',
    offset: 1000 * (step + 1),
  }));
  const replayed = replayActions(emptyBoard(), [{ kind: 'heal' }, ...clocks]);
  expect(boardActions(replayed.board)).toHaveLength(BOARD_LIMITS.steps);
  expect(replayed).toMatchObject({ skipped: 3, overflow: 2 });
});
