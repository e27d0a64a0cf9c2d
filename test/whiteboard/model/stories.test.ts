import { describe, expect, test } from 'vitest';
import { loadSandboxFor } from '../../../src/engine/internal.ts';
import {
  boardFromRun,
  availableBoardActions,
  boardVerdicts,
  changeBoardSettings,
  firstVisitBoard,
} from '../../../src/whiteboard/model.ts';
import {
  add,
  all,
  answersOf,
  cut,
  deliver,
  exampleProtocol,
  pay,
  press,
  read,
  set,
  staged,
  timeOut,
  write,
} from './staging.ts';
import type { Press } from './staging.ts';

const PROOF = [cut('asha', 'worli', 'bkc'), write('asha', 'worli'), read('ravi', 'vashi')];
const SKETCH = [
  set({ mode: 'tunable' }),
  set({ write: 3 }),
  write('asha'),
  deliver('asha', 'worli'),
  read('ravi'),
  deliver('ravi', 'worli'),
  deliver('ravi', 'bkc'),
  read('meera'),
  deliver('meera', 'bkc'),
  deliver('meera', 'vashi'),
];
const DEPOSED = [
  set({ mode: 'cp' }),
  set({ reads: 'leader' }),
  cut('asha', 'worli'),
  timeOut('bkc', 'election'),
  all,
  write('ravi', 'bkc'),
  all,
  read('asha', 'worli'),
];
const RETRIED = [
  set({ mode: 'primary' }),
  set({ deduplication: false }),
  press({ kind: 'lose-answer', client: 'asha' }),
  add('asha', 'worli'),
  press({ kind: 'resend', client: 'asha', replica: 'worli' }),
  read('ravi', 'worli', 'counter'),
];

interface Story {
  readonly presses: readonly Press[];
  readonly most?: number;
  readonly answers: readonly (string | number)[];
  /** The kind of violation, the client to blame, and the client whose request it contradicts. */
  readonly violation: readonly (string | undefined)[];
  readonly guarantee?: string;
  readonly lostWrites?: number;
}

const STORIES: Record<string, Story> = {
  "Gilbert and Lynch's proof": {
    presses: PROOF,
    answers: ['ok', 0],
    violation: ['stale', 'ravi', 'asha'],
  },
  'a client that misses its own write at a follower': {
    presses: [set({ mode: 'primary' }), write('asha', 'worli'), read('asha', 'bkc')],
    answers: ['ok', 0],
    violation: ['stale', 'asha', 'asha'],
    guarantee: 'read-your-writes',
  },
  'a quorum read that goes back in time': {
    presses: SKETCH,
    answers: ['messages', 1, 0],
    violation: ['backwards', 'meera', 'ravi'],
  },
  'two payments from one balance under quorums': {
    presses: [set({ mode: 'tunable' }), pay('asha'), pay('ravi'), all],
    answers: ['ok', 'ok'],
    violation: ['fork', 'ravi', 'asha'],
    lostWrites: 1,
  },
  "a deposed leader's stale read": {
    presses: DEPOSED,
    most: 16,
    answers: ['ok', 0],
    violation: ['stale', 'asha', 'ravi'],
  },
  'the match result': {
    presses: [
      set({ mode: 'primary' }),
      write('asha', 'worli'),
      deliver('worli', 'bkc'),
      read('ravi', 'bkc'),
      read('meera', 'vashi'),
    ],
    answers: ['ok', 1, 0],
    violation: ['stale', 'meera', 'asha'],
  },
  'an answer seen before its question': {
    presses: [
      write('asha', 'worli'),
      read('ravi', 'worli'),
      write('ravi', 'bkc', 'y'),
      deliver('bkc', 'vashi'),
      read('meera', 'vashi', 'y'),
      read('meera', 'vashi'),
    ],
    answers: ['ok', 1, 'ok', 1, 0],
    violation: ['stale', 'meera', 'asha'],
    guarantee: 'writes-follow-reads',
  },
  'reads that are not monotonic': {
    presses: [write('asha', 'worli'), read('ravi', 'worli'), read('ravi', 'vashi')],
    answers: ['ok', 1, 0],
    violation: ['stale', 'ravi', 'ravi'],
    guarantee: 'monotonic-reads',
  },
  'a retried increment': {
    presses: RETRIED,
    answers: ['ok', 2],
    violation: ['order', 'asha', undefined],
  },
  'last write wins with a skewed clock': {
    presses: [
      press({ kind: 'clock', host: 'worli', offset: 60_000_000 }),
      write('asha', 'worli'),
      write('ravi', 'vashi'),
      all,
      read('meera', 'vashi'),
    ],
    answers: ['ok', 'ok', 1],
    violation: ['stale', 'meera', 'ravi'],
    lostWrites: 1,
  },
  'a write lost at failover': {
    presses: [
      set({ mode: 'primary' }),
      write('asha', 'worli'),
      press({ kind: 'crash', host: 'worli' }),
      press({ kind: 'promote', host: 'bkc' }),
      read('ravi', 'bkc'),
    ],
    answers: ['ok', 0],
    violation: ['stale', 'ravi', 'asha'],
    lostWrites: 1,
  },
};

