/** What systems claim to show: the same runs as `systems`, fewer of them. */
import { describe, expect, test } from 'vitest';
import { SYSTEMS, borneOut, createSimulation, resolveScenario } from '../../src/engine/index.ts';
import { ENGINE_REVISION } from '../../src/engine/index.ts';
import { SYSTEM_WORDS } from '../../src/words/all-systems.ts';

test('a range bears three runs in a hundred outside it, one value none', () => {
  const nearly = [...Array.from({ length: 97 }, () => 5), 11, 11, 11];
  expect(borneOut({ range: [0, 10] }, nearly)).toMatchObject({ holds: true, within: 97 });
  expect(borneOut({ range: [0, 10] }, [...nearly.slice(1), 11]).holds).toBe(false);
  expect(borneOut({ range: [5, 5] }, nearly).holds).toBe(false);
  expect(borneOut({ range: [0, 4] }, [3, 3, 9]).holds).toBe(false);
});

test('what seldom happens is held to its mean once there are a hundred runs', () => {
  const claim = { range: [0, 5], mean: [1, 2] } as const;
  expect(borneOut(claim, [0, 0]).holds).toBe(true);
  expect(borneOut(claim, Array<number>(100).fill(0)).holds).toBe(false);
  expect(borneOut(claim, Array<number>(100).fill(1)).holds).toBe(true);
});

/** Of a system with many long runs, those for every day; `prove` makes all. */
const EVERY_DAY: Readonly<Record<string, readonly string[]>> = {
  merging: ['merge', 'shared-out'],
  'upi-evening': ['cut', 'storm-breaker', 'two-phase', 'hasty'],
};

describe.each(SYSTEMS)('$scenario.name', (system) => {
  const { scenario, runs, claims, unmeasured } = system;

  test('resolves, and says each of its claims in every language', () => {
    for (const variant of Object.values(runs)) {
      expect(resolveScenario({ ...variant, seed: 1, engineRevision: ENGINE_REVISION }).ok).toBe(
        true,
      );
    }
    const ids = claims.map(({ id }) => id).toSorted();
    for (const says of Object.values(SYSTEM_WORDS[scenario.name]!)) {
      expect(Object.keys(says.claims ?? {}).toSorted()).toEqual(ids);
    }
  });

  const few = process.env['PROVE'] ? undefined : EVERY_DAY[scenario.name];
  const variants = Object.entries(runs).filter(([name]) => few?.includes(name) ?? true);

  test.each(variants)('%s shows what it claims', (name, variant) => {
    const run = { ...variant, seed: 7, engineRevision: ENGINE_REVISION };
    const simulation = createSimulation(run, { measured: !unmeasured });
    const about = claims
      .filter(({ run }) => run === name)
      .map((claim) => ({ ...claim, at: claim.at ?? scenario.duration }))
      .toSorted((a, b) => a.at - b.at);
    for (const claim of about) {
      simulation.runUntil(claim.at);
      const value = claim.measure(simulation);
      expect.soft(borneOut(claim, [value]), `${claim.id}: ${value}`).toMatchObject({ holds: true });
    }
  });
});
