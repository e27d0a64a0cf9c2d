/**
 * Checks that importers never silently misread an operation's status. Each test alters a status or adds a field, and
 * expects the correct verdict, an error, or a warning that excuses no wrong pass.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { recordedOperationsOf } from '../../../../src/engine/internal.ts';
import type { RecordedEvent } from '../../../../src/engine/internal.ts';
import { judgeRecord } from '../../../../src/tools/histories/formats/check.ts';
import { isLinearizablePlain } from '../../../engine/checker/search/plain-search.ts';
import { recordedFrom } from '../../../engine/checker/random-histories.ts';
import { read } from './history-files.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';

const RUNS = sized(400, 5000);

type Type = RecordedEvent['type'];
type Fields = Readonly<Record<string, unknown>>;
/** Fields to add to a completion event, and the outcome that they are meant to express. */
type Change = readonly [fields: Fields, meaning: Type];
type Write = (events: readonly RecordedEvent[], changed: number, fields: Fields) => string;

const FOREIGN: readonly Change[] = [
  [{ applied: false }, 'fail'],
  [{ rolledBack: true }, 'fail'],
  [{ code: 503 }, 'info'],
  [{ error: 'disk full' }, 'fail'],
  [{ error: 'none to speak of' }, 'ok'],
];
const JEPSEN: readonly Change[] = [
  ...FOREIGN,
  [{ type: 'fail' }, 'fail'],
  [{ type: 'OK' }, 'ok'],
  [{ type: 'aborted' }, 'fail'],
  [{ status: 'aborted' }, 'fail'],
];
const PORCUPINE: readonly Change[] = [
  ...FOREIGN,
  ...['OK', '', '<nil>', 'Fine', 0].map((Err): Change => [{ Err }, 'ok']),
  ...['ErrMaybe', 'i/o timeout', true].map((Err): Change => [{ Err }, 'info']),
  ...['ErrWrongLeader', 'rejected', { code: 7 }].map((Err): Change => [{ Err }, 'fail']),
  ...[false, 'false', 0].map((Ok): Change => [{ Ok }, 'fail']),
  [{ Success: false }, 'fail'],
  [{ Status: 200 }, 'ok'],
  [{ Status: 503 }, 'info'],
  [{ Ok: false, Err: 'connection reset' }, 'info'],
  [{ Unknown: true }, 'info'],
];

const STATUS = { ok: {}, fail: { Status: 'failed' }, info: { Err: 'ErrMaybe' }, invoke: {} };
const inputOf = ({ f, value }: RecordedEvent) => ({
  Op: f,
  Key: 'k',
  ...(f !== 'get' && { Value: value }),
});
const outputOf = ({ f, type, value }: RecordedEvent, fields: Fields) => ({
  ...(f === 'get' && type === 'ok' && { Value: value }),
  ...STATUS[type],
  ...fields,
});
const lines = (items: readonly object[]): string =>
  items.map((item) => JSON.stringify(item)).join('\n');
const ednOf = (value: unknown): string => (value === null ? 'nil' : JSON.stringify(value));

const withFields = (events: readonly RecordedEvent[], changed: number, fields: Fields) =>
  events.map(({ process, type, f, value }, at) => ({
    process,
    type,
    f,
    value,
    ...(at === changed && fields),
  }));

const asOperations =
  (place: 'Output' | 'Input' | 'beside'): Write =>
  (events, changed, fields) =>
    lines(
      recordedOperationsOf(events).map(({ process, call, end }) => {
        const own = (where: string): Fields => (end === changed && place === where ? fields : {});
        const answer = end < Infinity && {
          Output: outputOf(events[end]!, own('Output')),
          Return: end,
        };
        const Input = { ...inputOf(events[call]!), ...own('Input') };
        return { ClientId: process, Input, Call: call, ...answer, ...own('beside') };
      }),
    );

const FORMATS: readonly (readonly [string, readonly Change[], Write])[] = [
  ['one JSON event per line', JEPSEN, (...all) => lines(withFields(...all))],
  ['one JSON object', JEPSEN, (...all) => JSON.stringify({ id: 'a', events: withFields(...all) })],
  [
    'EDN',
    JEPSEN,
    (...all) =>
      withFields(...all)
        .map((event) => Object.entries(event).map(([name, of]) => `:${name} ${ednOf(of)}`))
        .map((fields) => `{${fields.join(', ')}}`)
        .join('\n'),
  ],
  ['Porcupine operations with the status in Output', PORCUPINE, asOperations('Output')],
  ['Porcupine operations with the status in Input', PORCUPINE, asOperations('Input')],
  ['Porcupine operations with a top-level status', PORCUPINE, asOperations('beside')],
  [
    'Porcupine events',
    PORCUPINE,
    (events, changed, fields) =>
      lines(
        events.map((event, at) => {
          const Kind = event.type !== 'invoke';
          const Value = Kind ? outputOf(event, at === changed ? fields : {}) : inputOf(event);
          return { ClientId: event.process, Kind, Value, Id: event.process };
        }),
      ),
  ],
];

test.each(FORMATS)(
  'in a history written as %s, an unusual reply status never causes a wrong pass, or a wrong violation without a warning',
  async (name, changes, write) => {
    const numbers = fc.array(fc.nat(1_000_000), { minLength: 40, maxLength: 120, size: 'max' });
    const found = new Set<string>();
    await forAll(
      RUNS,
      numbers,
      fc.nat(),
      fc.constantFrom(...changes),
      (ns, which, [fields, meaning]) => {
        const { events } = recordedFrom('kv-append', ns, { lies: 15 });
        const answers = [...events.keys()].filter((at) => events[at]!.type === 'ok');
        fc.pre(answers.length > 1);
        const changed = answers[which % answers.length]!;
        const meant = events.with(changed, { ...events[changed]!, type: meaning });
        const right = isLinearizablePlain('kv-append', '', meant) ? 'ok' : 'violated';
        const records = read(write(events, changed, fields)).map((one) => judgeRecord(one));
        expect(records).toHaveLength(1);
        const [record] = records;
        if (record?.kind !== 'history') found.add('refused');
        else if (record.warnings.length > 0) {
          if (record.judgement.verdict === 'ok') expect(right).toBe('ok');
          found.add('warned');
        } else {
          expect(record.judgement.verdict).toBe(right);
          found.add(right);
        }
      },
    );
    // Every format must produce warnings and both verdicts. Porcupine's `Input` field is never read for a status, so
    // that format need only produce warnings.
    expect([...found]).toEqual(
      expect.arrayContaining(name.endsWith('Input') ? ['warned'] : ['warned', 'ok', 'violated']),
    );
  },
);