describe('a story is staged from the empty board, and gets its verdicts', () => {
  test.each(Object.entries(STORIES))('%s', (_, story) => {
    const board = staged(story.presses);
    const { consistency, requests } = boardVerdicts(board);
    const clientOf = (id: unknown) => requests.find((request) => request.id === id)?.client;
    const { violation, session, lostWrites } = consistency;
    expect(story.presses.length).toBeLessThanOrEqual(story.most ?? 12);
    expect(answersOf(board)).toEqual(story.answers);
    expect([violation?.kind, clientOf(violation?.blame), clientOf(violation?.other)]).toEqual(
      story.violation,
    );
    expect(violation?.isAppliedTwice).toBe(story.presses === RETRIED);
    expect(session?.guarantee).toBe(story.guarantee);
    expect(lostWrites).toHaveLength(story.lostWrites ?? 0);
  });
});

test('a write that a concurrent one overwrites is not lost', () => {
  const board = staged([set({ mode: 'tunable' }), write('asha'), write('ravi'), all]);
  expect(board.simulation.measures().lostWrites).toHaveLength(1);
  expect(boardVerdicts(board).consistency).toMatchObject({ isLinearizable: true, lostWrites: [] });
});

test('on the opening board, one read at Vashi is stale', () => {
  const board = firstVisitBoard();
  expect(availableBoardActions(board).messages).toMatchObject([
    { from: 'worli', to: 'bkc', purpose: 'write', values: [{ key: 'x', data: 1 }] },
    { from: 'worli', to: 'vashi', purpose: 'write', values: [{ key: 'x', data: 1 }] },
  ]);
  expect(boardVerdicts(board).consistency.isLinearizable).toBe(true);
  expect(boardVerdicts(read('ravi', 'vashi')(board)).consistency.isLinearizable).toBe(false);
});

test('in the quorum read, Asha waits for a delivery, and two read requests are late', () => {
  const board = staged(SKETCH);
  const { requests, availability } = boardVerdicts(board);
  expect(board.steps).toHaveLength(8);
  expect(requests[0]!.wait).toBe('messages');
  expect(availability).toEqual({ asked: 3, answered: 2, unanswered: 0 });
  expect(
    availableBoardActions(board).messages.map(({ purpose, isLate }) => [purpose, isLate]),
  ).toEqual([
    ['write', false],
    ['write', false],
    ['read', true],
    ['read', true],
  ]);
});

test('read repair brings a stale replica up to date', () => {
  const board = staged([
    set({ mode: 'tunable', readRepair: 'async' }),
    ...SKETCH.slice(2, 7),
    deliver('ravi', 'bkc', 'repair'),
  ]);
  expect(board.simulation.held(1, 'x')?.data).toBe(1);
});

test('a sloppy quorum confirms a write that a read quorum misses', () => {
  const start = set({ mode: 'tunable', replicas: 5, replicationFactor: 3, sloppyQuorum: true })(
    staged([]),
  );
  const owners = start.simulation.replicaHosts('main', 'x');
  const [one, other] = ['worli', 'bkc', 'vashi', 'andheri', 'nariman-point'].filter(
    (id) => !owners.includes(id),
  );
  const board = staged(
    [
      cut('asha', one!, other!),
      ...owners.map((peer) => press({ kind: 'timeout', host: 'asha', timer: 'suspect', peer })),
      write('asha'),
      all,
      read('ravi'),
    ],
    start,
  );
  expect(answersOf(all(board))).toEqual(['ok', 0]);
});

