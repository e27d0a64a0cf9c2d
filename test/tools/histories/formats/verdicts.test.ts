import { describe, expect, test } from 'vitest';
import type { IsolationModel } from '../../../../src/engine/internal.ts';
import { judgeRecord, verdictOfRecord } from '../../../../src/tools/histories/formats/check.ts';
import { en } from '../../../../src/ui/text/history-io/en.ts';
import { historyVerdictText } from '../../../../src/tools/histories/judged-text.ts';
import { edn, judged, read } from './history-files.ts';

const done = (process: number, f: string, asked: string, answered = asked): string[] => [
  `${process} invoke ${f} ${asked}`,
  `${process} ok ${f} ${answered}`,
];

/** Transactions in rounds: those of one round overlap, and each has a process of its own. */
const rounds = (...all: string[][]): string =>
  edn(
    ...all.flatMap((round, r) =>
      ['invoke', 'ok'].flatMap((type) =>
        round.map((steps, i) => `${10 * r + i} ${type} txn [${steps}]`),
      ),
    ),
  );

describe('a verdict that rests on a guess', () => {
  test.each([
    [...done(0, 'read', 'nil', '4'), ...done(1, 'write', '4')],
    [...done(0, 'read', 'nil', '4'), '1 invoke write 4', '1 fail write 4'],
    [...done(0, 'cas', '[4 5]'), '1 invoke write 4', '1 fail write 4'],
    [...done(0, 'cas', '[4 5]'), ...done(1, 'cas', '[5 4]')],
    [...done(0, 'read', '["k" nil]', '["k" 4]'), '1 invoke write ["k" 4]'],
    [...done(0, 'txn', '[[:read :k 4]]'), ...done(1, 'txn', '[[:write :k 4]]')],
  ])('is unknown until --init says whether a later value was there at first: %s', (...events) => {
    const text = edn(...events);
    expect(historyVerdictText(en, judged(text))).toMatch(/^undecided.*--init/);
    expect([undefined, null, 4].map((init) => judged(text, { init }).judgement.verdict)).toEqual([
      'unknown',
      'violated',
      'ok',
    ]);
  });

  test('is a pass if the history holds from 0, although 0 is also written later', () => {
    const events = [...done(0, 'read', '["k" nil]', '["k" 0]'), ...done(1, 'write', '["k" 0]')];
    expect(judged(edn(...events)).judgement.verdict).toBe('ok');
  });

  test('is unknown if a numbered operation has fields that were ignored', () => {
    const file = (more: object) =>
      JSON.stringify(
        [
          [{ Op: 1, Value: 'a' }, {}],
          [{ Op: 2, Value: 'b', ...more }, {}],
          [{ Op: 0 }, { Value: 'b' }],
        ].map(([Input, Output], i) => ({
          ClientId: 0,
          Input,
          Output,
          Call: 2 * i,
          Return: 2 * i + 1,
        })),
      );
    const swap = file({ Expected: 'a' });
    expect(historyVerdictText(en, judged(swap))).toMatch(/^undecided.*--model kv-append/);
    expect(judged(swap, { model: 'kv-append' }).judgement.verdict).toBe('violated');
    expect(judged(file({})).judgement.verdict).toBe('violated');
  });
});

test.each([
  ['write', '1', '7', done(2, 'read', 'nil', '7')],
  ['write', '1', '7', done(2, 'cas', '[7 8]')],
  ['cas', '[nil 1]', '[1 7]', done(2, 'read', 'nil', '7')],
  ['append', '"a"', '"b"', done(2, 'get', 'nil', '"ab"')],
  ['add', '1', '7', done(2, 'read', 'nil', '[1 7]')],
  ['broadcast', '1', '7', done(2, 'read', 'nil', '[1 7]')],
  ['enqueue', '1', '7', done(2, 'dequeue', 'nil', '7')],
  ['txn', '[[:write :k 1]]', '[[:write :k 7]]', done(2, 'txn', '[[:read :k 7]]')],
  ['txn', '[[:w :k 1]]', '[[:w :k 7]]', done(2, 'txn', '[[:r :k 7]]')],
])(
  'the explanation points to the failed %s whose value was read (%#)',
  (f, first, value, reads) => {
    const failed = [`1 invoke ${f} ${value}`, `1 fail ${f} ${value}, :error [:net "timed out"]`];
    expect(judged(edn(...done(0, f, first), ...failed, ...reads))).toMatchObject({
      explanation: { flaw: 'refused', operations: [{ process: 2 }, { process: 1, type: 'fail' }] },
      warnings: [{ kind: 'timeout-as-fail', line: 4 }],
    });
  },
);

