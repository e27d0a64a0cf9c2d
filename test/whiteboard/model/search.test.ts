import { describe, expect, test } from 'vitest';
import {
  createSimulation,
  judgeLinearizable,
  loadSandboxFor,
} from '../../../src/engine/internal.ts';
import {
  boardFromRun,
  boardVerdicts,
  meetsGoal,
  searchBoard,
} from '../../../src/whiteboard/model.ts';
import type { BoardSearchInput } from '../../../src/whiteboard/model.ts';
import { historiesOfRun } from '../../../src/formats/history/run-histories.ts';
import { sample, sized } from '../../tiers.ts';
import {
  ONE_WRITE_TWO_READS,
  PROOFS,
  VIOLATIONS,
  adds,
  pays,
  reads,
  resultOf,
  searchOf,
  writes,
} from './searches.ts';
import { all, cut, exampleProtocol, press, read, set, staged, write } from './staging.ts';

const SLOW = 300_000;

/** Returns the kinds of the story's actions, once it has replayed and met its goal. */
function storyOf(search: BoardSearchInput): string[] {
  const result = resultOf(search);
  if (result.kind !== 'found') throw new Error(result.kind);
  const { board, skipped } = boardFromRun(result.run)!;
  expect([board.steps.map(({ action }) => action), skipped]).toEqual([result.actions, 0]);
  expect(result.depth).toBe(result.actions.length - 1);
  expect(meetsGoal(board, search.goal ?? 'violation')).toBe(true);
  if (!boardVerdicts(board).consistency.isLinearizable) {
    const simulation = createSimulation(result.run);
    simulation.runUntil(board.simulation.now);
    const verdicts = historiesOfRun(simulation).map(
      (history) => judgeLinearizable(history).verdict,
    );
    expect(verdicts).toContain('violated');
  }
  return result.actions.map(({ kind }) => kind);
}

describe('the search finds a shortest violation, with which the offline checker agrees', () => {
  const PAR = [4, 8, 3, 6];
  test.each(
    Object.entries(VIOLATIONS).map(([name, search], at) => [name, search, PAR[at]!] as const),
  )('%s', (_, search, par) => expect(storyOf(search())).toHaveLength(par), SLOW);

  test(
    'two payments from one balance under quorums',
    () => {
      const search = searchOf({ mode: 'tunable' }, [pays('asha', 'worli'), pays('ravi', 'bkc')]);
      expect(storyOf({ ...search, goal: 'lost-update' })).toHaveLength(10);
    },
    SLOW,
  );

  test('an increment that is sent again after its answer was lost', () => {
    const search = searchOf({ mode: 'primary', deduplication: false }, [adds('asha', 'worli')]);
    expect(resultOf(search).kind).toBe('none');
    expect(storyOf({ ...search, allows: { loss: true } })).toEqual([
      'lose-answer',
      'request',
      'resend',
    ]);
  });

  test(
    "a user's ABD that does not write back what it read",
    async () => {
      const source = exampleProtocol('abd').replace(
        "op.waitsFor = 'stored';",
        "if (op.request.kind === 'read') { delete node.state[id]; return node.reply(op.request, op.version); }\n  op.waitsFor = 'stored';",
      );
      await loadSandboxFor({ custom: { source } });
      const requests = [
        writes(1)('asha', 'worli'),
        reads('ravi', 'worli'),
        reads('meera', 'vashi'),
      ];
      expect(storyOf(searchOf({ mode: 'custom', source }, requests))).toHaveLength(6);
      const correct = searchOf({ mode: 'custom', source: exampleProtocol('abd') }, requests);
      expect(resultOf({ ...correct, maxSteps: 6 })).toMatchObject({ kind: 'unfinished', depth: 6 });
    },
    SLOW,
  );
});

