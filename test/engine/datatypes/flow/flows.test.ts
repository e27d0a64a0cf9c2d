import { describe, expect, test } from 'vitest';
import { simulateRun } from '../../../../src/cli/report.ts';
import { paymentsOf } from '../../../../src/engine/datatypes/flow/record.ts';
import type { FlowStage, FlowTable } from '../../../../src/engine/datatypes/flow/table.ts';
import * as named from '../../../../src/engine/datatypes/flow/tables.ts';
import { DATA_KINDS } from '../../../../src/engine/datatypes/index.ts';
import { parseScenario, normalizeRunSpelling } from '../../../../src/engine/internal.ts';
import type {
  Change,
  Intervention,
  KeySettings,
  Run,
  Scenario,
} from '../../../../src/engine/internal.ts';
import { assignAtPath } from '../../../../src/engine/scenario/assign.ts';
import { checkFlow } from '../../../../src/engine/scenario/references/flows.ts';
import type { ServiceSettings } from '../../../../src/engine/scenario/types.ts';
import { problemText } from '../../../../src/ui/text/problems.ts';
import { en } from '../../../../src/ui/text/problems/en.ts';
import { hiLatn } from '../../../../src/ui/text/problems/hi-latn.ts';
import { hi } from '../../../../src/ui/text/problems/hi.ts';
import { threeCityScenario } from '../../../course/content/systems/paytm/random-runs.ts';
import { blockage, ms, partition, runOf, update } from '../../runs.ts';

const ASHA = 'near:asha';
const RAVI = 'far:ravi';
const FLOW = 'services.shop.keys.near.flow';
const raft = { checkQuorum: false };

const bank = (host: string, key: string): ServiceSettings => ({
  mode: 'cp',
  hosts: [host],
  initial: { [key]: 1000 },
  keys: { [key]: { kind: 'account' } },
  raft,
});

/** A scenario with the payment coordinator and the payer's bank on host a, and the payee's bank on host b. */
function shop(keys: KeySettings, timeline: Intervention[] = [], more = {}): Scenario {
  const services: Scenario['services'] = {
    shop: {
      mode: 'cp',
      hosts: ['a'],
      initial: { [ASHA]: 0, [RAVI]: 0 },
      keys: { near: keys, far: keys },
      raft,
    },
    near: bank('a', ASHA),
    far: bank('b', RAVI),
    ...more,
  };
  const scenario = threeCityScenario(services);
  // Round-trip through JSON to remove shared references, as reading a file would.
  return JSON.parse(
    JSON.stringify({ ...scenario, duration: ms(25_000), clients: [scenario.clients[0]], timeline }),
  );
}
const own = (flow: FlowTable): KeySettings => ({ kind: 'flow', flow });

const asks = (at: number, change: Change): Intervention => update(ms(at), 'shop', ASHA, change);
const pays = (at: number, amount: number): Intervention =>
  asks(at, { kind: 'act', name: 'pay-to', fields: { to: RAVI, amount } });

const PAYMENTS = [pays(1000, 100), pays(3000, 200), pays(6500, 300)];
const CUT = partition(['ab', 'bc'], ms(2000), ms(12_000));
const REPLIES_LOST = blockage([['b', 'a']], ms(2000), ms(12_000));

const runWith = (scenario: Scenario): Run => runOf({ scenario, seed: 1 });

function played(scenario: Scenario) {
  const { simulation, report } = simulateRun(runWith(scenario), null);
  return {
    simulation,
    hash: report.traceHash,
    answers: simulation.history.map(({ outcome, why }) => why ?? outcome),
    stages: paymentsOf(simulation.held(0, ASHA)!).map(({ stage }) => stage),
    balances: [simulation.held(1, ASHA)!.data, simulation.held(2, RAVI)!.data],
    breaches: report.invariants.find(({ name }) => name === 'money-conserved')!.breaches,
  };
}

function outbox(sending: FlowStage = {}, stages: FlowTable['stages'] = {}): FlowTable {
  return {
    request: 'pay-to',
    calls: {
      debit: { act: 'take' },
      credit: { act: 'give', party: 'payee' },
      refund: { act: 'undo', of: 'debit' },
    },
    start: 'taking',
    stages: {
      taking: { call: ['debit'], onOk: 'sending', onDeclined: 'refused' },
      sending: { call: ['credit'], reply: 'ok', onOk: 'paid', onDeclined: 'refunding', ...sending },
      refunding: { call: ['refund'], onOk: 'returned' },
      paid: { reply: 'ok' },
      returned: { reply: 'returned' },
      refused: { reply: 'insufficient' },
      ...stages,
    },
  };
}

