import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { serializeHistories } from '../../../../src/formats/history/write.ts';
import { historyArbitrary, read } from './history-files.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';

const RUNS = sized(500, 5_000);

test.each(['jsonl', 'edn'] as const)('histories round-trip through %s', async (format) => {
  const someHistories = fc.array(historyArbitrary, { minLength: 1, maxLength: 3 });
  await forAll(RUNS, someHistories, fc.integer({ min: 1, max: 5_000 }), (histories, piece) => {
    const text = serializeHistories(histories, format);
    const records = read(text, {}, piece);
    expect(records.map((record) => (record.kind === 'history' ? record.history : record))).toEqual(
      histories,
    );
  });
});

test('EDN gives times in nanoseconds, as Jepsen does', () => {
  const events = [{ process: 0, type: 'invoke', f: 'read', value: null, key: null }] as const;
  const history = { id: 'timed', model: 'register', init: 0, events, times: [1500] } as const;
  expect(serializeHistories([history], 'edn')).toContain(':time 1500000,');
});
