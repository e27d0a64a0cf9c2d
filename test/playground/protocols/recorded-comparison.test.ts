import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { RECORDED_DURATIONS_S as figures } from '../../../src/playground/protocols/recorded-figures.ts';
import { expect, test } from 'vitest';
import { resolveScenario, scenarioModelCard } from '../../../src/engine/internal.ts';
import type { Mode } from '../../../src/engine/internal.ts';
import { duration, durationRange } from '../../../src/ui/text/format.ts';
import { loadInspectorMessages } from '../../../src/ui/text/inspector/load.ts';
import { PROTOCOL_UI } from '../../../src/playground/protocols/index.ts';
import { root } from '../../cli/command.ts';
import { ms } from '../../engine/runs.ts';
import { CUT_MS, TURN_MS } from '../../recorder/schedule.mjs';

const FOLDER = join(root, 'public/recordings');
const read = (file: string) => readFileSync(join(FOLDER, file), 'utf8');

/** The majority's seconds without writes, in every run that cut the leader off and wrote again. */
const outagesOf = (databases: string): number[] =>
  readdirSync(FOLDER)
    .filter((file) => new RegExp(`^(${databases})-.*-minority\\.json$`).test(file))
    .flatMap((file) => (JSON.parse(read(file)) as { runs: { outageMs: number | null }[] }).runs)
    .flatMap(({ outageMs }) => (outageMs === null ? [] : outageMs / 1000));

const failuresIn = (name: string, side: string) =>
  read(`${name}.jsonl`)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { side?: string; f: string; error?: string; time: number })
    .filter((event) => event.side === side && event.error !== undefined);

test('the figures that Model and limits gives for real databases are those of the recordings', () => {
  const etcd = outagesOf('etcd');
  const refusal = failuresIn('cassandra-quorum-none', 'minority').find(
    ({ error }) => error !== 'timeout',
  )!;
  const reads = failuresIn('cassandra-quorum-none', 'majority').filter(({ f }) => f === 'read');
  expect(figures).toEqual({
    etcdFailover: [Math.floor(Math.min(...etcd)), Math.ceil(Math.max(...etcd))],
    othersFailover: Math.floor(Math.min(...outagesOf('mongodb|zookeeper|redis'))),
    cassandraDetector: Math.round(refusal.time / 1e9 - CUT_MS / 1000),
    // A side's read is one of four kinds of request that take turns.
    cassandraFailedReads: Math.round((reads.length * 4 * TURN_MS) / 1000),
  });
});

test('every request that a cut-off etcd did not answer timed out', () => {
  const failures = failuresIn('etcd-linearizable-minority', 'minority');
  expect(failures).not.toEqual([]);
  for (const { error } of failures) expect(error).toContain('timeout');
});

const words = await loadInspectorMessages('en');
const { raft, dynamo } = words.modelCard;

function comparisonUnder(mode: Mode, changes: Record<string, number | boolean>) {
  const settings = Object.entries(changes).map(([path, value]) => ({ path, value }));
  const resolved = resolveScenario({
    scenario: 'mumbai',
    mode,
    seed: 1,
    settings,
    interventions: [],
  });
  if (!resolved.ok) throw new Error(JSON.stringify(resolved));
  const service = scenarioModelCard(resolved.value).services[0]!;
  return PROTOCOL_UI[service.protocol]!.simulatedFeatures(words, service).recorded;
}

test('Raft is compared by the election timeout in force, and is said to refuse only if it does', () => {
  const failover = (least: number) =>
    raft.recorded.failover({
      least: figures.etcdFailover[0],
      most: figures.etcdFailover[1],
      others: figures.othersFailover,
      timeout: durationRange(ms(least), ms(2 * least)),
    });
  expect(comparisonUnder('cp', {})).toEqual([failover(150), raft.recorded.refusal]);
  expect(comparisonUnder('cp', { asShipped: true })).toEqual([failover(1000)]);
  expect(
    comparisonUnder('cp', {
      'services.main.raft.electionTimeoutMin': ms(5000),
      'services.main.raft.electionTimeoutMax': ms(10_000),
    }),
  ).toContain(failover(5000));
});

test('Dynamo is compared by the detector in force, and is called kinder only if it hedges', () => {
  const { detector, speculation, readFirst } = dynamo.recorded;
  const after = (timeout: number) =>
    detector({ seconds: figures.cassandraDetector, timeout: duration(ms(timeout)) });
  expect(comparisonUnder('tunable', {})).toEqual([after(300), readFirst]);
  expect(comparisonUnder('tunable', { hedgedRequests: true })).toEqual([
    after(500),
    speculation({ seconds: figures.cassandraFailedReads }),
    readFirst,
  ]);
  expect(comparisonUnder('tunable', { hedgedRequests: true, asShipped: true })).toEqual([
    after(18_000),
    readFirst,
  ]);
});