describe('multi-step payments while the payee’s bank is partitioned', () => {
  const dualWrite = outbox(
    { timeout: ms(800), onTimeout: 'abandoned' },
    { abandoned: { reply: 'ok' } },
  );

  test('an outbox acknowledges each payment at once and delivers every credit after the partition heals', () => {
    expect(played(shop(own(outbox()), [...PAYMENTS, ...CUT]))).toMatchObject({
      answers: ['ok', 'ok', 'ok'],
      stages: ['paid', 'paid', 'paid'],
      balances: [400, 1600],
      breaches: 0,
    });
  });

  test('with a dual write, which abandons the credit on timeout, every payment is acknowledged but money is lost', () => {
    expect(played(shop(own(dualWrite), [...PAYMENTS, ...CUT]))).toMatchObject({
      answers: ['ok', 'ok', 'ok'],
      stages: ['paid', 'abandoned', 'abandoned'],
      balances: [400, 1100],
      breaches: 500,
    });
    expect(played(shop(own(dualWrite), PAYMENTS)).breaches).toBe(0);
  });

  test('a payment is refunded if it would exceed the limit on money that is acknowledged but not yet credited', () => {
    const limited = (limit: object): FlowTable => ({
      ...outbox({ atRisk: true }),
      limit: { ...limit, onExceeded: 'refunding' },
    });
    const answers = (limit: object) =>
      played(shop(own(limited(limit)), [...PAYMENTS, ...CUT])).answers;
    expect(answers({ total: 500 })).toEqual(['ok', 'ok', 'ok']);
    expect(answers({ total: 499 })).toEqual(['ok', 'ok', 'returned']);
    expect(answers({ each: 100 })).toEqual(['ok', 'returned', 'returned']);
  });

  test('a timed-out call to a bank gets a fresh timeout when the payment retries it', () => {
    const again = { call: ['credit'], timeout: ms(800), onOk: 'paid', onDeclined: 'refunding' };
    const twice = outbox(
      { ...again, onTimeout: 'again' },
      { again: { ...again, onTimeout: 'refunding' } },
    );
    const { stages } = played(shop(own(twice), [...PAYMENTS, ...CUT]));
    expect(stages).toEqual(['paid', 'returned', 'returned']);
  });
});

test('the money-conservation check flags a saga that refunds the payer on timeout although the payee was credited', () => {
  const wrong = outbox({ timeout: ms(800), onTimeout: 'refunding' });
  expect(played(shop(own(wrong), [...PAYMENTS, ...REPLIES_LOST]))).toMatchObject({
    balances: [900, 1600],
    breaches: 500,
  });
  expect(played(shop(own(outbox()), [...PAYMENTS, ...REPLIES_LOST])).breaches).toBe(0);
});

test.each(['payments', 'saga', 'two-phase'] as const)(
  'the built-in transaction type “%s” behaves the same when it is defined inline in the scenario',
  (kind) => {
    const timeline = [...PAYMENTS, ...CUT];
    expect(played(shop(own(DATA_KINDS[kind].flow!), timeline)).hash).toBe(
      played(shop({ kind }, timeline)).hash,
    );
  },
);

test('the built-in transaction definitions (`FlowTable`) pass the same validation as user-defined ones', () => {
  const {
    UPI_FLOW,
    SAGA_FLOW,
    REFUND_ON_TIMEOUT_FLOW,
    TWO_PHASE_COMMIT_FLOW,
    CARD_TERMINAL_FLOW,
    ORDER_OUTBOX_FLOW,
  } = named;
  for (const table of [
    UPI_FLOW,
    SAGA_FLOW,
    REFUND_ON_TIMEOUT_FLOW,
    TWO_PHASE_COMMIT_FLOW,
    CARD_TERMINAL_FLOW,
    ORDER_OUTBOX_FLOW,
  ])
    expect(checkFlow(table, '')).toBeNull();
});

