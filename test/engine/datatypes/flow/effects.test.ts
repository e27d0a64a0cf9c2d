/** Tests that metrics and call traces show which of a saga's calls took effect on other services. */
import { expect, test } from 'vitest';
import { simulateRun } from '../../../../src/cli/report.ts';
import { parseScenario } from '../../../../src/library.ts';
import type { Intervention, Run, Simulation } from '../../../../src/library.ts';
import { evaluateReading } from '../../../../src/engine/reading/evaluate.ts';
import type { OperationFilter } from '../../../../src/engine/reading/types.ts';
import { microservicesScenario } from '../../../../src/course/content/systems/microservices/scenario.ts';
import { ms, partition, runOf, simulated } from '../../runs.ts';

const scenario = {
  ...microservicesScenario,
  duration: ms(12_000),
  clients: microservicesScenario.clients.slice(0, 2),
};

/** `client` orders food at 1 s, and the saga calls the kitchen at 6 s. Client Kabir's dish is sold out. */
function order(client: string, strategy: string | null, ...faults: Intervention[]): Run {
  const change = { kind: 'pay', amount: 200 } as const;
  const request = { kind: 'change', key: `pay:${client}`, change } as const;
  return runOf({
    scenario,
    settings: strategy ? [{ path: 'strategy', value: strategy }] : [],
    interventions: [{ kind: 'invoke', at: ms(1000), client, request }, ...faults],
  });
}
const off = (callee: string) => partition([`${callee}-line`], ms(3000), ms(8000));
const count = (run: Simulation, filter: OperationFilter) =>
  evaluateReading({ measure: 'requests', ...filter }, run).value;
const callsOf = (run: Simulation) => Object.values(run.flows!.seen('desk').trails)[0]!.calls;

test('a saga stage with a delay stays in progress for that time, then makes its call', () => {
  const waiting = simulated(order('meera', null), ms(5900));
  expect(callsOf(waiting).map(({ name }) => name)).toEqual(['save', 'charge']);
  expect(count(waiting, { stage: 'cooking' })).toBe(1);
  expect(evaluateReading({ measure: 'inProgress' }, waiting).value).toBe(1);
  const [, charge, cook] = callsOf(simulated(order('meera', null)));
  expect(Math.floor((cook!.askedAt - charge!.answer!.at) / ms(100))).toBe(50);
});

test('when the network loses a saga’s call, the call eventually takes effect only if retries are enabled', () => {
  const unfed = { applied: ['charge'], notApplied: ['cook'] };
  const once = simulated(order('meera', 'dual-write', ...off('kitchen')));
  expect(count(once, unfed)).toBe(1);
  expect(callsOf(once)[2]).toMatchObject({ effect: 'none', attempts: 1 });
  const retried = simulated(order('meera', null, ...off('kitchen')));
  expect([count(retried, unfed), count(retried, { applied: ['cook'] })]).toEqual([0, 1]);
});

test('a compensated saga step counts as not applied, and a step whose service has crashed counts as undetermined', () => {
  const either = (run: Simulation) =>
    [{ applied: ['charge'] }, { notApplied: ['charge'] }].map((filter) => count(run, filter));
  expect(either(simulated(order('kabir', null)))).toEqual([0, 1]);
  expect(
    either(simulated(order('meera', null, { kind: 'crash', at: ms(3000), host: 'pay' }))),
  ).toEqual([0, 0]);
});

test.each([
  ['no-key', 1, 4600],
  [null, 0, 4800],
])(
  'a retried call charges the customer twice only if it has no idempotency key (preset: %s, duplicate charges: %i)',
  (strategy, twice, balance) => {
    const slow = {
      kind: 'set',
      at: ms(1001),
      path: 'fibres.pay-line.extra',
      value: ms(600),
    } as const;
    const run = simulated(order('meera', strategy, slow));
    expect(count(run, { duplicated: ['charge'] })).toBe(twice);
    expect(
      evaluateReading({ measure: 'stored', service: 'pay', key: 'pay:meera' }, run).value,
    ).toBe(balance);
  },
);

test('the money conservation check passes for a normal order and fails if a refund is lost', () => {
  const breaches = (run: Run) =>
    simulateRun(run, null).report.invariants.find(({ name }) => name === 'money-conserved')!
      .breaches;
  expect(breaches(order('meera', null))).toBe(0);
  expect(breaches(order('kabir', 'refund-once', ...off('pay')))).toBeGreaterThan(0);
});

test('validation rejects the `idempotent` setting on any data type other than `account`', () => {
  const orders = {
    ...scenario.services['orders'],
    keys: { 'pay:': { kind: 'ledger', idempotent: false } },
  };
  expect(parseScenario({ ...scenario, services: { ...scenario.services, orders } })).toMatchObject({
    problem: { kind: 'contradicts', path: 'services.orders.keys.pay:.idempotent' },
  });
});
