/** Tests that recorded histories keep their verdicts when the importer has to infer their model and initial value. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RecordedHistory } from '../../../src/engine/index.ts';
import { judgeRecord } from '../../../src/formats/history/check.ts';
import { writeHistories } from '../../../src/formats/history/write.ts';
import { read, readOne } from './history-files.ts';

const folder = new URL('../../../../shared/histories/', import.meta.url);
const isThere = existsSync(folder);
if (!isThere) console.log('skipped: ../../shared/histories is absent');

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
  writeHistories([history], 'edn').replace(/^;;.*\n/, '');

test.runIf(isThere).each([
  ['etcd-even.jsonl', asLog],
  ['knossos-even.jsonl', asEdn],
  ['kv-c10.jsonl', asEdn],
])(
  'converting a history back to its original file format does not change its first violating event: %s',
  (name, write) => {
    const lines = readFileSync(new URL(name, folder), 'utf8').trim().split('\n');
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
