import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { outage, runOf, SECOND, simulated } from '../runs.ts';
import { MUMBAI_FIBRES } from '../../../src/engine/scenario/library/mumbai.ts';
import { mumbaiIslandCut } from '../../../src/engine/scenario/library/mumbai-island-cut.ts';
import type { Run } from '../../../src/engine/scenario/types.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';

const RUNS = sized(5, 400);

/** The smallest replication factor at which each level is valid. */
const LEVELS = { ONE: 1, TWO: 2, THREE: 3, QUORUM: 1, ALL: 1 } as const;

const dynamoRuns = fc
  .record({
    mode: fc.constantFrom('ap', 'tunable'),
    n: fc.integer({ min: 1, max: 5 }),
    seed: fc.nat(100_000),
    quorum: fc.constantFrom('strict', 'sloppy'),
    readRepair: fc.constantFrom('off', 'async', 'blocking'),
    levels: fc.tuple(
      fc.constantFrom(...(Object.keys(LEVELS) as (keyof typeof LEVELS)[]), 1, 2, 3, 4, 5),
      fc.constantFrom(...(Object.keys(LEVELS) as (keyof typeof LEVELS)[]), 1, 2, 3, 4, 5),
    ),
    hintWindow: fc.constantFrom(3 * SECOND, 3600 * SECOND),
    stamp: fc.constantFrom('coordinator', 'client'),
    loss: fc.constantFrom(0, 0.03),
    crashes: fc.array(
      fc.record({
        host: fc.constantFrom(...mumbaiIslandCut.hosts.map(({ id }) => id)),
        at: fc.integer({ min: 2 * SECOND, max: 25 * SECOND }),
      }),
      { maxLength: 3 },
    ),
  })
  .map(({ mode, n, seed, levels, loss, crashes, ...rest }): Run => {
    const fit = (level: (typeof levels)[number]): string | number => {
      if (typeof level === 'number') return Math.min(level, n);
      return LEVELS[level] > n ? 'ONE' : level;
    };
    const settings = [
      { path: 'services.main.dynamo.n', value: n },
      { path: 'services.main.read', value: fit(levels[0]) },
      { path: 'services.main.write', value: fit(levels[1]) },
      { path: 'services.main.quorum', value: rest.quorum },
      { path: 'services.main.readRepair', value: rest.readRepair },
      { path: 'services.main.dynamo.hintWindow', value: rest.hintWindow },
      { path: 'services.main.dynamo.timestampSource', value: rest.stamp },
      ...MUMBAI_FIBRES.map(({ id }) => ({ path: `fibres.${id}.loss`, value: loss })),
    ];
    const interventions = crashes.flatMap(({ host, at }) => outage(host, at, at + 3 * SECOND));
    const scenario = 'mumbai-island-cut';
    return runOf({ scenario, mode, settings, seed, interventions });
  });

test('no violation is blamed on clock skew or an injected bug in a run that has neither', async () => {
  let violations = 0;
  await forAll(RUNS, dynamoRuns, (run) => {
    const simulation = simulated(run, 30 * SECOND);
    const measures = simulation.measures();
    violations += measures.violations.length;
    for (const { cause } of measures.violations) expect(['skew', 'bug']).not.toContain(cause.kind);
    for (const { cause } of measures.lostWrites) expect(cause).not.toBe('skew');
  });
  // Guard against a vacuous test: weak modes under a partition must produce violations.
  expect(violations).toBeGreaterThan(RUNS);
}, 600_000);

/**
 * Builds an AP run with `n` replicas per key and no read repair, in which `host` is down for 3 s from time `at`. The
 * hinted handoff window is also 3 s.
 */
function oneCrash(n: number, seed: number, host: string, at: number): Run {
  const settings = [
    { path: 'services.main.dynamo.n', value: n },
    { path: 'services.main.readRepair', value: 'off' },
    { path: 'services.main.dynamo.hintWindow', value: 3 * SECOND },
  ];
  const interventions = outage(host, at, at + 3 * SECOND);
  return runOf({ scenario: 'mumbai-island-cut', mode: 'ap', settings, seed, interventions });
}

test('the loss of a write stored only on a fallback replica is attributed to a concurrent write, not to clock skew', () => {
  const simulation = simulated(oneCrash(4, 40_974, 'vashi', 7_133_673), 11 * SECOND);
  const lost = simulation.measures().lostWrites.find(({ at }) => at === 10_192_923);
  expect(lost).toMatchObject({ key: 'wallet-2', data: 19_728, cause: 'concurrent-lww' });
  const winner = simulation.operation(lost!.replacedBy)!;
  const write = simulation.operation(lost!.version)!;
  expect(winner.finishedIndex).toBeGreaterThan(write.invokedIndex);
});

test('a read that misses a write because a replica crashed is blamed on the crash, not on clock skew', () => {
  const simulation = simulated(oneCrash(2, 97_325, 'vashi', 13_169_549), 17 * SECOND);
  const found = simulation.measures().violations.find(({ at }) => at === 774);
  // Replica 3, one of the key's owners, had crashed, so the write went to a fallback replica as a hint.
  expect(found).toMatchObject({ kind: 'order', cause: { kind: 'crash', replica: 3 } });
  const [seen, missed] = found!.versions.map((version) => simulation.operation(version)!);
  expect(seen!.finishedIndex).toBeLessThan(missed!.invokedIndex);
});

test('a write lost to last-write-wins is reported with the concurrent write that replaced it', () => {
  const simulation = simulated(oneCrash(2, 1, 'andheri', 24_884_552), 29 * SECOND);
  const lost = simulation.measures().lostWrites.find(({ at }) => at === 28_344_940);
  expect(lost).toMatchObject({ data: 19_955, cause: 'concurrent-lww' });
  const [winner, write] = [lost!.replacedBy, lost!.version].map((id) => simulation.operation(id));
  expect(winner!.finishedIndex).toBeGreaterThan(write!.invokedIndex);
});

test('violations are attributed to clock skew when a clock is an hour ahead', () => {
  const run = runOf({
    scenario: {
      ...mumbaiIslandCut,
      timeline: [],
      hosts: mumbaiIslandCut.hosts.map((host, i) =>
        i === 0 ? { ...host, clockOffset: 3600 * SECOND } : host,
      ),
    },
    mode: 'ap',
    settings: [{ path: 'services.main.dynamo.timestampSource', value: 'client' }],
  });
  const simulation = simulated(run, 10 * SECOND);
  const kinds = simulation.measures().violations.map(({ cause }) => cause.kind);
  expect(kinds).toContain('skew');
  expect(kinds).not.toContain('bug');
});
