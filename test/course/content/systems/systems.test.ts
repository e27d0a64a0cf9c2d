import { describe, expect, test } from 'vitest';
import { BUILT_IN_SYSTEMS } from '../../../../src/course/content/systems/index.ts';
import { resolveScenario, setupName } from '../../../../src/engine/internal.ts';
import { checkClaim, distinctSetups, measureClaims } from '../../../../src/course/model.ts';
import { runOfSystem } from '../../../../src/engine/systems/runs.ts';
import { UPI_SYSTEM } from '../../../../src/course/content/systems/upi/index.ts';
import { oneIn, sample } from '../../../tiers.ts';

test('a metric may miss its expected range in 3 of 100 runs, but must always match an expected exact value', () => {
  const nearly = [...Array.from({ length: 97 }, () => 5), 11, 11, 11];
  expect(checkClaim({ range: [0, 10] }, nearly)).toMatchObject({ holds: true, within: 97 });
  expect(checkClaim({ range: [0, 10] }, [...nearly.slice(1), 11]).holds).toBe(false);
  expect(checkClaim({ range: [5, 5] }, nearly).holds).toBe(false);
  expect(checkClaim({ range: [0, 4] }, [3, 3, 9]).holds).toBe(false);
});

test('a system’s claim about a metric’s mean is checked only if there are at least 100 runs', () => {
  const claim = { range: [0, 5], mean: [1, 2] } as const;
  expect(checkClaim(claim, [0, 0]).holds).toBe(true);
  expect(checkClaim(claim, Array<number>(100).fill(0)).holds).toBe(false);
  expect(checkClaim(claim, Array<number>(100).fill(1)).holds).toBe(true);
});

/**
 * CI measures half of each system's runs, and a quarter for these systems, whose runs are long. It also plays every
 * demo, in test/course/systems/demo-endings.test.ts.
 */
const LONG = ['adaptive', 'big-billion-days', 'whatif'];

describe.each(BUILT_IN_SYSTEMS)('the $scenario.name system', (system) => {
  const { claims } = system;

  test('the settings for each of its expected results yield a valid scenario', () => {
    for (const setup of distinctSetups(claims)) {
      expect(resolveScenario(runOfSystem(system, setup, 1)).ok).toBe(true);
    }
  });

  const setups = distinctSetups(claims).map((setup) => [setupName(setup), setup] as const);

  const inCi = oneIn(LONG.includes(system.scenario.name) ? 4 : 2);

  test.each(sample(setups, inCi))(
    'in the run %s, every metric is within its expected range',
    (_, setup) => {
      const values = measureClaims(system, setup, 7);
      expect(values.size).toBeGreaterThan(0);
      for (const [id, value] of values) {
        const claim = claims.find((one) => one.id === id)!;
        expect.soft(checkClaim(claim, [value]), `${id}: ${value}`).toMatchObject({ holds: true });
      }
    },
  );
});

test('a system’s expected result fails its check if the fault that it depends on never occurs', () => {
  // The fault is triggered by a two-phase commit prepare. Removing `strategy` turns two-phase commit off.
  const { strategy: _, ...claim } = UPI_SYSTEM.claims[0]!;
  const system = {
    ...UPI_SYSTEM,
    scenario: { ...UPI_SYSTEM.scenario, duration: 3_500_000 },
    claims: [claim],
  };
  expect(checkClaim(claim, [...measureClaims(system, claim, 1).values()]).holds).toBe(false);
});
