import { describe, expect, test } from 'vitest';
import { read, readOne } from './history-files.ts';
import { eventsOfRows } from '../../../engine/history/history-rows.ts';
import type { Row } from '../../../engine/history/history-rows.ts';

const events = (...rows: readonly Row[]) => eventsOfRows(rows);

describe('reading histories in Jepsen’s EDN format', () => {
  const OPERATIONS = `{:type :invoke, :f :write, :value 3, :process 0, :time 3291485317, :index 0}
{:type :info, :f :start, :process :nemesis, :time 3291485318, :value "Cut off [:n3 #[:n4]]", :index 1}
{:type :invoke, :f :cas, :value [3 4], :process 1, :time 3291485319, :index 2}
{:type :ok, :f :write, :value 3, :process 0, :time 3291485320, :index 3}
{:type :info, :f :cas, :value [3 4], :process 1, :error [:timeout #object[java.lang.Object 0x3f "x"]], :index 4}
`;
  const EVENTS = events(
    [0, 'invoke', 'write', 3],
    [1, 'invoke', 'cas', [3, 4]],
    [0, 'ok', 'write', 3],
    [1, 'info', 'cas', [3, 4]],
  );

  test.each([
    ['one map per line', OPERATIONS],
    ['a vector of maps', `[${OPERATIONS}]`],
    ['a list between comments', `; exposed a bug\n(${OPERATIONS})\n; that was all`],
    ['tagged maps', OPERATIONS.replaceAll('{:type', '#jepsen.history.Op{:type')],
    ['CRLF line endings with no final newline', OPERATIONS.trimEnd().replaceAll('\n', '\r\n')],
    ['a file with a #_ discard', `#_ {:type :ok, :f :read, :process 9} ${OPERATIONS}`],
    [
      'events written as vectors',
      `[0 :invoke :write 3]
       [:nemesis :info :start nil]
       [1 :invoke :cas [3 4]]
       [0 :ok :write 3]
       [1 :info :cas [3 4] :conn-lost]`,
    ],
  ])('the parsed history does not depend on how the file is written: %s', (_, text) => {
    const history = readOne(text);
    expect(history).toEqual({ id: 'file', model: 'cas-jepsen', init: null, events: EVENTS });
  });

  test('an operation’s :value of the form [key value] is split into key and value', () => {
    const text = `
      {:process 0, :type :invoke, :f :read, :value [7 nil]}
      {:process 1, :type :invoke, :f :cas, :value ["x" [1 2]]}
      {:process 0, :type :ok, :f :read, :value [7 3]}
      {:process 1, :type :info, :f :cas, :value :timed-out}`;
    expect(readOne(text).events).toEqual(
      events(
        [0, 'invoke', 'read', null, '7'],
        [1, 'invoke', 'cas', [1, 2], 'x'],
        [0, 'ok', 'read', 3, '7'],
        [1, 'info', 'cas', 'timed-out', 'x'],
      ),
    );
  });

  test('the [old new] pair of a compare-and-set on a single register is not mistaken for a key and a value', () => {
    const text = '[0 :invoke :cas [1 2]] [0 :ok :cas [1 2]]';
    expect(readOne(text).events[0]).toEqual(events([0, 'invoke', 'cas', [1, 2]])[0]);
  });

  test('reads the separate :key field of Porcupine’s key-value logs', () => {
    const text = `{:process 0, :type :invoke, :f :append, :key "5", :value "x 0 0 y"}
{:process 0, :type :ok, :f :append, :key "5", :value "x 0 0 y"}`;
    expect(readOne(text)).toEqual({
      id: 'file',
      model: 'kv-append',
      init: '',
      events: events([0, 'invoke', 'append', 'x 0 0 y', '5'], [0, 'ok', 'append', 'x 0 0 y', '5']),
    });
  });

  test('each top-level list is a separate history, and an invalid one does not affect the others', () => {
    const [first, second, third] = read(`[[0 :invoke :read nil] [0 :ok :read 1]]
      [[0 :ok :read 2]
       [0 :invoke :read nil]]
      [[0 :invoke :acquire nil]]`);
    expect(first).toMatchObject({ id: 'file', history: { model: 'register', init: 1 } });
    expect(second).toMatchObject({ id: 'file:2', problem: { kind: 'completes-nothing', line: 2 } });
    expect(third).toMatchObject({ id: 'file:3', line: 4, history: { model: 'mutex' } });
  });

  test('integers beyond double precision stay distinct', () => {
    const a = '9007199254740992';
    const b = '9007199254740993';
    const edn = readOne(`[0 :invoke :write ${a}] [1 :invoke :write ${b}]`);
    const json = readOne(`[[0,"invoke","write",${a}],[1,"invoke","write",${b}]]`);
    expect(edn.events.map(({ value }) => value)).toEqual([a, b]);
    expect(json.events).toEqual(edn.events);
  });
});

