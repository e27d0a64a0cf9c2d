import { expect, test } from 'vitest';
import { runOf, SECOND, simulated, update } from '../runs.ts';
import { parseScenario } from '../../../src/engine/internal.ts';
import type { Intervention, Scenario, Setting, Simulation } from '../../../src/engine/internal.ts';
import { parentOperationId } from '../../../src/engine/model.ts';
import { moneyTotalsOf, openPaymentsIn } from '../../../src/engine/money/money.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { upiScenario } from '../../../src/course/content/systems/upi/scenario.ts';

const PAID_AT = 3 * SECOND;
const LINE = 'bank-bengaluru-line';

const pays = update(PAID_AT, 'meera', 'bank-mumbai:meera', {
  kind: 'act',
  name: 'pay-to',
  fields: { to: 'bank-bengaluru:divya', amount: 300 },
});

function played(
  until: number,
  interventions: readonly Intervention[] = [],
  scenario: Scenario = upiScenario,
  settings: Setting[] = [],
): Simulation {
  const all = [pays, ...interventions];
  return simulated({ scenario, settings, seed: 5, interventions: all }, until);
}

const balance = (simulation: Simulation, key: string): number | null | undefined => {
  const service = Object.keys(upiScenario.services).indexOf(key.split(':')[0]!);
  const slot = simulation.replicas.find((replica) => replica.service === service)!.slot;
  return simulation.held(slot, key)?.data;
};
const balances = (simulation: Simulation) => [
  balance(simulation, 'bank-mumbai:meera'),
  balance(simulation, 'bank-bengaluru:divya'),
];

test('a payment debits the payer’s bank, credits the payee’s, and succeeds', () => {
  const simulation = played(PAID_AT + SECOND);
  const [payment] = simulation.history;
  expect(payment).toMatchObject({ outcome: 'ok', service: 'switch' });
  expect(balances(simulation)).toEqual([4700, 5300]);
  const serving = played(PAID_AT + SECOND / 10)
    .flights(SECOND)
    .map(({ serves }) => serves);
  expect(serving.filter((id) => id !== 0).every((id) => id === payment!.id)).toBe(true);
});

test('idle clients do not change a payment’s timing', () => {
  const idle = Array.from({ length: 20 }, (_, i) => ({
    ...upiScenario.clients[1]!,
    id: `idle-${i}`,
  }));
  const alone = played(PAID_AT + SECOND).history[0]!;
  const among = played(PAID_AT + SECOND, [], {
    ...upiScenario,
    clients: [...upiScenario.clients, ...idle],
  });
  expect(among.history[0]!.finishedAt).toBe(alone.finishedAt);
});

test('a payment stays atomic if any replica of its coordinator crashes partway through', () => {
  for (const after of [60_000, 90_000, 120_000, 150_000]) {
    for (const host of ['switch-mumbai', 'switch-hyderabad', 'switch-chennai']) {
      const crash: Intervention = { kind: 'crash', at: PAID_AT + after, host };
      const simulation = played(PAID_AT + 30 * SECOND, [crash]);
      const [mine, theirs] = balances(simulation);
      expect([
        [5000, 5000],
        [4700, 5300],
      ]).toContainEqual([mine, theirs]);
    }
  }
});

test('a payment to a partitioned bank stays in transit and completes after the partition heals', () => {
  const cut: Intervention = { kind: 'cut', at: SECOND, fibres: [LINE] };
  const heal: Intervention = { kind: 'heal', at: 40 * SECOND, fibres: [LINE] };
  const during = played(30 * SECOND, [cut, heal]);
  expect(during.history[0]).toMatchObject({ outcome: 'unknown', why: 'timed-out' });
  expect(moneyTotalsOf(during)).toMatchObject({ onTheWay: 300, made: 0 });
  expect(openPaymentsIn(during)).toHaveLength(1);
  during.runUntil(110 * SECOND);
  expect(moneyTotalsOf(during)).toMatchObject({ onTheWay: 0, made: 0 });
  expect(openPaymentsIn(during)).toEqual([]);
  expect(balances(during)).toEqual([4700, 5300]);
});

