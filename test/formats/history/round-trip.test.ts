import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { writeHistories } from '../../../src/formats/history/write.ts';
import { historyArbitrary, read } from './history-files.ts';
import { forAll } from '../../for-all.ts';

const RUNS = process.env['PROVE'] ? 5_000 : 500;

test.each(['jsonl', 'edn'] as const)('histories round-trip through %s', (format) => {
  const someHistories = fc.array(historyArbitrary, { minLength: 1, maxLength: 3 });
  forAll(RUNS, someHistories, fc.integer({ min: 1, max: 5_000 }), (histories, piece) => {
    const text = writeHistories(histories, format);
    const records = read(text, {}, piece);
    expect(records.map((record) => (record.kind === 'history' ? record.history : record))).toEqual(
      histories,
    );
  });
});
