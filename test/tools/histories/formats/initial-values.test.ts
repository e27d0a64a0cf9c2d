import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { judgeRecord } from '../../../../src/tools/histories/formats/check.ts';
import { edn, judged as judgedText, read } from './history-files.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';

const RUNS = sized(500, 5_000);

interface Client {
  process: number;
  open: { readonly f: string; readonly value: unknown } | null;
  /** The operation's eventual reply. Undefined until the operation takes effect. */
  answer: readonly [type: string, value: unknown] | undefined;
}

type ClientStep = readonly [
  client: number,
  f: 'read' | 'write' | 'cas',
  a: number,
  b: number,
  lost: boolean,
];

function record(init: number, acts: readonly ClientStep[]): unknown[] {
  let state = init;
  const rows: unknown[] = [];
  const clients = [0, 1, 2].map((process): Client => ({ process, open: null, answer: undefined }));
  for (const [at, f, a, b, lost] of acts) {
    const client = clients[at]!;
    const { process, open, answer } = client;
    if (open === null) {
      client.open = { f, value: f === 'read' ? null : f === 'write' ? a : [a, b] };
      rows.push([process, 'invoke', f, client.open.value]);
    } else if (answer === undefined) {
      const [expected, made] = open.f === 'cas' ? (open.value as number[]) : [state, open.value];
      const fits = expected === state;
      client.answer = [fits ? 'ok' : 'fail', open.f === 'read' ? state : open.value];
      if (open.f !== 'read' && fits) state = made as number;
    } else {
      rows.push([process, lost ? 'info' : answer[0], open.f, lost ? null : answer[1]]);
      Object.assign(client, { open: null, answer: undefined });
      if (lost) client.process += clients.length;
    }
  }
  return rows;
}

test('a linearizable register history passes without a declared initial value, or asks for it if that value is not 0', async () => {
  const value = fc.nat(3);
  const act = fc.tuple(
    fc.nat(2),
    fc.constantFrom('read', 'write', 'cas'),
    value,
    value,
    fc.boolean(),
  );
  await forAll(RUNS, value, fc.array(act, { minLength: 1, maxLength: 60 }), (init, acts) => {
    const text = JSON.stringify({ id: 'a', events: record(init, acts) });
    const isTested = /"ok","(read|cas)"/.test(text) || !text.includes('"read"');
    const verdict = text.includes('"ok"') && isTested ? 'ok' : 'unknown';
    const [judged] = read(text).map((one) => judgeRecord(one));
    const isDoubted = judged?.kind === 'history' && judged.unknownBecause === 'initial';
    const holdsFrom = (start: unknown) =>
      judgedText(text, { init: start }).judgement.verdict === 'ok';
    expect(isDoubted && init === 0).toBe(false);
    if (verdict === 'ok' && !isDoubted) expect([null, 0].some(holdsFrom)).toBe(true);
    expect(isDoubted ? judgedText(text, { init }) : judged).toMatchObject({
      judgement: { verdict },
    });
  });
});

test('the initial value is inferred only from reads that precede every write', () => {
  const write = '[0,"invoke","write",1],[0,"ok","write",1]';
  const reads = (value: number): string => `[1,"invoke","read",null],[1,"ok","read",${value}]`;
  const judged = (...rows: string[]) => judgeRecord(read(`[${rows.join(',')}]`)[0]!);
  expect(judged(write, reads(7))).toMatchObject({
    judgement: { verdict: 'violated', firstBad: 3 },
    // No read precedes the first write, so the initial value is assumed to be null.
    inferredInitial: { value: null },
  });
  expect(judged(reads(7), write)).toMatchObject({
    unknownBecause: 'initial',
    inferredInitial: { value: 7 },
  });
});