test.each([
  [':connect-timeout', false],
  [`"Socket 'connect' timed out after 2000ms"`, false],
  ['"Server selection timed out after 2000 ms"', false],
  ['"connection 4 to 10.0.0.1:27017 timed out"', true],
])('a failed write draws a warning only if it may have been sent: %s', (error, warns) => {
  const failed = ['1 invoke write 7', `1 fail write 7, :error ${error}`];
  const history = edn(...done(0, 'write', '1'), ...failed, ...done(2, 'read', 'nil', '7'));
  expect(judged(history)).toMatchObject({ warnings: warns ? [{ kind: 'timeout-as-fail' }] : [] });
});

describe('balances in a list', () => {
  const bank = (before: string, after: string, to = 1): string =>
    edn(
      ...done(0, 'read', 'nil', before),
      ...done(0, 'transfer', `{:from 0, :to ${to}, :amount 3}`),
      ...done(0, 'read', 'nil', after),
    );

  test.each(['[A B]', '[[1 B] [0 A]]', '[{:id 0, :balance A} {:id 1, :balance B}]'])(
    'are read from %s',
    (form) => {
      const of = (a: string, b: string): string => form.replace('A', a).replace('B', b);
      expect(judged(bank(of('9', '5'), of('6', '8')), { init: [9, 5] }).judgement.verdict).toBe(
        'ok',
      );
      expect(judged(bank(of('9', '5'), of('9', '8'))).breaches).toMatchObject([{ kind: 'total' }]);
    },
  );

  test('are refused if a transfer names an account that the list lacks', () => {
    expect(read(bank('[9 5]', '[6 8]', 2))).toMatchObject([
      { problem: { kind: 'no-account', line: 3 } },
    ]);
  });
});

describe('a promised model', () => {
  const under = (text: string, ...requestedModels: IsolationModel[]) =>
    judgeRecord(read(text)[0]!, { requestedModels });
  const STALE = [['[:append :a 1]'], ['[:r :a nil]']];
  const SKEW = ['[:r :x nil] [:append :y 1]', '[:r :y nil] [:append :x 1]'];

  test.each<[string, IsolationModel, IsolationModel]>([
    [rounds(...STALE), 'serializable', 'strict-serializable'],
    [rounds(...STALE), 'strong-session-snapshot-isolation', 'strong-snapshot-isolation'],
    [rounds(SKEW), 'strong-snapshot-isolation', 'repeatable-read'],
    [
      rounds(['[:r :x nil] [:w :x 1]', '[:r :x nil] [:w :x 2]']),
      'read-committed',
      'snapshot-isolation',
    ],
    [rounds(['[:w :x 1] [:w :x 2]', '[:r :x 1]']), 'read-uncommitted', 'read-committed'],
  ])('decides the verdict (%#)', (text, holding, violated) => {
    expect(under(text, holding)).toMatchObject({ judgement: { verdict: 'ok' }, explanation: null });
    expect(under(text, holding, violated)).toMatchObject({
      judgement: { verdict: 'violated' },
      requestedModels: [violated],
    });
  });

  test('leaves out the anomalies that it allows', () => {
    expect(under(rounds(...STALE, SKEW), 'serializable')).toMatchObject({
      isolation: { anomalies: [{ name: 'G2-item' }] },
    });
  });

  test('is not confirmed by a history that cannot show it', () => {
    expect(under(edn('0 ok txn [[:w :x 1]]'), 'strict-serializable')).toMatchObject({
      unknownBecause: 'untimed',
    });
    expect(verdictOfRecord(under(edn(...done(0, 'write', '1')), 'serializable'))).toBe('broken');
  });
});

test.each([
  ['G-single', [['[:w :x 1] [:w :y 1]', '[:w :x 2] [:w :y 2]', '[:r :x 1] [:r :y 2]']]],
  ['G-single-realtime', [['[:w :x 1]', '[:w :x 2]'], ['[:r :x 1]'], ['[:r :x 2]']]],
  ['G2-item', [['[:w :x 1] [:w :y 1]', '[:r :x 1] [:w :y 2]', '[:r :y 1] [:w :x 2]']]],
])('a cycle through blind writes is named %s, also beside values that repeat', (name, all) => {
  for (const others of [[], ['[:w :z 1]', '[:w :z 1]', '[:r :z 1]']])
    expect(judged(rounds(others, ...all)).isolation?.anomalies).toMatchObject([{ name }]);
});
