import { describe, expect, test } from 'vitest';
import { judgeRecord } from '../../../../src/tools/histories/formats/check.ts';
import { edn, judged, read } from './history-files.ts';

test('each key of an imported history can have a different inferred initial value', () => {
  const text = edn(
    '0 invoke read ["rent" nil]',
    '0 ok read ["rent" 40]',
    '0 invoke read ["food" nil]',
    '0 ok read ["food" 7]',
    '1 invoke write ["rent" 1]',
    '1 ok write ["rent" 1]',
  );
  expect(judged(text)).toMatchObject({
    unknownBecause: 'initial',
    inferredInitial: { value: { rent: 40, food: 7 } },
  });
});

describe('a history that reads a value whose only write failed', () => {
  const text = edn('0 invoke write 3', '0 fail write 3', '1 invoke read nil', '1 ok read 3');
  test('is a violation if no initial value is declared, because the checker then assumes that the initial value is null', () => {
    const { judgement, inferredInitial } = judged(text);
    expect([judgement.verdict, inferredInitial]).toEqual(['violated', { value: null }]);
  });
  test('is accepted if that value is declared as the initial value', () => {
    expect(judged(text, { init: 3 })).toMatchObject({
      judgement: { verdict: 'ok' },
      inferredInitial: null,
    });
  });
});

test.each([
  [
    'a lost update',
    ['lost-update', 'G2-item'],
    'read-committed',
    ['[:r 1 nil] [:w 1 5]', '[:r 1 nil] [:w 1 6]'],
  ],
  ['write skew', ['G2-item'], 'snapshot-isolation', ['[:r 1 nil] [:w 2 5]', '[:r 2 nil] [:w 1 6]']],
  ['a thin-air read', ['thin-air'], null, ['[:r 1 nil] [:r 2 9]', '[:r 2 nil]']],
  ['a non-repeatable read', ['internal'], 'read-committed', ['[:r 1 nil] [:r 1 6]', '[:w 1 6]']],
])(
  'the checker detects and names an anomaly in transactions on read-write registers: %s',
  (_, names, holds, [first, second]) => {
    const text = edn(
      `0 invoke txn [${first}]`,
      `1 invoke txn [${second}]`,
      `0 ok txn [${first}]`,
      `1 ok txn [${second}]`,
    );
    const { judgement, isolation } = judged(text);
    expect(judgement).toMatchObject({ model: 'rw-register', verdict: 'violated' });
    expect([isolation?.anomalies.map((anomaly) => anomaly.name), isolation?.holds]).toEqual([
      names,
      holds,
    ]);
  },
);

test('a read of nil after a completed write is a G-single-realtime anomaly', () => {
  const text = edn(
    '0 invoke txn [[:w 4 1]]',
    '0 ok txn [[:w 4 1]]',
    '1 invoke txn [[:r 4 nil]]',
    '1 ok txn [[:r 4 nil]]',
  );
  expect(judged(text).isolation?.anomalies[0]?.name).toBe('G-single-realtime');
});

const EVENTS = [
  '0\t:invoke\t:cas\t[4 5]',
  '0\t:fail\t:cas\t[4 5]\t:timeout-before-sending',
  '1\t:invoke\t:read\tnil',
  '1\t:ok\t:read\t4',
];

describe('importing a history from a plain-text log', () => {
  const dated = EVENTS.map(
    (event) => `INFO [2026-01-05 09:00:00,100] jepsen worker - jepsen.util ${event}`,
  );
  test('a log from Jepsen is read with Jepsen’s semantics, where a failed CAS says nothing about the value', () => {
    const text = [
      'INFO [2026-01-05 08:59:58,000] main - jepsen.core Running test:',
      ' {:concurrency 3',
      '  :name "bank"}',
      dated[0],
      'WARN [2026-01-05 09:00:00,200] jepsen nemesis - jepsen.control Retrying',
      ...dated.slice(1),
      'INFO [2026-01-05 09:00:09,000] main - jepsen.core Run complete, writing',
    ].join('\n');
    expect(judged(text, { init: 4 }).judgement).toMatchObject({
      model: 'cas-jepsen',
      verdict: 'ok',
    });
  });
  test('in a Porcupine log, a failed compare-and-set is taken as proof that the value did not match', () => {
    const text = EVENTS.map((event) => `INFO  jepsen.util - ${event}`).join('\n');
    expect(judged(text).judgement).toMatchObject({ model: 'cas-strict', verdict: 'violated' });
  });
  test('a log with a corrupt event is rejected, and the error gives that event’s line', () => {
    const text = [...dated.slice(0, 1), dated[1]!.replace(':fail', ':fa'), ...dated.slice(2)];
    expect(judgeRecord(read(text.join('\n'))[0]!)).toMatchObject({
      kind: 'broken',
      problem: { kind: 'not-a-log-line', line: 2 },
    });
  });
});