describe('a change of mode', () => {
  test("leaves the proof's reader without an answer under CP", () => {
    const proof = staged(PROOF);
    const { board, skipped } = changeBoardSettings(proof, { mode: 'cp' });
    expect([answersOf(board), skipped]).toEqual([['ok', 'cut'], 0]);
    expect(boardVerdicts(board).consistency).toMatchObject({ isLinearizable: true, open: 1 });
  });

  test('tells a reader on the majority side that a timeout is needed, after which it is answered', () => {
    const board = staged([cut('asha', 'worli'), ...PROOF.slice(1), set({ mode: 'cp' })]);
    expect(answersOf(board)).toEqual(['cut', 'stalled']);
    const resend = press({ kind: 'resend', client: 'ravi', replica: 'bkc' });
    expect(answersOf(staged([timeOut('bkc', 'election'), resend, all], board))).toEqual(['cut', 0]);
  });

  test('sends a request that asked all replicas to the one that heard it first', () => {
    const { steps } = staged([...SKETCH, set({ mode: 'ap' })]);
    const asked = steps.flatMap(({ action }) => (action.kind === 'request' ? action.replica : []));
    expect(asked).toEqual(['worli', 'worli', 'bkc']);
  });

  test('lets a client give up a request that hangs, so that its next one is kept', () => {
    const board = staged([...PROOF, read('ravi', 'vashi'), set({ mode: 'cp' })]);
    expect(answersOf(board)).toEqual(['ok', 'unknown', 'cut']);
  });
});

describe('a change of setting', () => {
  test("replays the same deliveries: with blocking read repair, Ravi's read has not ended", () => {
    const { board, skipped } = changeBoardSettings(staged(SKETCH), { readRepair: 'blocking' });
    expect([answersOf(board), skipped]).toEqual([['messages', 'messages', 0], 0]);
    expect(boardVerdicts(board).consistency.isLinearizable).toBe(true);
  });

  test('that confirms the leader leaves the deposed one without an answer', () => {
    expect(answersOf(staged([...DEPOSED, set({ reads: 'read-index' })]))).toEqual(['ok', 'cut']);
  });

  test('that deduplicates makes the retried increment count once', () => {
    expect(answersOf(staged([...RETRIED, set({ deduplication: true })]))).toEqual(['ok', 1]);
  });

  test("skips a busy client's request with its deliveries, and gives later ones their own", () => {
    const before = staged([
      set({ mode: 'tunable', read: 1 }),
      read('ravi'),
      deliver('ravi', 'worli'),
      read('ravi'),
      deliver('ravi', 'vashi'),
      all,
      write('ravi'),
      deliver('ravi', 'bkc'),
    ]);
    const { board, skipped } = changeBoardSettings(before, { read: 2 });
    expect(skipped).toBe(4);
    expect(board.simulation.held(1, 'x')?.data).toBe(1);
  });
});

test("a user's protocol is stepped by its own messages and timers, and reopens from its run", async () => {
  const source = exampleProtocol('gossip');
  await loadSandboxFor({ custom: { source } });
  const gossiped = staged([
    set({ mode: 'custom', source }),
    write('asha', 'worli'),
    timeOut('worli', 'gossip'),
  ]);
  expect(availableBoardActions(gossiped).messages).toMatchObject([
    { to: 'bkc', kind: 'gossip', writes: [{ key: 'x', data: 1 }] },
    { to: 'vashi', kind: 'gossip' },
  ]);
  const board = staged(
    [deliver('worli', 'bkc'), read('ravi', 'bkc'), read('meera', 'vashi')],
    gossiped,
  );
  expect(answersOf(board)).toEqual(['ok', 1, 0]);
  expect(boardVerdicts(board).consistency.isLinearizable).toBe(false);
  expect(boardFromRun(board.run)?.board.steps).toEqual(board.steps);
});
