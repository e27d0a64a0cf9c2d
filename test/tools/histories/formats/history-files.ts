import * as fc from 'fast-check';
import type {
  RecordedEvent,
  RecordedHistory,
  RecordedModel,
} from '../../../../src/engine/internal.ts';
import { judgeRecord } from '../../../../src/tools/histories/formats/check.ts';
import type { JudgedRecord } from '../../../../src/tools/histories/formats/check.ts';
import { HistoryFileReader } from '../../../../src/tools/histories/formats/reader.ts';
import type {
  HistoryReadOptions,
  ParsedHistoryRecord,
} from '../../../../src/tools/histories/formats/record.ts';
import { serializeHistories } from '../../../../src/formats/history/write.ts';

export function read(
  text: string,
  options: Partial<HistoryReadOptions> = {},
  piece = text.length,
): ParsedHistoryRecord[] {
  const reader = new HistoryFileReader({ name: 'file', format: null, model: null, ...options });
  const records: ParsedHistoryRecord[] = [];
  for (let at = 0; at < text.length; at += Math.max(piece, 1)) {
    records.push(...reader.push(text.slice(at, at + piece)));
  }
  return [...records, ...reader.end()];
}

export function readOne(text: string, options: Partial<HistoryReadOptions> = {}): RecordedHistory {
  const records = read(text, options);
  const [record] = records;
  if (records.length !== 1 || record?.kind !== 'history') {
    throw new Error(`not one whole history: ${JSON.stringify(records)}`);
  }
  return record.history;
}

export type Judged = Extract<JudgedRecord, { kind: 'history' }>;

export function judged(text: string, options: Partial<HistoryReadOptions> = {}): Judged {
  const records = read(text, options).map((one) => judgeRecord(one));
  const [record] = records;
  if (records.length !== 1 || record?.kind !== 'history') throw new Error(JSON.stringify(records));
  return record;
}

