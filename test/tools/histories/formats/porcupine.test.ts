import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { judgeRecord, verdictOfRecord } from '../../../../src/tools/histories/formats/check.ts';
import { en } from '../../../../src/ui/text/history-io/en.ts';
import { historyFileProblemText } from '../../../../src/tools/histories/problem-text.ts';
import { judged, read } from './history-files.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';

type Exchange = readonly [input: object, output: unknown];

const operations = (...exchanges: readonly Exchange[]): string =>
  exchanges
    .map(([Input, Output], at) =>
      JSON.stringify({ ClientId: at % 2, Input, Call: 10 * at, Output, Return: 10 * at + 5 }),
    )
    .join('\n');

const events = (...exchanges: readonly Exchange[]): string =>
  JSON.stringify(
    exchanges.flatMap((exchange, Id) =>
      exchange.map((Value, kind) => ({ ClientId: 0, Kind: kind === 1, Value, Id })),
    ),
  );

const put = (Value: string, output: unknown = {}): Exchange => [
  { Op: 'put', Key: 'k', Value },
  output,
];
const get = (output: unknown): Exchange => [{ Op: 'get', Key: 'k' }, output];

const verdictAndWarnings = (text: string): readonly string[] => {
  const { judgement, warnings } = judged(text);
  return [judgement.verdict, ...warnings.map(({ kind }) => kind)];
};

describe.each([
  ['operations', operations],
  ['events', events],
])('importing a Porcupine history written as %s', (_, write) => {
  test.each([
    [{ Err: 'OK' }, 'violated', 'ok'],
    [{ Err: '' }, 'violated', 'ok'],
    [{ Success: true }, 'violated', 'ok'],
    ['OK', 'violated', 'ok'],
    [{ Err: 0 }, 'violated', 'ok'],
    [{ Status: 204 }, 'violated', 'ok'],
    [{ Status: '200 OK' }, 'violated', 'ok'],
    [{ Ok: false }, 'ok', 'violated'],
    [{ status: 'aborted' }, 'ok', 'violated'],
    [false, 'ok', 'violated'],
    [{ Err: 'ErrMaybe' }, 'ok', 'ok'],
    [{ Ok: false, Err: 'broken pipe' }, 'ok', 'ok'],
    [{ Ok: false, Error: 'context deadline exceeded' }, 'ok', 'ok'],
  ])(
    'given a put with output %j, the verdict is %s if a later read misses the put, and %s if the read sees it',
    (output, old, fresh) => {
      const reading = (Value: string) =>
        verdictAndWarnings(write(put('a'), put('b', output), get({ Value })));
      expect([reading('a'), reading('b')]).toEqual([[old], [fresh]]);
    },
  );

  test.each([
    { Err: 'ErrNoKey' },
    { Found: false },
    { Status: 404 },
    { Ok: false, Err: 'ErrNoKey' },
  ])('a get that returns %j counts as reading no value', (output) => {
    expect(verdictAndWarnings(write(get(output), put('a')))).toEqual(['ok']);
    expect(verdictAndWarnings(write(put('a'), get(output)))).toEqual(['violated']);
  });

  test('an unrecognized status or field gives a warning', () => {
    const stale = get({ Value: 'a' });
    expect(verdictAndWarnings(write(put('a'), put('b', { Err: 'ErrBusy' }), stale))).toEqual([
      'ok',
      'unread-status',
    ]);
    expect(judged(write(put('a', { Applied: false }), stale)).warnings).toMatchObject([
      { kind: 'unread-field', line: 1, parameters: { field: 'Output.Applied' } },
    ]);
  });

  test.each([
    { Success: false, Error: {} },
    { Status: 'failed', Error: 'no route to host' },
    { Ok: false, Status: 'lost' },
    { Status: 502 },
  ])(
    'a put whose reply has an unrecognized error or status leaves the history undecided if a read needs it: %j',
    (output) => {
      const reading = (Value: string) =>
        verdictAndWarnings(write(put('a'), put('b', output), get({ Value })));
      expect(reading('a')).toEqual(['ok', 'unread-status']);
      expect(reading('b')).toEqual(['unknown', 'unread-status']);
    },
  );

  test('a get with no value and an unrecognized error is treated as having an unknown outcome, not as a read of nothing', () => {
    const lost = get({ Found: false, Err: 'ErrBusy' });
    expect(verdictAndWarnings(write(put('a'), get({ Value: 'a' }), lost))).toEqual([
      'ok',
      'unread-status',
    ]);
  });

  test.each([[{ Ok: false }], [null], [undefined], [{ Value: '', Status: 'served' }]])(
    'a get with the ambiguous output %j gives a warning, and an `unknown` verdict only if the verdict depends on it',
    (output) => {
      const doubtful = get(output);
      const fresh = get({ Value: 'a' });
      const stale = get({ Value: 'z' });
      expect(verdictAndWarnings(write(doubtful, put('a'), fresh))).toEqual(['ok', 'unread-status']);
      expect(verdictAndWarnings(write(put('a'), doubtful, stale))).toEqual([
        'violated',
        'unread-status',
      ]);
      expect(judged(write(put('a'), fresh, doubtful))).toMatchObject({
        judgement: { verdict: 'unknown' },
        unknownBecause: 'ambiguous',
        warnings: [{ kind: 'unread-status' }],
      });
    },
  );

  test('a stale read after a put with an unrecognized status gives the verdict unknown', () => {
    const text = write(put('a'), put('b', { Status: 'stored' }), get({ Value: 'a' }));
    expect(verdictAndWarnings(text)).toEqual(['unknown', 'unread-status']);
  });

  test('a history without any replies has the verdict unknown', () => {
    const lost = { Err: 'timeout' };
    expect(judged(write(put('a', lost), get(lost)))).toMatchObject({
      judgement: { verdict: 'unknown' },
      unknownBecause: 'unanswered',
    });
    expect(verdictAndWarnings(write(put('a'), get(lost)))).toEqual(['unknown', 'no-reads']);
  });
});

