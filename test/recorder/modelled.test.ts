import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { measureRecording } from '../../src/tools/histories/formats/recording.ts';
import { root } from '../cli/command.ts';
import { pageAt } from '../docs/pages.ts';
import { modelledHistory } from './modelled.ts';

const recorded = (name: string) => () =>
  readFileSync(join(root, `public/recordings/${name}.jsonl`), 'utf8');

test.each([
  ['CP', () => modelledHistory('cp', 1)],
  ['etcd', recorded('etcd-linearizable-minority')],
  ['AP', () => modelledHistory('ap', 1)],
  ['Cassandra, `ONE`', recorded('cassandra-one-none')],
  ['Tunable', () => modelledHistory('tunable', 1)],
  ['Cassandra, `QUORUM`', recorded('cassandra-quorum-none')],
])('the documented figures for %s are those of its history of the experiment', (name, history) => {
  const { lanes, stale, dirty, lost } = measureRecording(history());
  const answered = lanes.pairs
    .flatMap(({ reads, writes }) => [reads, writes])
    .map((lane) => `${lane.answeredInFault} of ${lane.askedInFault}`);
  const rows = pageAt('test/recorder/README.md')
    .text.split('\n')
    .map((line) => line.split(/ *\| */).slice(1, -1));
  expect(rows).toContainEqual([name, ...answered, stale, dirty, lost].map(String));
});