test('Jepsen transactions whose `:f` is `read` or `write` are recognized as the rw-register model', () => {
  const text = edn(
    '0 invoke write [[:w 1 5]]',
    '1 invoke read [[:r 1 nil] [:r 2 nil]]',
    '0 ok write [[:w 1 5]]',
    '1 ok read [[:r 1 5] [:r 2 nil]]',
  );
  expect(judged(text).judgement).toMatchObject({ model: 'rw-register', verdict: 'ok' });
});

test.each([
  ['starts before the transfer', '0 invoke read nil', '1 invoke transfer'],
  ['starts during the transfer', '1 invoke transfer', '0 invoke read nil'],
])(
  'a bank history’s initial balances are inferred even if the first read overlaps a transfer (the read %s)',
  (_, first, second) => {
    const transfer = '{:from :a, :to :b, :amount 10}';
    const spelled = (event: string): string =>
      event.endsWith('transfer') ? `${event} ${transfer}` : event;
    const text = edn(
      spelled(first),
      spelled(second),
      `1 ok transfer ${transfer}`,
      '0 ok read {:a 20, :b 30}',
      '0 invoke read nil',
      '0 ok read {:a 20, :b 30}',
    );
    expect(judged(text)).toMatchObject({
      judgement: { model: 'bank' },
      unknownBecause: 'initial',
      inferredInitial: { value: { a: 30, b: 20 } },
    });
  },
);

test('an imported compare-and-set may give its arguments as [key old new]', () => {
  const text = edn(
    '0 invoke write ["k" 1]',
    '0 ok write ["k" 1]',
    '0 invoke cas ["k" 1 2]',
    '0 ok cas ["k" 1 2]',
    '1 invoke read ["k" nil]',
    '1 ok read ["k" 2]',
  );
  expect(judged(text).judgement.verdict).toBe('ok');
});

describe('the unordered-queue model', () => {
  const text = edn(
    '0 invoke enqueue "a"',
    '0 ok enqueue "a"',
    '0 invoke enqueue "b"',
    '0 ok enqueue "b"',
    '1 invoke dequeue nil',
    '1 ok dequeue "b"',
    '1 invoke drain nil',
    '1 ok drain ["a"]',
  );
  test('accepts dequeues in any order', () => {
    expect(judged(text, { model: 'unordered-queue' }).judgement.verdict).toBe('ok');
  });
  test.each([
    ['lost', text.replace('["a"]', '[]')],
    ['duplicated', text.replace('["a"]', '["a" "b"]')],
    ['unexpected', text.replace('["a"]', '["a" "c"]')],
  ])(
    'reports a violation if the dequeued elements differ from the enqueued ones: %s element',
    (kind, broken) => {
      const { judgement, breaches } = judged(broken, { model: 'unordered-queue' });
      expect([judgement.verdict, breaches.map((breach) => breach.kind)]).toEqual([
        'violated',
        [kind],
      ]);
    },
  );
});

describe('JSON history input', () => {
  const rows = [
    { process: 0, type: 'invoke', f: 'write', value: 2 },
    { process: 0, type: 'OK', f: 'write', value: 2 },
    { process: 'é', type: 'invoke', f: 'read', value: null },
    { process: 'é', type: 'ok', f: 'read', value: 2 },
  ].map((row) => JSON.stringify(row));
  const clean = judged(rows.join('\n'));
  test.each([
    ['an array with one event per line', `[${rows.join(',\n')}]`],
    [
      'a pretty-printed array',
      JSON.stringify(
        rows.map((row) => JSON.parse(row) as unknown),
        null,
        2,
      ),
    ],
    ['a comma after each event', `${rows.join(',\n')},`],
    ['CR line endings', rows.join('\r')],
    ['CRLF line endings', rows.join('\r\n')],
    ['a leading comment', `// the third run\n${rows.join('\n')}`],
    ['a Markdown code fence', `\`\`\`json\n${rows.join('\n')}\n\`\`\``],
  ])('the verdict does not depend on how the file is formatted: %s', (_, text) => {
    expect(judged(text).judgement).toEqual(clean.judgement);
  });

  test('accepts Porcupine operations with Call and Return times', () => {
    const put = '{"ClientId":0,"Input":{"Op":"put","Key":"k","Value":"v"},"Call":5,"Return":9}';
    const get = (value: string, call: number): string =>
      `{"ClientId":0,"Input":{"Op":"get","Key":"k"},"Call":${call},"Output":{"Value":"${value}"},"Return":20}`;
    expect(judged(`${put}\n${get('v', 10)}`).judgement.verdict).toBe('ok');
    expect(judged(`${put}\n${get('', 10)}`).judgement.verdict).toBe('violated');
    // If one operation returns exactly when another is called, they count as concurrent, even for the same client.
    expect(judged(`${put}\n${get('', 9)}`).judgement.verdict).toBe('ok');
  });
});