/** Converts `process type f value` strings to Jepsen EDN. More fields may follow the value. */
export const edn = (...events: string[]): string =>
  events
    .map((event) => {
      const [, process, type, f, value] = /^(\S+) (\S+) (\S+) (.*)$/.exec(event)!;
      return `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;
    })
    .join('');

const scalar = fc.oneof(
  fc.integer(),
  fc.string(),
  fc.boolean(),
  fc.constant(null),
  // Exclude unsafe integers, which the reader returns as strings of digits.
  fc
    .double({ noNaN: true, noDefaultInfinity: true })
    .filter((value) => !Number.isInteger(value) || Number.isSafeInteger(value))
    .map((value) => value + 0),
);
const amount = fc.integer({ min: 0, max: 100 });
const account = fc.constantFrom('0', '7', 'asha', 'ravi’s "own" account');

/** An operation's name and generators of its argument and result. If `answered` is null, the result is the argument. */
type OperationSpec = readonly [
  f: string,
  asked: fc.Arbitrary<unknown>,
  answered: fc.Arbitrary<unknown> | null,
];

const read0: OperationSpec = ['read', fc.constant(null), scalar];
const cas: OperationSpec = ['cas', fc.tuple(scalar, scalar), null];
const registers: readonly OperationSpec[] = [read0, ['write', scalar, null], cas];
const step = fc.tuple(fc.constantFrom('read', 'write', 'r', 'w'), account, scalar);

const shortStep = fc.tuple(fc.constantFrom('w', 'r'), account, scalar);
const append = fc.oneof(
  fc.tuple(fc.constant('append'), account, scalar),
  fc.tuple(fc.constant('r'), account, fc.option(fc.array(scalar))),
);

const OPERATIONS: Readonly<Record<RecordedModel, readonly OperationSpec[]>> = {
  register: registers.slice(0, 2),
  'update-register': [...registers, ['update', amount, fc.tuple(amount, amount)]],
  'cas-register': registers,
  'cas-jepsen': registers,
  'cas-strict': registers,
  'kv-append': [
    ['get', fc.constant(null), fc.string()],
    ['put', fc.string(), null],
    ['append', fc.string(), null],
  ],
  mutex: [
    ['acquire', fc.constant(null), null],
    ['release', fc.constant(null), null],
  ],
  'multi-register': [['txn', fc.array(step), null]],
  'rw-register': [['txn', fc.array(shortStep, { minLength: 1 }), null]],
  'list-append': [['txn', fc.array(append, { minLength: 1 }), null]],
  'unordered-queue': [
    ['enqueue', scalar, null],
    ['dequeue', fc.constant(null), scalar],
    ['drain', fc.constant(null), fc.array(scalar)],
  ],
  queue: [
    ['enqueue', scalar, null],
    ['dequeue', fc.constant(null), scalar],
  ],
  bank: [
    ['read', fc.constant(null), fc.dictionary(account, amount)],
    ['transfer', fc.record({ from: account, to: account, amount }), null],
  ],
  set: [
    ['add', scalar, null],
    ['read', fc.constant(null), fc.array(scalar)],
  ],
  counter: [
    ['add', amount, null],
    ['read', fc.constant(null), amount],
  ],
  'eventual-set': [
    ['broadcast', scalar, null],
    ['read', fc.constant(null), fc.array(scalar)],
  ],
  'eventual-counter': [
    ['add', amount, null],
    ['read', fc.constant(null), amount],
  ],
  unchecked: [read0, ['update', scalar, scalar]],
  merging: [read0, ['update', scalar, scalar]],
};

/** Generators of the initial value for each data model. Models that are not listed accept any scalar. */
const FIRST: Partial<Record<RecordedModel, fc.Arbitrary<unknown>>> = {
  'kv-append': fc.string(),
  queue: fc.array(scalar),
  'unordered-queue': fc.array(scalar),
  'rw-register': fc.constant({}),
  'list-append': fc.constant({}),
  set: fc.array(scalar),
  counter: amount,
  'eventual-set': fc.array(scalar),
  'eventual-counter': amount,
  bank: fc.dictionary(account, amount),
};

export const historyArbitrary: fc.Arbitrary<RecordedHistory> = fc
  .constantFrom(...(Object.keys(OPERATIONS) as RecordedModel[]))
  .chain((model) =>
    fc.record({
      id: fc.string({ minLength: 1 }),
      model: fc.constant(model),
      init: FIRST[model] ?? scalar,
      events: eventsOf(OPERATIONS[model]),
    }),
  );

function eventsOf(specs: readonly OperationSpec[]): fc.Arbitrary<RecordedEvent[]> {
  const operation = fc.constantFrom(...specs).chain(([f, asked, answered]) =>
    asked.chain((question) =>
      fc.record({
        f: fc.constant(f),
        asked: fc.constant(question),
        answered: answered ?? fc.constant(question),
        type: fc.constantFrom('ok', 'fail', 'info'),
      }),
    ),
  );
  const keys = fc.constantFrom([null], ['x', '12', 'a key'], [null, 'x']);
  const moves = fc.array(fc.tuple(fc.nat(3), operation, fc.nat(2)), { minLength: 1 });
  return fc.tuple(keys, moves).map(([names, list]) => played(list, names));
}

type Move = readonly [
  client: number,
  operation: { f: string; asked: unknown; answered: unknown; type: 'ok' | 'fail' | 'info' },
  key: number,
];

/** Builds a history from random moves. Each move invokes an operation, or completes the client's open one. */
function played(moves: readonly Move[], keys: readonly (string | null)[]): RecordedEvent[] {
  const events: RecordedEvent[] = [];
  const clients = ['0', 'client-b', '2', '3'].map((name) => ({
    name,
    lives: 0,
    open: null as Move | null,
  }));
  for (const move of moves) {
    const client = clients[move[0]]!;
    const process =
      client.name === 'client-b' ? `b${client.lives}` : Number(client.name) + 4 * client.lives;
    const [, { f, asked, answered, type }, at] = client.open ?? move;
    const key = keys[at % keys.length]!;
    if (client.open === null) {
      client.open = move;
      events.push({ process, type: 'invoke', f, value: asked, key });
      continue;
    }
    client.open = null;
    if (type === 'info') client.lives++;
    events.push({ process, type, f, value: type === 'ok' ? answered : asked, key });
  }
  return events;
}

export const NOTATIONS: readonly ((history: RecordedHistory) => string)[] = [
  (history) => asSessions(history),
  (history) => serializeHistories([history], 'jsonl'),
  (history) => serializeHistories([history, history], 'jsonl'),
  (history) => serializeHistories([history], 'edn'),
  (history) => serializeHistories([history, history], 'edn'),
  ({ events }) => events.map((event) => `${JSON.stringify(event)}\n`).join(''),
  ({ events }) =>
    events
      .map(({ process, type, f, value }) =>
        ['INFO  jepsen.util -', process, `:${type}`, `:${f}`, JSON.stringify(value)].join(' '),
      )
      .join('\n'),
];

const named = (value: unknown): unknown =>
  typeof value === 'number' || typeof value === 'string' ? value : null;

/** Writes a history as JSON grouped by session, with one transaction per event. */
const asSessions = ({ id, events }: RecordedHistory): string =>
  JSON.stringify({
    id,
    sessions: [0, 1].map((session) =>
      events
        .filter((_, at) => at % 2 === session)
        .map(({ type, key, value }) => [[type === 'ok' ? 'r' : 'w', key ?? 'x', named(value)]]),
    ),
  });
