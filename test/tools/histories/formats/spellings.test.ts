import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { judgeRecord, verdictOfRecord } from '../../../../src/tools/histories/formats/check.ts';
import { en } from '../../../../src/ui/text/history-io/en.ts';
import { operationSentences } from '../../../../src/ui/text/history-io/explanation-text.ts';
import { sized } from '../../../tiers.ts';
import { edn, judged, read } from './history-files.ts';

/** One operation after another. Its values hold the characters that delimit JSON. */
const operations = fc.array(
  fc.record({
    process: fc.constantFrom(0, 1, 'a"]'),
    f: fc.constantFrom('read', 'write'),
    value: fc.constantFrom<unknown>(1, 2, '}\\', '[{,"', '// x', [3, [4]]),
  }),
  { minLength: 1, maxLength: 6 },
);
type Operations = typeof operations extends fc.Arbitrary<infer Drawn> ? Drawn : never;

const eventsOf = (all: Operations) =>
  all.flatMap(({ process, f, value }) => [
    { process, type: 'invoke', f, value: f === 'read' ? null : value },
    { process, type: 'ok', f, value },
  ]);
const rowsOf = (all: Operations) => eventsOf(all).map(Object.values);
const timedOf = (all: Operations) =>
  all.map(({ f, value }, nth) => ({
    ClientId: nth,
    Input: f === 'read' ? { Op: f } : { Op: f, Value: value },
    Call: 2 * nth,
    Output: f === 'read' ? { Value: value } : {},
    Return: 2 * nth + 1,
  }));

/** Each form's top-level values. */
const FORMS: ((all: Operations) => unknown[])[] = [
  eventsOf,
  rowsOf,
  timedOf,
  (all) => [eventsOf(all)],
  (all) => [rowsOf(all)],
  (all) => [timedOf(all)],
  (all) => [{ id: 'h', events: rowsOf(all) }],
  (all) => [[{ events: eventsOf(all), id: 'h' }]],
  (all) => [[eventsOf(all)]],
];

const gaps = fc.iterator(
  fc.oneof(
    { arbitrary: fc.constant(''), weight: 4 },
    fc.constantFrom(' ', '\t', '\n', '\n', '\r\n', '\r', '\n\n  '),
  ),
  { minLength: Infinity },
);

test('a JSON history gets one verdict, however its lines are broken and its text is chunked', async () => {
  const drawn = [
    operations,
    fc.constantFrom(...FORMS),
    gaps,
    fc.integer({ min: 1, max: 400 }),
  ] as const;
  await fc.assert(
    fc.property(...drawn, (rest, form, gap, piece) => {
      const all = [{ process: 0, f: 'write', value: 1 } as const, ...rest];
      const isLinearizable = all.every(
        ({ f, value }, nth) =>
          f === 'write' || JSON.stringify(value) === JSON.stringify(all[nth - 1]!.value),
      );
      const text = form(all)
        .map((value) => JSON.stringify(value))
        .join('')
        .replace(/"(?:[^"\\]|\\.)*"|\w+|./g, (token) => gap.next().value + token);
      const verdicts = read(text, {}, piece).map((one) => verdictOfRecord(judgeRecord(one)));
      expect(verdicts, text).toEqual([isLinearizable ? 'ok' : 'violated']);
    }),
    { numRuns: sized(300, 20_000) },
  );
});

test('a truncated line costs only its own history', () => {
  const line = JSON.stringify({ id: 'h', events: rowsOf([{ process: 0, f: 'write', value: 1 }]) });
  const records = read([line, line.slice(0, -2), line].join('\n'));
  expect(records.map(({ kind }) => kind)).toEqual(['history', 'broken', 'history']);
});

const putThenGet = (put: unknown, got: unknown): string =>
  JSON.stringify([
    { Input: { Op: 'put', Key: 'k', Value: put }, Call: 0, Output: {}, Return: 1 },
    { Input: { Op: 'get', Key: 'k' }, Call: 2, Output: { Value: got }, Return: 3 },
  ]);

test.each([
  [7, 7, 'ok'],
  [7, 0, 'violated'],
  [true, true, 'ok'],
  [{ a: 1 }, { a: 2 }, 'violated'],
  [7, '7', 'broken'],
])('a put of %j and a get of %j: %s', (put, got, verdict) => {
  expect(read(putThenGet(put, got)).map((one) => verdictOfRecord(judgeRecord(one)))).toEqual([
    verdict,
  ]);
});

test.each([
  [putThenGet('a', 'b'), 'process 0,'],
  [
    JSON.stringify([
      ['', 'invoke', 'write', 1],
      ['', 'ok', 'write', 1],
      ['', 'invoke', 'read', null],
      ['', 'ok', 'read', 2],
    ]),
    'process "",',
  ],
])('a process without a name leaves no gap in the explanation: %s', (text, name) => {
  expect(operationSentences(en, judged(text).explanation!.operations)[0]).toContain(name);
});

/** Operations as `f asked answered`, one after another, numbered from `first`. */
const numbered = (first: number, ...all: (readonly [string, string, string])[]): string =>
  edn(
    ...all
      .flatMap(([f, asked, answered]) => [`0 invoke ${f} ${asked}`, `0 ok ${f} ${answered}`])
      .map((event, nth) => `${event}, :index ${first + nth}`),
  );

test.each([
  [
    'two unwritten values',
    'unknown',
    [
      ['read', 'nil', '3'],
      ['read', 'nil', '5'],
    ],
  ],
  [
    'an element that it does not add',
    'unknown',
    [
      ['add', '2', '2'],
      ['read', 'nil', '[1 2]'],
    ],
  ],
  [
    'a count beyond its additions',
    'unknown',
    [
      ['add', '2', '2'],
      ['read', 'nil', '9'],
    ],
  ],
  ['a list that it does not append to', 'unknown', [['txn', '[[:r 1 nil]]', '[[:r 1 [4]]]']]],
  [
    'a stale read',
    'violated',
    [
      ['read', 'nil', '3'],
      ['write', '4', '4'],
      ['read', 'nil', '3'],
    ],
  ],
  [
    'a key from its beginning',
    'violated',
    [
      ['read', 'nil', 'nil'],
      ['read', 'nil', '3'],
      ['read', 'nil', '5'],
    ],
  ],
] as const)('a history that starts at a late index and shows %s is %s', (_, verdict, all) => {
  const verdicts = [88, 0].map((first) => judged(numbered(first, ...all)).judgement.verdict);
  expect(verdicts).toEqual([verdict, 'violated']);
});

test('a history of one key passes, although it starts at a late index', () => {
  const text = numbered(88, ['write', '4', '4'], ['read', 'nil', '4']);
  expect(judged(text).judgement.verdict).toBe('ok');
});