describe('history import edge cases', () => {
  const txn = (...steps: string[]): string =>
    edn(
      ...steps.flatMap((ops, process) => [
        `${process} invoke txn [${ops}]`,
        `${process} ok txn [${ops}]`,
      ]),
    );

  test('if the same element is appended to a list twice, the verdict is `unknown`', () => {
    const twice = judged(txn('[:append 1 7]', '[:append 1 7]', '[:r 1 [7]]'));
    expect([twice.judgement.verdict, twice.unknownBecause]).toEqual(['unknown', 'undecided']);
  });

  test('reports `incompatible-order` if two transactions append to one list and each reads only its own element', () => {
    const text = edn(
      '0 invoke txn [[:append 1 7] [:r 1 nil]]',
      '1 invoke txn [[:append 1 8] [:r 1 nil]]',
      '0 ok txn [[:append 1 7] [:r 1 [7]]]',
      '1 ok txn [[:append 1 8] [:r 1 [8]]]',
    );
    expect(judged(text).isolation?.anomalies[0]?.name).toBe('incompatible-order');
  });

  test('in a history of transactions, every register starts as nil unless an initial value is given', () => {
    const text = txn('[:r 1 0]', '[:r 1 0] [:w 1 5]', '[:r 1 5]');
    expect(judged(text).isolation?.anomalies.map(({ name }) => name)).toEqual(['thin-air']);
    expect(judged(text, { init: 0 }).judgement.verdict).toBe('ok');
  });

  test('a stale read after two writes is reported with the strongest isolation level that still holds', () => {
    expect(judged(txn('[:w 1 1]', '[:w 1 2]', '[:r 1 1]')).isolation).toMatchObject({
      anomalies: [{ name: 'G-single-realtime' }],
      holds: 'strong-session-serializable',
    });
  });

  test('in a history partitioned by Jepsen’s independent keys, lists with the same name are checked separately per key', () => {
    const rows = ['A', 'B'].flatMap((key) =>
      [
        ['append', 'x', 1],
        ['r', 'x', key === 'A' ? [1] : []],
      ].map((step) => ({ key, step })),
    );
    const events = rows
      .filter(({ key, step }) => key === 'A' || step[0] === 'r')
      .flatMap(({ key, step }, process) =>
        ['invoke', 'ok'].map((type) => [process, type, 'txn', [step], key]),
      );
    expect(judged(JSON.stringify({ id: 'a', events })).judgement.verdict).toBe('ok');
  });

  test('reads Porcupine operations that have nanosecond timestamps', () => {
    const at = '171463891742300';
    const operation = (f: string, call: string, output: string, end: string): string =>
      `{"ClientId":0,"Input":{"Op":"${f}","Key":"k","Value":"${f === 'put' ? 'v' : ''}"},"Call":${call},"Output":${output},"Return":${end}}`;
    const put = operation('put', `${at}0000`, '{}', `${at}0100`);
    const stale = operation('get', `${at}0140`, '{"Value":""}', `${at}0200`);
    expect(judged(`${put}\n${stale}`).judgement.verdict).toBe('violated');
    const lost = operation('put', `${at}0000`, '{"Err":"timeout"}', `${at}0100`);
    expect(judged(`${lost}\n${stale}`).judgement.verdict).toBe('ok');
    const odd = operation('get', `${at}0140`, '{"Result":"v"}', `${at}0200`);
    expect(judgeRecord(read(`${put}\n${odd}`)[0]!)).toMatchObject({
      problem: { kind: 'missing', line: 2, parameters: { field: 'Output.Value' } },
    });
  });

  test('reads a log from a recent Jepsen version that ends with the map of test results', () => {
    const text = [
      '2026-01-05 09:00:00,100{GMT}\tINFO\t[main] jepsen.core: Test version 1',
      ...EVENTS.map(
        (event) => `2026-01-05 09:00:01,100{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ${event}`,
      ),
      '{:stats {:valid? true,',
      '         :ok-count 27,',
      ' :first {:type :ok, :process 3}}',
    ].join('\n');
    expect(judged(text, { init: 4 }).judgement).toMatchObject({
      model: 'cas-jepsen',
      verdict: 'ok',
    });
  });
});

test('when conflicting CAS operations both succeed on each of two keys, the earlier conflict is reported', () => {
  const cas = (key: string, made: number): string[] =>
    ['invoke', 'ok'].map((type) => `0 ${type} cas ["${key}" [0 ${made}]]`);
  const text = edn(...cas('a', 1), ...cas('b', 1), ...cas('b', 2), ...cas('a', 2));
  expect(judged(text, { init: 0 }).breaches).toMatchObject([
    { kind: 'double-booking', of: 'b', at: 2, blame: [1] },
  ]);
});