describe('inference of a key’s initial value from a history', () => {
  const verdictOf = (...events: string[]): string => judgedText(edn(...events)).judgement.verdict;
  const reads = (key: string, value: string): string[] => [
    `7 invoke read ["${key}" nil]`,
    `7 ok read ["${key}" ${value}]`,
  ];
  const writes = (key: string, value: number): string[] =>
    ['invoke', 'ok'].map((type) => `8 ${type} write ["${key}" ${value}]`);

  test('a value already written to one key is not inferred to be the initial value of another key', () => {
    expect(verdictOf(...writes('tea', 9), ...reads('rice', '9'))).toBe('violated');
    const cas = ['invoke', 'ok'].map((type) => `7 ${type} cas ["rice" [9 1]]`);
    expect(verdictOf(...writes('tea', 9), ...cas)).toBe('violated');
    const steps = ['[:write "tea" 9]', '[:read "rice" 9]'];
    const table = steps.flatMap((step) => [`0 invoke txn [${step}]`, `0 ok txn [${step}]`]);
    expect(verdictOf(...table)).toBe('violated');
  });

  test('two keys can share an initial value, even if a client later writes that value to one of them', () => {
    expect(verdictOf(...reads('tea', '0'), ...writes('tea', 0), ...reads('rice', '0'))).toBe('ok');
  });

  test.each([
    ['nil', 'nil', 'ok'],
    ['0', '0', 'ok'],
    ['""', '""', 'ok'],
    ['[]', '[]', 'ok'],
    ['{}', '{}', 'ok'],
    ['0', '""', 'unknown'],
    ['0', 'nil', 'unknown'],
    ['3', '3', 'unknown'],
    ['3', '2', 'unknown'],
  ])('if two keys are first read as %s and %s, the verdict is %s', (tea, rice, verdict) => {
    const events = [...reads('tea', tea), ...reads('rice', rice), ...writes('salt', 1)];
    expect(verdictOf(...events)).toBe(verdict);
  });

  test('a compare-and-set that needs a guessed value on each key is undecided until the values are given', () => {
    const cas = (key: number, pair: string) =>
      ['invoke', 'ok'].map((type) => `0 ${type} cas [${key} ${pair}]`);
    const text = edn(...cas(0, '[3 4]'), ...cas(1, '[2 1]'));
    expect(judgedText(text).unknownBecause).toBe('initial');
    expect(judgedText(text, { init: { 0: 3, 1: 2 } }).judgement.verdict).toBe('ok');
  });

  const verdictAndWarnings = (events: string[], options = {}): string[] => {
    const { judgement, warnings } = judgedText(edn(...events), options);
    return [judgement.verdict, ...warnings.map(({ kind }) => kind)];
  };
  const asTable = (...steps: string[]): string[] =>
    steps.flatMap((step) => [`0 invoke txn [${step}]`, `0 ok txn [${step}]`]);

  test('a value that is read before any write may be the key’s initial value, even if another key is later set to it', () => {
    expect(verdictAndWarnings([...reads('rice', '6'), ...writes('tea', 6)])).toEqual(['unknown']);
    expect(verdictAndWarnings(asTable('[:read "rice" 6]', '[:write "tea" 6]'))).toEqual([
      'unknown',
    ]);
  });

  test('reading a value that was written only to another key is a violation, with a warning about the initial value', () => {
    const mixed = [...writes('tea', 6), ...reads('rice', '6')];
    expect(verdictAndWarnings(mixed)).toEqual(['violated', 'initial-rejected']);
    expect(verdictAndWarnings(mixed, { init: 6 })).toEqual(['ok']);
    expect(verdictAndWarnings([...mixed, ...writes('rice', 6)])).toEqual(['unknown']);
    expect(verdictAndWarnings([...mixed, ...writes('rice', 6)], { init: null })).toEqual([
      'violated',
    ]);
    const table = asTable('[:write "tea" 6]', '[:read "rice" 6]', '[:write "rice" 6]');
    expect(verdictAndWarnings(table)).toEqual(['unknown']);
  });

  test('a read of nil is ignored only if a data model that treats it as an unknown result is named', () => {
    const nil = reads('tea', 'nil');
    const two = reads('tea', '2');
    expect(verdictAndWarnings([...two, ...nil])).toEqual(['unknown', 'nil-reads']);
    const zero = reads('tea', '0');
    expect(verdictAndWarnings([...nil, ...zero], { model: 'cas-jepsen' })).toEqual(['ok']);
    expect(verdictAndWarnings([...nil, ...two])).toEqual(['violated', 'initial-rejected']);
    expect(verdictAndWarnings([...two, ...nil], { model: 'register' })).toEqual(['violated']);
  });

  test.each([
    ['a read of nil', reads('tea', 'nil')],
    ...['[:key-does-not-exist "no"]', '[20 "no"]', ':not-found'].map((error) => [
      error,
      ['7 invoke read ["tea" nil]', `7 fail read ["tea" nil], :error ${error}`],
    ]),
  ] as [string, string[]][])(
    'no initial value is inferred for a key whose first read found it absent: %s',
    (_, absent) => {
      expect(verdictOf(...reads('tea', '0'))).toBe('ok');
      expect(verdictOf(...absent, ...reads('tea', '0'))).toBe('violated');
    },
  );
});

test('a bank passes without its initial balances only if a read shows them before any transfer', () => {
  const transfer = ['invoke', 'ok'].map(
    (type) => `1 ${type} transfer {:from :a, :to :b, :amount 5}`,
  );
  const reads = (balances: string) => ['0 invoke read nil', `0 ok read ${balances}`];
  const after = [...transfer, ...reads('{:a 45, :b 55}')];
  expect(judgedText(edn(...reads('{:a 50, :b 50}'), ...after)).judgement.verdict).toBe('ok');
  expect(judgedText(edn(...after)).unknownBecause).toBe('initial');
  expect(judgedText(edn(...after), { init: { a: 45, b: 55 } }).judgement.verdict).toBe('violated');
});

describe('a bank history with many transfers pending at its first read', () => {
  const transfers = (type: string): string[] =>
    [1, 2, 4, 8, 16, 32].map((n) => `${n} ${type} transfer {:from :a, :to :b, :amount ${n}}`);
  const bank = (last: string) =>
    judgedText(
      edn(
        ...transfers('invoke'),
        '0 invoke read nil',
        '0 ok read {:a 95, :b 5}',
        ...transfers('ok'),
        '0 invoke read nil',
        `0 ok read ${last}`,
      ),
    );

  test('is undecided, since its initial balances are unknown', () => {
    expect(bank('{:a 37, :b 63}')).toMatchObject({
      judgement: { verdict: 'unknown' },
      warnings: [{ kind: 'unknown-balances' }],
    });
  });

  test.each([
    ['{:a 37, :b 60}', ['total']],
    ['{:a 96, :b 4}', []],
  ])('is a violation if a later read returns the impossible balances %s', (last, kinds) => {
    const { judgement, breaches } = bank(last);
    expect([judgement.verdict, breaches.map(({ kind }) => kind)]).toEqual(['violated', kinds]);
  });
});
