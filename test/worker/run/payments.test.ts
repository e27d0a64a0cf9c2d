import { expect, test } from 'vitest';
import { SECOND, runOf } from '../../engine/runs.ts';
import { upiScenario } from '../../../src/course/content/systems/upi/scenario.ts';
import { hostOf } from '../../playground/opening/opening-run.ts';

const ADDRESS = 'bank-mumbai:meera';

test('in the UPI payments system, only the replicas of the payment coordinator service display a list of payments', () => {
  const fields = { to: 'bank-bengaluru:divya', amount: 300 };
  const change = { kind: 'act', name: 'pay-to', fields } as const;
  const request = { kind: 'change', key: ADDRESS, change } as const;
  const interventions = [{ kind: 'invoke', at: SECOND, client: 'meera', request } as const];
  const host = hostOf(runOf({ scenario: upiScenario, seed: 1, interventions }));
  host.simulateAhead(50);
  const { summary } = host.frame(2 * SECOND, Infinity);
  const signs = summary?.displayValues ?? [];
  expect(signs.slice(0, 3).map((shown) => shown?.items.length)).toEqual([1, 1, 1]);
  expect(signs.slice(3).every((shown) => shown === null)).toBe(true);
});