test('a payment with insufficient funds is declined and moves no money', () => {
  const poor = structuredClone(upiScenario);
  poor.services['bank-mumbai']!.initial['bank-mumbai:meera'] = 100;
  const simulation = played(PAID_AT + SECOND, [], poor);
  expect(simulation.history[0]).toMatchObject({ outcome: 'declined' });
  expect(balances(simulation)).toEqual([100, 5000]);
});

test('a payment’s id can be recovered from the id of its call to a bank', () => {
  const { history, replicas } = played(PAID_AT + SECOND);
  const bank = replicas.find(({ service }) => service === 1)!;
  expect(parentOperationId(bank.protocol.held(bank.state!, 'bank-mumbai:meera').id)).toBe(
    history[0]!.id,
  );
});

test('validation rejects a payment coordinator in AP mode, an unknown bank and an unknown payee', () => {
  const refused = (change: (scenario: Scenario) => void): string => {
    const scenario = structuredClone(upiScenario);
    change(scenario);
    const parsed = parseScenario(scenario);
    return parsed.ok ? 'taken' : parsed.problem.path;
  };
  expect(refused(() => {})).toBe('taken');
  expect(refused(({ services }) => (services['switch']!.mode = 'ap'))).toBe('services.switch.mode');
  expect(refused(({ services }) => (services['switch']!.initial['bank-pune:anil'] = 0))).toBe(
    'services.switch.initial.bank-pune:anil',
  );
  const toNobody = structuredClone(pays);
  Object.assign(toNobody.request, {
    change: { kind: 'act', name: 'pay-to', fields: { to: 'bank-pune:anil', amount: 1 } },
  });
  expect(refused(({ timeline }) => timeline.push(toNobody))).toBe(
    'timeline.0.request.change.fields.to',
  );
});

test('the engine refuses to switch the payment coordinator to AP mode, or to load a payment to a non-bank account', () => {
  const simulation = played(SECOND);
  const at = 2 * SECOND;
  expect(
    simulation.intervene({ kind: 'switch', at, service: 'switch', mode: 'ap' }),
  ).not.toBeNull();
  const purse = structuredClone(upiScenario);
  purse.services['switch']!.initial['purse'] = 100;
  const toPurse = structuredClone(pays);
  Object.assign(toPurse.request, {
    change: { kind: 'act', name: 'pay-to', fields: { to: 'purse', amount: 1 } },
  });
  purse.timeline.push(toPurse);
  expect(parseScenario(purse)).toMatchObject({
    ok: false,
    problem: { path: 'timeline.0.request.change.fields.to' },
  });
});

test('two-phase commit aborts if a bank is unreachable', () => {
  const cut: Intervention = { kind: 'cut', at: SECOND, fibres: [LINE] };
  const settings = [{ path: 'services.switch.keys.bank-.kind', value: 'two-phase' }];
  const { history } = played(PAID_AT + 10 * SECOND, [cut], upiScenario, settings);
  expect(history[0]).toMatchObject({ outcome: 'declined', why: 'returned' });
  const owes = structuredClone(upiScenario);
  owes.services['bank-bengaluru']!.initial['bank-bengaluru:divya'] = -400;
  expect(balances(played(PAID_AT + SECOND, [], owes))).toEqual([4700, -100]);
});

test('a share link preserves a payment’s payee', () => {
  const run = runOf({ scenario: upiScenario, seed: 5, interventions: [pays] });
  const none = { prefixHash: null, firstContradiction: null, language: null };
  const link = encodeLink({ run, playhead: PAID_AT, ...none });
  const read = decodeLink(link.ok ? link.value : '');
  expect(read.ok && read.value.run.interventions).toEqual([pays]);
});