test.each([
  ['no operation name', operations([{ Key: 'k' }, {}]), 'Line 1: The event has no Input.Op.'],
  [
    'opcode 0 (get) on an operation that writes a value',
    operations([{ Op: 0, Key: 'k', Value: 'a' }, {}]),
    'Line 1: Operation 0 is get in Porcupine’s example',
  ],
  [
    'opcode 2 (append) on a compare-and-set',
    operations(put('a'), [{ Op: 2, Arg1: 1, Arg2: 2 }, { Ok: true }]),
    'Line 2: Operation 2 is append',
  ],
  ['ErrVersion on an unversioned put', operations(put('a', { Err: 'ErrVersion' })), 'This status'],
  ['a return without a call', '{"Kind":true,"Value":{},"Id":4}', 'Id 4 must have one call'],
  ['a return before its call', '{"Input":{"Op":"get"},"Call":5,"Return":4}', 'Return is earlier'],
])('the parser rejects an invalid Porcupine history and says why: %s', (_, text, message) => {
  const [record] = read(text);
  expect(record?.kind === 'broken' && historyFileProblemText(en, record.problem)).toContain(
    message,
  );
});

test('the checker agrees with a brute-force search on histories of MIT course 6.5840’s versioned key-value store', async () => {
  const step = fc.record({
    isPut: fc.boolean(),
    value: fc.constantFrom('a', 'b'),
    version: fc.nat(2),
    err: fc.constantFrom('OK', 'OK', 'ErrVersion', 'ErrMaybe', 'ErrNoKey'),
    call: fc.nat(12),
    lasts: fc.nat(6),
  });
  type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
  const endOf = ({ err, call, lasts }: Step): number =>
    err === 'ErrMaybe' ? Infinity : call + lasts;
  const hasOrder = (left: readonly Step[], value: string, version: number): boolean =>
    left.every(({ err }) => err === 'ErrMaybe') ||
    left.some((next) => {
      if (left.some((other) => endOf(other) < next.call)) return false;
      const rest = left.filter((other) => other !== next);
      const matches = next.version === version;
      if (next.err === 'ErrNoKey') return version === 0 && hasOrder(rest, value, version);
      if (next.err === 'ErrVersion') return !matches && hasOrder(rest, value, version);
      if (next.isPut) return matches && hasOrder(rest, next.value, version + 1);
      return matches && next.value === value && hasOrder(rest, value, version);
    });
  const isSensible = ({ isPut, err, version }: Step): boolean =>
    isPut ? err !== 'ErrNoKey' || version > 0 : err === 'ErrNoKey' || (err === 'OK' && version > 0);
  const verdicts = new Set<string>();
  const sensibleSteps = fc.array(step.filter(isSensible), { minLength: 1, maxLength: 5 });
  await forAll(sized(2000, 30_000), sensibleSteps, (steps) => {
    fc.pre(steps.some(({ err }) => err !== 'ErrMaybe'));
    const lines = steps.map(({ isPut, value, version, err, call, lasts }, ClientId) => {
      const some = { Value: value, Version: version };
      const none = { Value: '', Version: 0 };
      const Input = { Op: isPut ? 1 : 0, Key: 'k', ...(isPut ? some : none) };
      const Output = { ...(isPut || err !== 'OK' ? none : some), Err: err };
      return JSON.stringify({ ClientId, Input, Call: call, Output, Return: call + lasts });
    });
    const verdict = verdictOfRecord(judgeRecord(read(lines.join('\n'))[0]!));
    verdicts.add(verdict);
    expect(verdict).toBe(hasOrder(steps, '', 0) ? 'ok' : 'violated');
  });
  expect(verdicts.size).toBe(2);
});

test('the explanation of a stale get cites only three operations, even in a history with hundreds of puts', () => {
  const puts = Array.from({ length: 300 }, (_, Version): Exchange => [
    { Op: 1, Key: 'k', Value: `v${Version}`, Version },
    { Err: 'OK' },
  ]);
  const stale = get({ Value: 'v298', Version: 299, Err: 'OK' });
  expect(judged(operations(...puts, stale)).explanation?.operations).toHaveLength(3);
});
