import { expect, test } from 'vitest';
import { edn } from '../tools/histories/formats/history-files.ts';
import { command } from './command.ts';
import { scratchFolder } from './scratch.ts';

const { put } = scratchFolder();
const check = (text: string, ...options: string[]) =>
  command(['check', put('part.txt', text), ...options]);

const txn = (process: number, index: number, steps: string): string =>
  `{:index ${index}, :type :ok, :process ${process}, :f :txn, :value [${steps}]}`;
const explained = (...all: string[]): string =>
  `G2-item #0\nLet:\n${all.map((one, at) => `  T${at + 1} = ${one}\n`).join('')}\nThen:\n  - T1 < T2, because …\n`;
const SKEW = [txn(1, 907, '[:r 5 [1 2]] [:append 6 9]'), txn(2, 903, '[:r 6 [7]] [:append 5 3]')];
const log = (...events: string[]): string =>
  events
    .map((event) => `INFO [2024-05-02 10:15:17,423] jepsen worker 0 - jepsen.util ${event}\n`)
    .join('');

test('without invocations, `check` names the model that it checked, and passes only that one', async () => {
  const text = [txn(0, 1, '[:append 1 1]'), txn(1, 3, '[:r 1 nil]')].join('\n');
  const { code, stdout } = await check(text);
  expect([code, stdout]).toEqual([
    3,
    expect.stringMatching(/: strong session serializability holds\. Strict.* undecided/),
  ]);
  expect((await check(text, '--consistency-models', 'strong-session-serializable')).code).toBe(0);
});

test.each([
  ['Elle’s explanation, whose lists were written elsewhere', explained(...SKEW), 1, /G2-item/],
  [
    'the same, quoted in a thread',
    `We see this:\r\n\r\n${explained(...SKEW).replace(/^/gm, '> ')}`,
    1,
    /2 operations.*G2-item/s,
  ],
  ['the same on one line', `Let: T1 = #jepsen.history.Op${SKEW[0]} T2 = ${SKEW[1]}`, 1, /G2-item/],
  ['two anomalies', explained(...SKEW).repeat(2), 1, /2 violated/],
  [
    'a cycle that needs real time',
    explained(txn(1, 9, '[:r 5 [1]]'), txn(2, 4, '[:append 5 2]')),
    3,
    /excerpt/,
  ],
  [
    'one process, listed out of order',
    explained(txn(1, 9, '[:append 5 2]'), txn(1, 4, '[:r 5 nil]')),
    3,
    /excerpt/,
  ],
  ['a damaged transaction', explained(SKEW[0]!, '{:type :ok, :value [[:r 1'), 2, /Line 4/],
  [
    'bare completions from the middle of a run',
    txn(1, 88, '[:r 5 [1 2]]'),
    3,
    /written outside it: 2/,
  ],
  ['the same from its start', txn(1, 1, '[:r 5 [1 2]]'), 1, /thin-air/],
  [
    'a code block between prose',
    `Is this a bug?\n\`\`\`clj\n${SKEW.join('\n')}\n\`\`\`\nThanks!`,
    1,
    /G2-item/,
  ],
  [
    'a log that begins with a completion, and has a stale read',
    log(
      '3 :ok :write 1',
      '3 :invoke :write 2',
      '3 :ok :write 2',
      '4 :invoke :read nil',
      '4 :ok :read 1',
    ),
    1,
    /not linearizable.*line 5/,
  ],
  [
    'a read that was open before the log began',
    log('3 :invoke :write 2', '3 :ok :write 2', '4 :ok :read 1'),
    3,
    /excerpt/,
  ],
  [
    'a log that reads two values from before it',
    log('4 :ok :read 1', '4 :invoke :read nil', '4 :ok :read 7'),
    3,
    /excerpt/,
  ],
  [
    'a set with earlier elements',
    edn('1 ok add 5', '1 invoke read nil', '1 ok read [1 5]'),
    3,
    /excerpt/,
  ],
  [
    'transactions that begin with a completion',
    edn('0 ok txn [[:append 1 2]]', '1 invoke txn [[:r 1 nil]]', '1 ok txn [[:r 1 [1]]]'),
    1,
    /G-single-realtime/,
  ],
])('`check` reads %s', async (_, text, expected, output) => {
  const { code, stdout, stderr } = await check(text);
  expect([code, stdout + stderr]).toEqual([expected, expect.stringMatching(output)]);
});

test.each([
  ['a stale read after them is a violation', '7', 1],
  ['a fresh read after them is undecided', '8', 3],
])('an excerpt may begin with several completions of one process: %s', async (_, seen, code) => {
  const text = log(
    '2 :ok :write 7',
    '2 :ok :write 8',
    '5 :invoke :read nil',
    `5 :ok :read ${seen}`,
  );
  expect((await check(text)).code).toBe(code);
});

test('an operation whose invocation is left out may have begun as soon as its process was free', async () => {
  const text = log('2 :ok :write 7', '3 :ok :read 8', '2 :ok :write 8', '5 :invoke :read nil');
  expect((await check(text)).code).toBe(3);
});

test('`check` warns that it does not check the tokens of a lock', async () => {
  const { stdout, stderr } = await check(edn('0 invoke acquire nil', '0 ok acquire 41'));
  expect(stdout + stderr).toMatch(/41, is not checked.*fencing tokens/);
});

test.each(['{:stats {:count 9}, :valid? :unknown}', '{"valid?": true, "stats": {}}'])(
  '`check` asks for the history when it is given Jepsen’s result: %s',
  async (text) => {
    expect(await check(text)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('history.edn'),
    });
  },
);

/** A history in JSON that starts at `index`, from operations that each follow the last. */
const startingAt = (index: number, ...operations: readonly object[]): string =>
  JSON.stringify(
    operations
      .flatMap((operation) => ['invoke', 'ok'].map((type) => ({ process: 0, type, ...operation })))
      .map((event, at) => ({ ...event, index: index + at })),
  );

test('a key whose writes an excerpt lacks hides no violation on another key', async () => {
  const on = (key: string, f: string, ...values: number[]) =>
    values.map((value) => ({ key, f, value }));
  const unshown = on('b', 'read', 7, 8);
  const part = (seen: number) =>
    startingAt(40, ...unshown, ...on('a', 'write', 1, 2), ...on('a', 'read', seen));
  expect([(await check(part(1))).code, (await check(part(2))).code]).toEqual([1, 3]);
});

test('a late start does not excuse a value from thin air in a list that was read empty', async () => {
  const steps = [
    ['r', 'x', []],
    ['append', 'x', 1],
    ['r', 'x', [1, 99]],
  ];
  const part = (from: number) =>
    startingAt(2, ...steps.slice(from).map((step) => ({ f: 'txn', value: [step] })));
  expect([(await check(part(0))).code, (await check(part(1))).code]).toEqual([1, 3]);
});
