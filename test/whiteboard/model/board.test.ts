import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../../src/engine/internal.ts';
import {
  BOARD_LIMITS,
  applyAction,
  boardAt,
  boardFromRun,
  availableBoardActions,
  boardVerdicts,
  deliverAll,
  emptyBoard,
  firstVisitBoard,
} from '../../../src/whiteboard/model.ts';
import type { Scenario } from '../../../src/engine/internal.ts';
import type { Board, BoardAction } from '../../../src/whiteboard/model.ts';
import { linkFragmentForRun } from '../../../src/formats/link/link-to.ts';
import { newRunOf } from '../../../src/formats/scenario/run-file.ts';
import { commandJson } from '../../cli/command.ts';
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

const cp = set({ mode: 'cp' });
const purposes = (board: Board) =>
  availableBoardActions(board).messages.map(({ purpose }) => purpose);

describe('a delivery', () => {
  test('brings its reply back, unless replies are held', () => {
    const written = staged([cp, write('asha', 'worli')]);
    expect(answersOf(deliver('worli', 'bkc')(written))).toEqual(['ok']);
    const held = deliver('worli', 'bkc', 'write', true)(written);
    expect([answersOf(held), purposes(held)]).toEqual([['messages'], ['write', 'ack']]);
  });

  test("of a forwarded request leaves the leader's entries waiting, also those for the sender", () => {
    const board = staged([cp, write('asha', 'bkc'), deliver('bkc', 'worli', 'forward')]);
    expect(purposes(board)).toEqual(['write', 'write']);
  });

  test('is blocked by a later cut until the repair, while a message sent across the cut is lost', () => {
    const board = staged([cut('asha', 'worli'), write('asha', 'worli')], firstVisitBoard());
    const { messages } = availableBoardActions(board);
    expect(messages.map(({ blockedBy }) => blockedBy)).toEqual(['cut', 'cut']);
    expect(deliverAll(board)).toEqual({ ok: false, why: 'not-possible' });
    const release = { kind: 'message', action: 'release', message: messages[0]!.name } as const;
    const forced = board.simulation.clone();
    forced.replay({ ...release, at: forced.now + 1 });
    forced.runUntil(Infinity);
    expect(forced.held(1, 'x')?.data).toBe(0);
    expect(staged([press({ kind: 'heal' }), all], board).simulation.held(1, 'x')?.data).toBe(1);
  });

  test('waits for a crashed receiver to restart', () => {
    const board = press({ kind: 'crash', host: 'bkc' })(firstVisitBoard());
    expect(availableBoardActions(board).messages.map(({ blockedBy }) => blockedBy)).toEqual([
      'crash',
      null,
    ]);
    const restarted = staged([press({ kind: 'restart', host: 'bkc' }), all], board);
    expect(restarted.simulation.held(1, 'x')?.data).toBe(1);
  });
});

describe('a timer', () => {
  test('makes a cut-off Raft replica refuse', () => {
    const board = staged([
      cp,
      cut('asha', 'worli', 'bkc'),
      read('ravi', 'vashi'),
      timeOut('vashi', 'election'),
      write('meera', 'vashi'),
      timeOut('vashi', 'gather'),
    ]);
    const { requests, availability } = boardVerdicts(board);
    expect(requests.map(({ why }) => why)).toEqual(['stepped-down', 'no-leader']);
    expect(availability).toEqual({ asked: 2, answered: 0, unanswered: 2 });
  });

  test('makes a Dynamo replica suspect its peers, and keep hints for them', () => {
    const board = staged([
      cut('asha', 'worli'),
      ...['bkc', 'vashi'].map((peer) =>
        press({ kind: 'timeout', host: 'worli', timer: 'suspect', peer }),
      ),
      write('asha', 'worli'),
    ]);
    expect(board.simulation.inside(0)).toMatchObject({ suspected: [1, 2], hintCount: 2 });
  });

  test('moves the clock to its deadline, and leaves other overdue timers waiting', () => {
    const start = staged([cp]);
    const { deadline } = start.simulation.timer(1, 'election')!;
    const board = timeOut('bkc', 'election')(start);
    expect(board.steps[0]!.at).toBeGreaterThanOrEqual(deadline);
    expect(board.simulation.timer(2, 'election')!.deadline).toBeLessThan(board.simulation.now);
    expect(board.simulation.facts(2)).toMatchObject({ role: 'follower', term: 1 });
  });
});