describe('the search finds the par of a puzzle', () => {
  test('a confirmed write is lost at a failover, and only if a crash is allowed', () => {
    const search = searchOf({ mode: 'primary' }, [writes(1)('asha', 'worli')], {
      goal: 'lost-write',
    });
    expect(resultOf(search).kind).toBe('none');
    expect(storyOf({ ...search, allows: { crash: true } })).toEqual([
      'request',
      'crash',
      'promote',
    ]);
  });

  test("a client's second read goes back in time", () => {
    const requests = [writes(1)('asha', 'worli'), reads('ravi', 'worli'), reads('ravi', 'vashi')];
    expect(storyOf(searchOf({}, requests, { goal: 'monotonic-reads' }))).toHaveLength(3);
  });

  test('of a board, it keeps the requests and the clocks, and leaves the cut', () => {
    const clock = press({ kind: 'clock', host: 'worli', offset: 60_000_000 });
    const { run } = staged([
      clock,
      cut('asha', 'worli'),
      write('asha', 'worli'),
      write('ravi', 'bkc'),
      all,
      read('meera', 'vashi'),
    ]);
    expect(storyOf({ run, goal: 'stale-read' })).toEqual(['clock', 'request', 'request']);
  });
});

test.each(sample(Object.entries(PROOFS), (_, at) => at === 1))(
  'the search proves that there is no violation: %s',
  (_, search) => expect(resultOf(search()).kind).toBe('none'),
  SLOW,
);

test(
  'blocking read repair prevents the violation of R = W = 2, at its depth and beyond',
  () => {
    const search = searchOf({ mode: 'tunable', readRepair: 'blocking' }, undefined, {
      maxSteps: 8,
    });
    expect(resultOf(search)).toMatchObject({ kind: 'unfinished', limit: 'steps', depth: 8 });
  },
  SLOW,
);

test.each([
  ['SERIAL', { mode: 'tunable', serial: true }],
  ['Raft', { mode: 'cp' }],
] as const)(
  'for %s with two reads, it runs out of states, and says to what depth it tried all',
  (_, settings) => {
    const result = resultOf(
      searchOf(settings, ONE_WRITE_TWO_READS, { maxStates: sized(5000, 1_000_000) }),
    );
    expect(result).toMatchObject({ kind: 'unfinished', limit: 'states' });
    expect(result.depth).toBeGreaterThanOrEqual(sized(4, 9));
  },
  SLOW,
);

test('it never says "none" under a budget that ends the search early', () => {
  const search = searchOf({ mode: 'cp', replicas: 2 }, ONE_WRITE_TWO_READS.slice(0, 2));
  const { kind, states, depth } = resultOf(search);
  expect(kind).toBe('none');
  for (const maxStates of [1, states >> 1, states - 1])
    expect(resultOf({ ...search, maxStates }).kind).toBe('unfinished');
  expect(resultOf({ ...search, maxSteps: depth - 1 }).kind).toBe('unfinished');
});

test('it reports its progress, and can be stopped between reports', () => {
  const [first, second, third] = searchBoard(searchOf({ mode: 'cp' }));
  expect([first!.kind, second!.kind, third!.kind]).toEqual(['searching', 'searching', 'searching']);
  expect(third!.states).toBeGreaterThan(second!.states);
});

test("an error in a user's code ends the search, with the steps that lead to it", async () => {
  const source = exampleProtocol('abd').replace('op?.waitsFor', 'op.waitsFor');
  await loadSandboxFor({ custom: { source } });
  const result = resultOf(
    searchOf({ mode: 'custom', source }, [reads('ravi', 'bkc'), reads('ravi', 'bkc')]),
  );
  if (result.kind !== 'error') throw new Error(result.kind);
  expect(result.problem).toMatchObject({ host: 'bkc' });
  expect(boardFromRun(result.run)!.board.steps).toHaveLength(result.actions.length - 1);
});

test('a clock that was wrong for a while is searched as wrong, and only at the board’s own pace', () => {
  const clock = (offset: number) => press({ kind: 'clock', host: 'asha', offset });
  const quorums = set({ mode: 'tunable', replicas: 2 });
  const requests = [write('asha'), all, clock(0), write('ravi'), all, read('ravi')];
  const { run } = staged([quorums, clock(60_000_000), ...requests]);
  expect(resultOf({ run })).toMatchObject({ kind: 'found', anyDelay: false });
  const { run: plain } = staged([quorums, write('asha')]);
  expect(resultOf({ run: plain })).toMatchObject({ kind: 'none', anyDelay: true });
});
