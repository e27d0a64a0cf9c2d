import { expect, test } from 'vitest';
import {
  moneyTotalsOf,
  openPaymentsIn,
  coordinatedPaymentsIn,
} from '../../../src/engine/money/money.ts';
import { simulated } from '../runs.ts';

test('in a retry storm, the displayed payment counts match a recount from the history', () => {
  const simulation = simulated(
    { scenario: 'upi-evening', settings: [{ path: 'strategy', value: 'storm' }], seed: 1 },
    68_000_000,
    { measured: false, notes: true },
  );
  expect(simulation.flows!.seen('switch')).toMatchObject({ checks: [], pending: [] });
  simulation.runUntil(98_000_000);
  const seen = simulation.flows!.seen('switch');
  const late = simulation.history.filter(({ outcome }) => outcome === 'unknown');
  const stages = new Map(coordinatedPaymentsIn(simulation).map(({ id, stage }) => [id, stage]));
  const pending = late.filter(({ id }) => !simulation.flows!.inquiry(id)!.outcome);
  expect(seen.pending).toHaveLength(pending.length);
  expect(seen.endedLate.ok).toBe(late.filter(({ id }) => stages.get(id) === 'paid').length);
  expect(seen.inFlight).toBe(moneyTotalsOf(simulation)!.onTheWay);
  expect(seen.unfinished.slice(0, 3)).toContain(openPaymentsIn(simulation).length);
  expect(seen.checks.length).toBeGreaterThan(10 * seen.requests.length);
  // `seen.checks` lists the status polls of the last second: at most two for each pending payment.
  expect(seen.checks.length).toBeLessThanOrEqual(2 * late.length);
  expect(seen.links.find(({ callee }) => callee === 'bank-bengaluru')!.overdue).toBeGreaterThan(
    100,
  );
});
