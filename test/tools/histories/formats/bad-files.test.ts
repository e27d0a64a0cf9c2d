import { describe, expect, test } from 'vitest';
import type { ParsedHistoryRecord } from '../../../../src/tools/histories/formats/record.ts';
import { HistoryFileReader } from '../../../../src/tools/histories/formats/reader.ts';
import { RECORD_LIMITS } from '../../../../src/tools/histories/formats/limits.ts';
import { en } from '../../../../src/ui/text/history-io/en.ts';
import { hi } from '../../../../src/ui/text/history-io/hi.ts';
import { hiLatn } from '../../../../src/ui/text/history-io/hi-latn.ts';
import { historyFileProblemText } from '../../../../src/tools/histories/problem-text.ts';
import { read } from './history-files.ts';

const invoke = '{:process 0, :type :invoke, :f :read, :value nil}';
const ok = '{:process 0, :type :ok, :f :read, :value 1}';
const json = (...events: readonly unknown[]): string => JSON.stringify({ id: 'a', events });
const deep = (open: string, close: string): string => open.repeat(50_000) + close.repeat(50_000);

const BAD: readonly (readonly [what: string, text: string, message: string])[] = [
  ['a blank file', '\n \n', 'Line 1: There is no operation in it.'],
  ['plain prose', 'Dear Asha,\nhow are you?', 'Line 1: This is not a history that we can read.'],
  [
    'only nemesis events',
    '{:process :nemesis, :type :info, :f :start}',
    'Line 1: There is no operation in it.',
  ],
  ['an unclosed vector', `[${invoke}\n${ok}`, 'Line 1: What begins here with [ never ends.'],
  [
    'an unclosed map',
    `${invoke}\n${ok.slice(0, -1)}`,
    'Line 2: What begins here with { never ends.',
  ],
  ['an unclosed string', `${invoke}\n\n{:f "read`, 'Line 3: What begins here with " never ends.'],
  ['an extra closing bracket', `${invoke}\n${ok}}`, 'Line 2: } closes nothing here.'],
  ['mismatched brackets', `[${invoke}\n${ok})`, 'Line 2: ) cannot close the [ of line 1.'],
  ['a key without a value', `${invoke}\n{:process 0, :type}`, 'Line 2: type has no value.'],
  ['a duplicate field', `{:process 0, :process 1}`, 'Line 1: process appears twice'],
  ['null in EDN', `{:process 0, :type :invoke, :f :read, :value null}`, 'Line 1: null is not EDN.'],
  ['a misspelled nil', invoke.replace('nil', 'nl'), 'Line 1: nl is not EDN.'],
  ['deeply nested vectors', deep('[', ']'), 'Line 1: Lists are nested more than 32 deep.'],
  ['nested EDN tags', `#a ${'#a '.repeat(50_000)}`, 'Line 1: Lists are nested more than 32 deep.'],
  [
    'deeply nested EDN discards (#_)',
    `[0 ${'#_ '.repeat(50_000)}`,
    'Line 1: Lists are nested more than 32 deep.',
  ],
  ['nested JSON', `{"events":${deep('[', ']')}}`, 'Line 1: Lists are nested more than 32 deep.'],
  [
    'two concurrent operations by one process',
    `${invoke}\n${invoke}`,
    'Line 2: Process 0 begins an operation while its last one (line 1) is open.',
  ],
  [
    'a completion without an invocation',
    `${invoke}\n${ok}\n${ok}`,
    'Line 3: Process 0 is told “ok” but had asked for nothing.',
  ],
  [
    'a process that continues after an :info completion',
    `${invoke}\n${ok.replace(':ok', ':info')}\n${invoke}`,
    'Line 3: Process 0 goes on after an operation whose outcome is unknown (line 2).',
  ],
  [
    'a read that completes as a write',
    `${invoke}\n${ok.replace(':read', ':write')}`,
    'Line 2: Process 0 asked for read (line 1) and is answered about write.',
  ],
  [
    'a completion for a different key than its invocation',
    `[0 :invoke :read [1 nil]]\n[0 :ok :read [2 nil]]`,
    'Line 2: Process 0 asked for read 1 (line 1) and is answered about read 2.',
  ],
  [
    'an unknown operation',
    `${invoke}\n${ok}\n[1 :invoke :erase nil]`,
    'Line 3: The model register has no operation erase, only read, write.',
  ],
  [
    'an unknown event type',
    '[0 :invoked :read nil]',
    'Line 1: type must be invoke, ok, fail or info, not invoked.',
  ],
  ['an event without a process', '{:type :invoke, :f :read}', 'Line 1: The event has no process.'],
  [
    'a list as a process id',
    '{:process [0], :type :invoke, :f :read}',
    'Line 1: process must be a name or a number, not [0].',
  ],
  ['a 1-value CAS', '[0 :invoke :cas 1]', 'Line 1: cas needs two values, [old, new] here, not 1.'],
  ['a number in place of an event', `[${invoke} 7]`, 'Line 1: 7 is not an event.'],
  [
    'a bank transfer without initial balances',
    '[0 :invoke :transfer {:from 1 :to 2 :amount 5}]',
    'Line 1: A bank needs its initial balances',
  ],
  ['a corrupt log', '0 :invoke :read nil\n0 :o# :read 3', 'Line 2: 0 :o# :read 3 is not an event.'],
  [
    'a truncated line of JSON',
    json([0, 'invoke', 'read', null]).slice(0, -3),
    'Line 1: The text breaks off here.',
  ],
  [
    'truncated pretty-printed JSON',
    JSON.stringify({ id: 'a', events: [] }, null, 2).slice(0, -2),
    'Line 1: This JSON is spread over several lines, and is incomplete.',
  ],
  ['JSON with curly quotes', '{"id": “a”}', 'Line 1: “{"id": “a”}” is not JSON.'],
  ['unrelated JSON', '{"name": "cap-local"}', 'Line 1: This is neither a history nor an event.'],
  [
    'an unknown data model',
    '{"model":"stack","events":[]}',
    'Line 1: There is no model stack. Take one of register,',
  ],
  ['an empty event list', '{"id":"a","events":[]}', 'Line 1: There is no operation in it.'],
  ['a non-list `events`', '{"id":"a","events":5}', 'Line 1: events must be a list, not 5.'],
  [
    'a malformed transaction in `sessions`',
    '{"sessions":[[["w"]]]}',
    'Line 1: sessions.0.0.0 must be ["w" or "r", key, value], not w.',
  ],
  [
    'two concurrent operations by one process, in a one-line JSON history',
    json([0, 'invoke', 'read', null], [0, 'invoke', 'read', null]),
    'Line 1, event 1: Process 0 begins an operation while its last one (event 0) is open.',
  ],
];

