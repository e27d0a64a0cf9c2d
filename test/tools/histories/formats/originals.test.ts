/** Tests that recorded histories keep their verdicts when the importer has to infer their model and initial value. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RecordedHistory } from '../../../../src/library.ts';
import { judgeRecord } from '../../../../src/tools/histories/formats/check.ts';
import { serializeHistories } from '../../../../src/formats/history/write.ts';
import { read, readOne } from './history-files.ts';
import { hasHistory, historyFile } from '../../../histories/files.ts';

const ednOf = (value: unknown): string =>
  Array.isArray(value)
    ? `[${value.map(ednOf).join(' ')}]`
    : value === null
      ? 'nil'
      : JSON.stringify(value);

const asLog = ({ events }: RecordedHistory): string =>
  events
    .map(
      ({ process, type, f, value }) =>
        `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${ednOf(value)}`,
    )
    .join('\n');

const asEdn = (history: RecordedHistory): string =>
  serializeHistories([history], 'edn').replace(/^;;.*\n/, '');

test.runIf(hasHistory('etcd-even')).each([
  ['etcd-even', asLog],
  ['knossos-even', asEdn],
  ['kv-c10', asEdn],
])(
  'converting a history back to its original file format does not change its first violating event: %s',
  (name, write) => {
    const lines = readFileSync(historyFile(name), 'utf8').trim().split('\n');
    const verdicts = lines.map((line) => {
      const { id, firstBad } = JSON.parse(line) as { id: string; firstBad: number | null };
      const [record] = read(write(readOne(line)));
      const judged = judgeRecord(record!);
      const found = judged.kind === 'history' ? judged.judgement.firstBad : judged;
      expect(judged, id).not.toMatchObject({ unknownBecause: 'initial' });
      return [id, found, firstBad];
    });
    expect(verdicts.filter(([, found, known]) => found !== known)).toEqual([]);
  },
);
