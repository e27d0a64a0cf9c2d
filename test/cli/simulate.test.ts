import { cpSync, mkdirSync, readFileSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import type { BatchReport } from '../../src/cli/batch.ts';
import type { RunReport } from '../../src/cli/report.ts';
import { BUILT_IN } from '../../src/library.ts';
import { command, commandProcess, commandJson, root } from './command.ts';
import { scratchFolder } from './scratch.ts';
import { runs } from './many-runs.ts';

const { folder } = scratchFolder();
beforeAll(() => command(['simulate', '--list']));

const CUT = ['simulate', 'mumbai-island-cut'];
const timeless = (report: RunReport): RunReport => ({ ...report, wallMs: 0 });

test('--list prints the built-in scenarios', async () => {
  const list = await commandJson<{ name: string; durationMs: number }[]>('simulate', '--list');
  expect(list.slice(0, 12).map(({ name, durationMs }) => [name, durationMs])).toEqual([
    ['mumbai', 60_000],
    ['mumbai-island-cut', 60_000],
    ['india', 60_000],
    ['india-dc-cut', 60_000],
    ['trains', 60_000],
    ['merging', 60_000],
    ['upi', 120_000],
    ['upi-evening', 300_000],
    ['paytm', 90_000],
    ['whatif', 60_000],
    ['monsoon-2023', 180_000],
    ['cassandra-india', 60_000],
  ]);
  const { stdout } = await command(['simulate', '--list']);
  const names = BUILT_IN.map(({ name }) => name);
  expect(list.map(({ name }) => name)).toEqual(names);
  expect(stdout.split('\n').map((line) => line.split(/\s/)[0])).toEqual([...names, '']);
});

describe('the `simulate` command with a single run', () => {
  test('prints a report with the documented fields and consistent totals', async () => {
    const report = await commandJson<RunReport>(...CUT, '--mode', 'cp', '--seed', '3');
    expect(Object.keys(report)).toEqual([
      'scenario',
      'mode',
      'seed',
      'engineRevision',
      'simulatedMs',
      'wallMs',
      'events',
      'traceHash',
      'operations',
      'outcomes',
      'availability',
      'consistency',
      'latencyMs',
      'messages',
      'invariants',
      'reasons',
      'metrics',
      'readings',
      'link',
      'warnings',
    ]);
    expect(report).toMatchObject({
      scenario: 'mumbai-island-cut',
      mode: 'cp',
      seed: 3,
      simulatedMs: 60_000,
    });
    expect(report.traceHash).toMatch(/^[0-9a-f]{16}$/);
    const { invoked, ok, declined, failed, unknown } = report.operations;
    expect(ok + declined + failed + unknown).toBe(invoked);
    const { sent, delivered, lost } = report.messages;
    expect(lost).toBeGreaterThan(0);
    expect(delivered + lost).toBeLessThanOrEqual(sent);
    expect(sent - delivered - lost, 'still in flight at the end').toBeLessThan(200);
    expect(Object.keys(report.availability.byPlace)).toEqual([
      'nariman-point',
      'worli',
      'bkc',
      'andheri',
      'vashi',
    ]);
    expect(report.availability.byPlace[report.availability.worstPlaceName!]).toBe(
      report.availability.worstPlace,
    );
    const { violations, violationsByCause } = report.consistency;
    expect(Object.values(violationsByCause).reduce((sum, count) => sum + count, 0)).toBe(
      violations,
    );
    expect(report.metrics['raft.firstLeaderMs']).toBeGreaterThan(0);
    expect(report.link).toMatch(/^1\.[A-Za-z0-9_-]+$/);
  });

  test('gives the same report when rerun with the same seed or from the run’s share link', async () => {
    const first = await commandJson<RunReport>(...CUT, '--mode', 'ap', '--seed', '11');
    const second = await commandJson<RunReport>(...CUT, '--mode', 'ap', '--seed', '11');
    expect(timeless(second)).toEqual(timeless(first));
    const linked = await commandJson<RunReport>('simulate', first.link!);
    expect(timeless(linked)).toEqual(timeless(first));
    const other = await commandJson<RunReport>(...CUT, '--mode', 'ap', '--seed', '12');
    expect(other.traceHash).not.toBe(first.traceHash);
  });

  test('stops at --until and applies --set', async () => {
    const short = await commandJson<RunReport>(...CUT, '--until', '2s');
    expect(short.simulatedMs).toBe(2000);
    const silent = await commandJson<RunReport>(
      ...CUT,
      '--until',
      '2s',
      '--set',
      'fibres.harbour.loss=1',
    );
    expect(silent.messages.lost).toBeGreaterThan(short.messages.lost);
  });

  test('--as-shipped applies the default settings of real databases such as Cassandra', async () => {
    const ours = await commandJson<RunReport>(...CUT, '--mode', 'tunable');
    expect(ours).not.toHaveProperty('asShipped');
    const shipped = await commandJson<RunReport>(...CUT, '--mode', 'tunable', '--as-shipped');
    expect(shipped).toMatchObject({ asShipped: true, asShippedExcept: [] });
    // With Cassandra's defaults, replicas take 18 s to detect the partition, which lowers availability.
    expect(shipped.availability.overall!).toBeLessThan(ours.availability.overall! - 0.02);
    const linked = await commandJson<RunReport>('simulate', shipped.link!);
    expect(timeless(linked)).toEqual(timeless(shipped));
    const own = ['--set', 'services.main.dynamo.timestampSource=coordinator'];
    const { stdout, stderr } = await command([...CUT, '--mode', 'ap', '--as-shipped', ...own]);
    expect(stderr).toBe('');
    expect(stdout).toMatch(
      /^defaults +as etcd.* but its own services\.main\.dynamo\.timestampSource$/m,
    );
  });

  test('--strategy applies a strategy and includes it in the share link', async () => {
    const trains = ['simulate', 'trains', '--until', '30s'];
    const waiting = await commandJson<RunReport>(...trains, '--strategy', 'wait');
    const guessing = await commandJson<RunReport>(...trains, '--strategy', 'guess');
    expect([waiting.mode, guessing.mode]).toEqual(['cp', 'ap']);
    // Even without a partition, the `wait` strategy is slower, because it contacts other replicas first.
    expect(waiting.latencyMs.read.p50!).toBeGreaterThan(2 * guessing.latencyMs.read.p50!);
    const again = ['simulate', waiting.link!, '--until', '30s'];
    expect(await commandJson<RunReport>(...again)).toMatchObject({
      mode: 'cp',
      traceHash: waiting.traceHash,
    });
    // When replaying a share link, --strategy overrides the mode and the preset that the link contains.
    const other = await commandJson<RunReport>(...again, '--strategy', 'guess');
    expect(other.traceHash).toBe(guessing.traceHash);
    const name = 'no-older-than-told';
    expect(other.invariants).toContainEqual({ name, promised: false, breaches: 0 });
    const honest = await commandJson<RunReport>(...trains, '--strategy', 'say-how-old');
    expect(honest.invariants).toContainEqual({ name, promised: true, breaches: 0 });
    const unknown = await command([...trains, '--strategy', 'hope']);
    expect([unknown.code, unknown.stderr]).toEqual([
      2,
      'strategy: there is no strategy called “hope”. Choose from: wait, guess, say-how-old.\n',
    ]);
  });

  test('prints a human-readable report without --json', async () => {
    const { code, stdout, stderr } = await command(CUT);
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toContain('linearizable (as if there were one copy)');
    expect(stdout).toMatch(/^convergence +replicas converged \d+ ms after the repair$/m);
    expect(stdout).toMatch(/^link +1\.[A-Za-z0-9_-]+$/m);
  });

  test('reports "no operations to check" for a run without operations, rather than linearizable', async () => {
    const { stdout } = await command(['simulate', 'mumbai', '--until', '12s']);
    expect(stdout).toMatch(/^consistency +no operations to check$/m);
    expect(stdout).toMatch(
      /^convergence +replicas agree on all writes up to \d+(\.\d{1,3})? s$|replicas still differ at the end$/m,
    );
  });
});

describe('simulate --runs', () => {
  test('aggregates the same results as single runs with consecutive seeds', async () => {
    const many = await runs(
      'mumbai-island-cut',
      3,
      '--mode',
      'ap',
      '--seed',
      '5',
      '--until',
      '15s',
    );
    const singles = await Promise.all(
      ['5', '6', '7'].map((seed) =>
        commandJson<RunReport>(...CUT, '--mode', 'ap', '--seed', seed, '--until', '15s'),
      ),
    );
    const events = singles.map((report) => report.events).sort((a, b) => a - b);
    expect(many).toMatchObject({ scenario: 'mumbai-island-cut', mode: 'ap', runs: 3 });
    expect(many).not.toHaveProperty('asShipped');
    expect(many.metrics['events']).toMatchObject({
      count: 3,
      min: events[0],
      p50: events[1],
      max: events[2],
      mean: (events[0]! + events[1]! + events[2]!) / 3,
    });
    expect(Object.keys(many.metrics)).toEqual(
      expect.arrayContaining([
        'operations.ok',
        'availability.byPlace.worli',
        'consistency.violationsByCause.cut',
        'latencyMs.read.p50',
      ]),
    );
    const reads = singles.map((report) => report.latencyMs.read.p99!);
    expect(many.pooled['latencyMs.read']!.max).toBeGreaterThanOrEqual(Math.max(...reads));
  });

  test('excludes null values from the statistics', async () => {
    const many = await runs('mumbai', 2, '--until', '1s');
    expect(many.metrics['availability.overall']).toBeUndefined();
    expect(many.pooled['latencyMs.read']).toBeNull();
    expect(many.metrics['raft.firstLeaderMs']!.count).toBe(2);
  });
});

describe('simulate: exported files', () => {
  type FileEvent = [number, string, string, number | number[] | null, string];

  async function historyOf(
    mode: string,
  ): Promise<{ model: string; init: number; events: FileEvent[] }> {
    const file = join(folder, `${mode}.jsonl`);
    await commandJson<RunReport>(...CUT, '--mode', mode, '--history', file);
    const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
    expect(lines).toHaveLength(1);
    return JSON.parse(lines[0]!) as { model: string; init: number; events: FileEvent[] };
  }

  /** Counts forks: a fork occurs when two successful updates start from the same version of a key. */
  function forks(events: readonly FileEvent[]): number {
    const seen = events
      .filter(([, type, f]) => type === 'ok' && f === 'update')
      .map(([, , , value, key]) => `${key} ${(value as number[])[0]}`);
    return seen.length - new Set(seen).size;
  }

  test('--history writes a well-formed history', async () => {
    const { model, init, events } = await historyOf('cp');
    expect([model, init]).toEqual(['update-register', 0]);
    const open = new Map<number, FileEvent>();
    const gone = new Set<number>();
    for (const event of events) {
      const [process, type, f, value, key] = event;
      expect(gone.has(process), 'a process must have no event after an `info` result').toBe(false);
      const invoke = open.get(process);
      if (type === 'invoke') {
        expect(invoke).toBeUndefined();
        open.set(process, event);
        continue;
      }
      expect(invoke?.slice(2, 3)).toEqual([f]);
      expect(invoke?.[4]).toBe(key);
      if (type === 'ok' && f === 'update') expect((value as number[])[1]).toBe(invoke?.[3]);
      if (type === 'info') gone.add(process);
      open.delete(process);
    }
    expect(forks(events)).toBe(0);
  });

  test('a history exported in AP mode shows a fork: two successful updates that replaced the same version', async () => {
    expect(forks((await historyOf('ap')).events)).toBeGreaterThan(0);
  });

  test('--trace writes Chrome trace events and does not change the run', async () => {
    const file = join(folder, 'trace.json');
    const plain = await commandJson<RunReport>(...CUT, '--until', '12s');
    const traced = await commandJson<RunReport>(...CUT, '--until', '12s', '--trace', file);
    expect(timeless(traced)).toEqual(timeless(plain));
    const { traceEvents } = JSON.parse(readFileSync(file, 'utf8')) as {
      traceEvents: {
        name: string;
        ph: string;
        ts?: number;
        dur?: number;
        args?: { fate?: string };
      }[];
    };
    const cuts = traceEvents.filter(({ name }) => name.startsWith('cut:'));
    expect(cuts.map(({ ts, dur }) => [ts, dur])).toEqual(
      Array.from({ length: 3 }, () => [10_000_000, 2_000_000]),
    );
    const messages = traceEvents.filter(({ args }) => args?.fate !== undefined);
    expect(messages).toHaveLength(plain.messages.sent);
    for (const { dur } of traceEvents.filter(({ ph }) => ph === 'X')) {
      expect(dur).toBeGreaterThanOrEqual(0);
    }
  });
});

test('two CLI commands started concurrently in a fresh clone both succeed and share one cached bundle', async () => {
  const clone = join(folder, 'clone');
  mkdirSync(join(clone, 'node_modules'), { recursive: true });
  for (const name of readdirSync(join(root, 'node_modules'))) {
    if (name !== '.cache')
      symlinkSync(join(root, 'node_modules', name), join(clone, 'node_modules', name));
  }
  for (const name of ['src', 'test', 'package.json', 'package-lock.json', 'tsconfig.json']) {
    cpSync(join(root, name), join(clone, name), { recursive: true });
  }
  const both = await Promise.all([1, 2].map(() => commandProcess(['simulate', '--list'], clone)));
  const [first, second] = both;
  expect(first).toMatchObject({ code: 0, stderr: '' });
  expect(second).toEqual(first);
  const cached = readdirSync(join(clone, 'node_modules/.cache/cap-local'));
  expect(cached.filter((name) => name.endsWith('.mjs'))).toHaveLength(1);
  expect(cached.filter((name) => name.startsWith('build-'))).toEqual([]);
});

describe('the named metrics (`readings`) in the output of `simulate`', () => {
  test('a report includes the common metrics and those of its system, keyed by name', async () => {
    const { readings, availability, latencyMs, consistency } = await commandJson<RunReport>(
      'simulate',
      'trains',
      '--strategy',
      'guess',
    );
    expect(readings).toMatchObject({
      availability: availability.overall,
      p50: latencyMs.read.p50,
      'stale-reads': consistency.staleReads,
      'north-availability': null,
    });
  });

  test('--readings limits a batch to the named metrics without changing their values', async () => {
    const batch = [...CUT, '--runs', '2', '--until', '15s'];
    const full = await commandJson<BatchReport>(...batch);
    const few = await commandJson<BatchReport>(...batch, '--readings', 'Availability, p99');
    expect(few).toEqual({
      ...full,
      metrics: {
        'readings.availability': full.metrics['availability.overall'],
        'readings.p99': full.metrics['readings.p99'],
      },
    });
  });

  test('rejects an unknown metric name and lists the valid ones', async () => {
    const { code, stderr } = await command([...CUT, '--readings', 'speed']);
    expect([code, stderr]).toEqual([
      2,
      '--readings is one of availability, p50, p99, longestOutage, lostWrites, recoveryPoint, splitBrainTime, not "speed".\n',
    ]);
  });
});