test('a request that has most of its acknowledgements can still be answered behind a cut', () => {
  const board = staged([
    set({ mode: 'tunable' }),
    write('asha'),
    deliver('asha', 'vashi'),
    cut('asha', 'worli'),
    read('ravi'),
    press({ kind: 'crash', host: 'vashi' }),
    press({ kind: 'crash', host: 'bkc' }),
  ]);
  expect(answersOf(board)).toEqual(['messages', 'crash']);
});

test.each<BoardAction>([
  { kind: 'heal' },
  { kind: 'cut', side: [] },
  { kind: 'restart', host: 'worli' },
  { kind: 'promote', host: 'bkc' },
  { kind: 'crash', host: 'andheri' },
  { kind: 'give-up', client: 'asha' },
  { kind: 'resend', client: 'asha' },
  { kind: 'timeout', host: 'worli', timer: 'election' },
  { kind: 'clock', host: 'worli', offset: 0.5 },
  { kind: 'drop', message: { class: 'vote', between: ['worli', 'bkc'] } },
  { kind: 'request', client: 'kabir', request: { kind: 'check', key: 'x' } },
  { kind: 'request', client: 'ravi', request: { kind: 'check', key: 'z' } },
  {
    kind: 'request',
    client: 'ravi',
    request: { kind: 'change', key: 'x', change: { kind: 'pay', amount: 0 } },
  },
])('an action that is not possible is refused: %j', (action) => {
  expect(applyAction(firstVisitBoard(), action)).toEqual({ ok: false, why: 'not-possible' });
});

test('Deliver all stops after 50 messages', () => {
  const board = staged(Array.from({ length: 20 }, () => write('asha', 'worli')));
  const delivered = all(board);
  expect(delivered.run.interventions.length - board.run.interventions.length).toBe(50);
  expect(availableBoardActions(delivered).messages).toHaveLength(15);
  expect(boardAt(delivered, 21).steps).toEqual(delivered.steps.slice(0, 21));
});

test('a full board offers nothing and refuses, and its link replays on the command line', async () => {
  const round = [
    write('asha', 'worli'),
    timeOut('worli', 'heartbeat'),
    deliver('worli', 'bkc'),
    read('ravi', 'vashi'),
  ];
  const board = staged(Array.from({ length: BOARD_LIMITS.steps / 4 }, () => round).flat());
  expect(availableBoardActions(board)).toMatchObject({ actions: [], isFull: true });
  expect(applyAction(board, { kind: 'crash', host: 'bkc' })).toEqual({
    ok: false,
    why: 'too-many-steps',
  });
  const link = linkFragmentForRun({ run: board.run, until: board.simulation.now })!;
  expect(await commandJson('simulate', link)).toMatchObject({
    traceHash: board.simulation.traceHash(),
    warnings: [],
  });
}, 120_000);

test('numbers are brought into their ranges', () => {
  const { settings } = emptyBoard({ mode: 'tunable', replicas: 1, clients: 9, read: 5, write: 0 });
  expect(settings).toMatchObject({ replicas: 2, clients: 4, read: 2, write: 1 });
});

test('only the run of a board opens as one, and what a board cannot do is counted as skipped', () => {
  const { run } = firstVisitBoard();
  const scenario = run.scenario as Scenario;
  expect(boardFromRun(newRunOf('mumbai'))).toBeNull();
  expect(
    boardFromRun({ ...run, scenario: { ...scenario, fibres: scenario.fibres.slice(1) } }),
  ).toBeNull();
  const interventions = [...run.interventions, { kind: 'pause', at: 9000, host: 'bkc' } as const];
  expect(boardFromRun({ ...run, interventions })).toMatchObject({ skipped: 1 });
});

test('in an ordinary run, a timeout fires a timer early, and a client can give up', () => {
  const simulation = createSimulation(newRunOf('mumbai'));
  simulation.runUntil(1_000_000);
  const slot = simulation.replicas.findIndex(
    (replica) => simulation.facts(replica.slot)?.role === 'follower',
  );
  const host = simulation.scenario.hosts[slot]!.id;
  const at = simulation.now + 1;
  expect(simulation.intervene({ kind: 'timeout', at, host, timer: 'heartbeat' })).toEqual({
    kind: 'changes-nothing',
  });
  expect(simulation.intervene({ kind: 'timeout', at, host, timer: 'election' })).toBeNull();
  simulation.replay({
    kind: 'invoke',
    at,
    client: 'asha',
    request: { kind: 'check', key: 'wallet' },
  });
  simulation.replay({ kind: 'give-up', at, client: 'asha' });
  simulation.runUntil(at);
  expect(simulation.facts(slot)?.role).toBe('candidate');
  expect(simulation.history[0]!.outcome).toBe('unknown');
});
