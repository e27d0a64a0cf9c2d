import { describe, expect, test } from 'vitest';
import { en } from '../../../src/i18n/history-io/en.ts';
import { operationNotation } from '../../../src/i18n/history-io/explanation-text.ts';
import { edn, judged, read } from './history-files.ts';

const namesOf = (text: string) => judged(text).isolation!.anomalies.map(({ name }) => name);
/** Formats each transaction as an EDN completion event, with no process and no invocation event. */
const completed = (...transactions: string[]): string =>
  transactions
    .map((steps) => {
      const [, type = 'ok', rest] = /^(fail|info)? ?(.*)$/.exec(steps)!;
      return `{:type :${type}, :value [${rest}]}\n`;
    })
    .join('');

describe('importing the abbreviated transaction syntax of Jepsen’s Elle checker', () => {
  test('accepts a missing :f, a read without a value, and nil for an empty transaction', () => {
    const text = [
      '{:process 0, :type :invoke, :value [[:append :x 4]]}',
      '{:process 0, :type :ok, :value [[:append :x 4]]}',
      '{:process 1, :type :invoke, :f :txn, :value nil}',
      '{:process 1, :type :ok, :f :txn, :value nil}',
      '{:process 1, :type :invoke, :f nil, :value [[:r :x]]}',
      '{:process 1, :type :ok, :f nil, :value [[:r :x]]}',
    ].join('\n');
    expect(namesOf(text)).toEqual(['G-single-realtime']);
  });

  test.each([
    ['[:append :x 4]', '[:r :x nil]'],
    ['[:w :x 4] [:w :y 4]', '[:r :x nil]'],
  ])(
    'a history with no invocation events is checked by process order only, not by real time: %s',
    (write, stale) => {
      const by = (reader: number) => edn(`0 ok txn [${write}]`, `${reader} ok txn [${stale}]`);
      expect(judged(by(1))).toMatchObject({
        judgement: { verdict: 'unknown' },
        unknownBecause: 'no-real-time',
        isolation: { holds: 'strong-session-serializable' },
        warnings: [{ kind: 'no-invocations' }],
      });
      expect(namesOf(by(0))).toEqual(['G-single-process']);
    },
  );

  test('two completions by one process before the first invocation make an excerpt', () => {
    const text = edn('0 ok txn [[:w 1 1]]', '0 ok txn [[:w 1 3]]', '0 invoke txn [[:w 1 2]]');
    expect(read(text)).toMatchObject([
      { warnings: [{ kind: 'begins-late', parameters: { n: 2 } }] },
    ]);
  });
});