const problemOf = (record: ParsedHistoryRecord | undefined) => {
  if (record?.kind !== 'broken') throw new Error(`not refused: ${JSON.stringify(record)}`);
  return record.problem;
};

describe('an invalid history file is rejected with a line number and a reason', () => {
  test.each(BAD)(
    'the importer reports where and why the file is invalid: %s',
    (_, text, message) => {
      for (const piece of [text.length, Math.ceil(text.length / 50)]) {
        const records = read(text, {}, piece);
        expect(records).toHaveLength(1);
        const problem = problemOf(records[0]);
        expect(historyFileProblemText(en, problem)).toContain(message);
        for (const words of [hiLatn, hi]) {
          const sentence = historyFileProblemText(words, problem);
          expect(sentence).toMatch(/[.।]$/);
          expect(sentence).not.toMatch(/undefined|NaN|object Object/);
        }
      }
    },
  );
});

describe('an unreadable line in a history file', () => {
  test('is reported without affecting the file’s other histories', () => {
    const good = json([0, 'invoke', 'read', null]);
    const records = read([good, good.slice(0, 20), good].join('\n'));
    expect(records.map(({ kind, line }) => [kind, line])).toEqual([
      ['history', 1],
      ['broken', 2],
      ['history', 3],
    ]);
  });

  test.each([0, 1, 2])(
    'in a file with one event per line, a single bad line invalidates the whole history (line index: %i)',
    (damaged) => {
      const lines = [
        '{"process":0,"type":"invoke","f":"write","value":1}',
        '{"process":0,"type":"ok","f":"write","value":1}',
        '{"process":1,"type":"invoke","f":"read","value":null}',
      ];
      lines[damaged] = lines[damaged]!.slice(0, 30);
      const records = read(lines.join('\n'));
      expect(records.map(({ kind, line }) => [kind, line])).toEqual([['broken', damaged + 1]]);
    },
  );
});

describe('the streaming history reader, given oversized input', () => {
  const MB = 1_000_000;

  /** Streams `first`, then repeats `piece` up to `length` characters. */
  function readLong(first: string, piece: string, length: number): ParsedHistoryRecord[] {
    const reader = new HistoryFileReader({ name: 'file', format: null, model: null });
    const records = reader.push(first);
    const large = piece.repeat(Math.ceil(MB / piece.length));
    for (let at = 0; at < length; at += large.length) records.push(...reader.push(large));
    return [...records, ...reader.end()];
  }

  test.each([
    ['a 100 MB JSON line', '{"events":[', '[0,"invoke","read",null],', 100 * MB, 'too-long'],
    ['an unclosed 100 MB string', '[{:f "', 'read ', 100 * MB, 'too-long'],
    ['a 100 MB comment line', ';', 'read ', 100 * MB, 'too-long'],
    ['1 MB of bad events', '', '{:process :a, :type :fail, :f :read}', MB, 'completes-nothing'],
  ] as const)(
    'reports just one problem, however large the bad input is: %s',
    (_, first, piece, length, kind) => {
      const records = readLong(first, piece, length);
      expect(records).toHaveLength(1);
      expect(problemOf(records[0])).toMatchObject({ kind, line: 1 });
    },
  );

  test('rejects a history that has more events than the limit allows', () => {
    const event = '[0 :invoke :read nil]\n[0 :ok :read 1]\n';
    const records = readLong('', event, (RECORD_LIMITS.events / 2 + 1) * event.length);
    expect(problemOf(records[0])).toMatchObject({
      kind: 'too-many',
      line: RECORD_LIMITS.events + 1,
    });
  });
});