describe('reading a history in Jepsen’s text log format', () => {
  test('Porcupine’s variant of the log is parsed, and uses the `cas-strict` model', () => {
    const text = `INFO  jepsen.util - 0\t:invoke\t:read\tnil
INFO  jepsen.util - 1\t:invoke\t:cas\t[1 0]
INFO  jepsen.util - :nemesis\t:info\t:start\t"Cut off {:n1 #{:n2}}"
INFO  jepsen.util - 0\t:ok\t:read\tnil\t:hint 4
INFO  jepsen.util - 1\t:info\t:cas\t:timed-out
`;
    expect(readOne(text)).toEqual({
      id: 'file',
      model: 'cas-strict',
      init: null,
      events: events(
        [0, 'invoke', 'read', null],
        [1, 'invoke', 'cas', [1, 0]],
        [0, 'ok', 'read', null],
        [1, 'info', 'cas', 'timed-out'],
      ),
    });
  });
});

describe('reading histories in the JSON Lines format', () => {
  test('parses one history per line, each with its own model and initial value', () => {
    const lines = [
      '{"id":"a","model":"cas-register","init":0,"events":[[0,"invoke","read",null],[0,"ok","read",0]]}',
      '',
      '{"id":7,"expected":{"rc":true},"sessions":[[[["w","x",1]],[["r","x",1]]]]}',
    ];
    const [first, second] = read(lines.join('\n'));
    expect(first).toMatchObject({
      id: 'a',
      line: 1,
      history: { id: 'a', model: 'cas-register', init: 0 },
    });
    expect(second).toEqual({
      kind: 'transactions',
      id: '7',
      line: 3,
      sessions: [[[['w', 'x', 1]], [['r', 'x', 1]]]],
    });
  });

  test('parses one event per line', () => {
    const text = `{"process":"web-1","type":"invoke","f":"write","value":1,"key":"x","time":5}
{"process":"web-1","type":"ok","f":"write","value":1,"key":"x"}`;
    expect(readOne(text).events).toEqual(
      events(['web-1', 'invoke', 'write', 1, 'x'], ['web-1', 'ok', 'write', 1, 'x']),
    );
  });

  test('a data model passed as an option overrides the model that the JSON line names', () => {
    const text = '{"model":"register","events":[[0,"invoke","write",1]]}';
    expect(readOne(text, { model: 'cas-strict' }).model).toBe('cas-strict');
  });
});

describe('inferring the model and initial value from a history’s operations', () => {
  const invokeRow = (f: string, value: unknown): string =>
    `[0,"invoke","${f}",${JSON.stringify(value)}]`;
  const okRow = (f: string, value: unknown): string => `[0,"ok","${f}",${JSON.stringify(value)}]`;
  const whole = (f: string, value: unknown, answer = value): string =>
    `${invokeRow(f, value)},${okRow(f, answer)}`;

  test.each([
    ['register', 4, whole('read', null, 4)],
    ['register', null, `${whole('write', 1)},${whole('read', null, 1)}`],
    ['cas-jepsen', 5, whole('cas', [5, 6])],
    ['update-register', 0, whole('update', 17, [0, 17] as never)],
    ['kv-append', '', whole('get', null, '')],
    ['mutex', null, whole('acquire', null)],
    ['queue', [], whole('enqueue', 1)],
    ['set', [], `${whole('add', 1)},${whole('read', null, [1])}`],
    ['counter', 0, `${whole('add', 1)},${whole('read', null, 1)}`],
    [
      'bank',
      { a: 5 },
      `${whole('read', null, { a: 5 })},${whole('transfer', { from: 'a', to: 'b', amount: 1 })}`,
    ],
    ['multi-register', { x: 0 }, whole('txn', [['read', 'x', null]], [['read', 'x', 0]])],
  ])(
    'the model and initial value are inferred when the file declares neither: model %s, initial value %j',
    (model, init, rows) => {
      expect(readOne(`[${rows}]`)).toMatchObject({ model, init });
    },
  );
});