describe('a checkout saga that reserves an item from a stock ledger, then charges for it', () => {
  const item = { service: 'stock', key: 'phones' };
  const checkout: FlowTable = {
    request: 'pay',
    calls: {
      reserve: { act: 'take', ...item, amount: 1 },
      charge: { act: 'take', key: RAVI },
      release: { act: 'undo', of: 'reserve', ...item },
    },
    start: 'reserving',
    stages: {
      reserving: { call: ['reserve'], onOk: 'charging', onDeclined: 'sold-out' },
      charging: { call: ['charge'], onOk: 'sold', onDeclined: 'releasing' },
      releasing: { call: ['release'], onOk: 'unpaid' },
      sold: { reply: 'ok' },
      unpaid: { reply: 'returned' },
      'sold-out': { reply: 'insufficient' },
    },
  };
  const store = (mode: 'cp' | 'ap', limit = {}) => ({
    stock: {
      mode,
      hosts: ['a', 'c'],
      initial: { phones: 2 },
      keys: { phones: { kind: 'ledger', join: 'merge', ...limit } },
    },
  });
  const buys = (at: number, amount: number) => asks(at, { kind: 'pay', amount });

  test.each(['cp', 'ap'] as const)(
    'an unpaid order’s item returns to stock, even after a later order has changed the stock (mode %s)',
    (mode) => {
      const orders = [buys(3000, 5000), buys(6500, 100), buys(20_000, 100), buys(22_000, 100)];
      const run = played(shop(own(checkout), [...orders, ...CUT], store(mode)));
      expect(run).toMatchObject({
        stages: ['unpaid', 'sold', 'sold', 'sold-out'],
        balances: [1000, 800],
        breaches: 0,
      });
      expect([3, 4].map((slot) => run.simulation.held(slot, 'phones')!.data)).toEqual([0, 0]);
    },
  );

  test('fails validation if the ledger has a spending limit, because the saga would bypass that limit', () => {
    expect(parseScenario(shop(own(checkout), [], store('ap', { limit: 1 })))).toMatchObject({
      problem: { kind: 'not-served', path: `${FLOW}.calls.reserve` },
    });
  });

  test('an undo cancels a withdrawal from the ledger even if the undo arrives first', () => {
    const { initial, change, join } = DATA_KINDS.ledger;
    const take = { kind: 'act', name: 'take', fields: { amount: 1 } } as const;
    const undone = change(
      initial(2),
      { kind: 'act', name: 'undo', fields: { of: 7 } },
      { id: 8, replica: 0 },
    )!;
    const taken = change(initial(2), take, { id: 7, replica: 1 })!;
    expect([taken.data, undone.data, join!(taken, undone).data]).toEqual([1, 2, 2]);
    expect(change(undone, take, { id: 7, replica: 0 })).toBeNull();
  });
});

describe('validation reports the path and kind of each error in a transaction definition (`FlowTable`)', () => {
  function problemOf(path: string, value: unknown) {
    const scenario = shop(own(outbox()));
    assignAtPath(scenario, `${FLOW}.${path}`, value as string);
    const parsed = parseScenario(JSON.parse(JSON.stringify(scenario)));
    return parsed.ok ? null : parsed.problem;
  }

  test.each<[path: string, value: unknown, kind: string, at?: string]>([
    ['start', 'constructor', 'unknown-reference'],
    ['stages.sending.onOk', 'payed', 'unknown-reference'],
    ['stages.sending.call.0', 'gift', 'unknown-reference'],
    ['stages.sending.onOk', undefined, 'missing'],
    ['stages.sending.onDeclined', undefined, 'missing'],
    ['stages.sending.call', undefined, 'missing'],
    ['stages.paid.reply', undefined, 'missing'],
    ['stages.sending.timeout', '1 s', 'contradicts'],
    ['stages.sending.backoff', [1], 'out-of-range', 'stages.sending.backoff.0'],
    ['stages.refunding.onOk', 'sending', 'endless'],
    ['stages.refunding.onOk', 'refunding', 'endless'],
    ['calls.refund.of', undefined, 'missing'],
    ['calls.refund.of', 'refund', 'unknown-reference'],
    ['calls.refund.party', 'payee', 'contradicts'],
    ['calls.debit.of', 'credit', 'contradicts'],
    ['calls.credit.service', 'near', 'not-served', 'calls.credit'],
    ['calls.credit.act', 'order', 'not-served', 'calls.credit'],
    ['request', 'pay', 'contradicts', 'calls.credit.party'],
    ['onCancel', 'sending', 'contradicts'],
    ['limit', { total: 5, onExceeded: 'refused' }, 'contradicts'],
    [
      'calls',
      Object.fromEntries(Array.from({ length: 17 }, (_, i) => [`c${i}`, { act: 'take' }])),
      'too-large',
    ],
  ])(
    'validation fails when the field %s is set to %j (error: %s)',
    (path, value, kind, at = path) => {
      expect(problemOf(path, value)).toMatchObject({ kind, path: `${FLOW}.${at}` });
    },
  );

  test('a key must have a transaction definition if and only if its type is `flow`', () => {
    for (const keys of [{ kind: 'flow' }, { kind: 'saga', flow: outbox() }] as const)
      expect(parseScenario(shop(keys))).toMatchObject({ problem: { path: FLOW } });
  });

  test.each([en, hiLatn, hi])(
    'the error message names the path and the bad value (language %#)',
    (words) => {
      const sentence = (path: string, value: string): string => {
        const problem = problemOf(path, value)!;
        return problemText(words, { ...problem, field: problem.path });
      };
      expect(sentence('stages.refunding.onOk', 'sending')).toMatch(
        /refunding\.onOk .*“sending”.*backoff/,
      );
      expect(sentence('calls.credit.service', 'near')).toMatch(
        /credit: .*“near”.*“far:ravi”.*give/,
      );
      expect(sentence('start', 'takin')).toMatch(/start: .*stage.*“takin”.*taking, sending/);
    },
  );
});

test('in a multi-step payment’s definition, the names of stages and calls ignore letter case and surrounding spaces', () => {
  const typed = outbox({ call: ['Credit'], onOk: ' PAID' });
  expect(normalizeRunSpelling(runWith(shop(own(typed))))).toEqual(runWith(shop(own(outbox()))));
});
