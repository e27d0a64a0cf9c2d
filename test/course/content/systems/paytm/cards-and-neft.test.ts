import { describe, expect, test } from 'vitest';
import { clearingKind } from '../../../../../src/engine/datatypes/clearing/record.ts';
import {
  orderOutboxKind,
  cardTerminalKind,
} from '../../../../../src/engine/datatypes/flow/record.ts';
import type { ServiceCall, DataKind } from '../../../../../src/engine/datatypes/record.ts';
import { ENGINE_REVISION } from '../../../../../src/library.ts';
import type { Scenario } from '../../../../../src/library.ts';
import {
  retryDueCalls,
  retryCallSoon,
  reconcileOutboundCalls,
} from '../../../../../src/engine/protocol/raft/outbound-calls.ts';
import type { OutboundCalls } from '../../../../../src/engine/protocol/raft/outbound-calls.ts';
import { resolveScenario } from '../../../../../src/engine/run/resolve.ts';
import { reconcileAccounts } from '../../../../../src/engine/money/reconciliation.ts';
import {
  A_OFF,
  balancesOf,
  cards,
  neft,
  script,
  threeCityScenario,
  started,
  wallet,
} from './random-runs.ts';
import type { Kinds } from './random-runs.ts';

const without = (kind: DataKind, leftOut: (call: ServiceCall) => boolean): DataKind => ({
  ...kind,
  calls: (content, key) => kind.calls!(content, key).filter((call) => !leftOut(call)),
});

describe('a partitioned card terminal', () => {
  function sales(kinds: Kinds = {}) {
    const run = started(threeCityScenario(cards(5000, 500)), 1, kinds);
    const { act, pay, answers } = script(run);
    act(2000, { kind: 'cut', fibres: A_OFF });
    [501, 500, 500, 500, 499, 2, 1].forEach((amount, i) => pay(4000 + 2500 * i, 'cards-a', amount));
    act(22_000, { kind: 'heal', fibres: A_OFF });
    return { said: answers(30_000), left: balancesOf(run, 'cards') };
  }
  const RIGHT = {
    said: ['partition-limit', 'ok', 'ok', 'ok', 'ok', 'partition-limit', 'ok'],
    left: [3000, 3000, 3000],
  };

  test('approves offline sales only up to its per-sale and total limits', () => {
    expect(sales()).toEqual(RIGHT);
  });

  const isTaking = ({ change }: ServiceCall): boolean =>
    change.kind === 'act' && change.name === 'take';
  test.each<[string, DataKind]>([
    [
      'offline limit too high',
      { ...cardTerminalKind, under: () => cardTerminalKind.under!({ limit: 10_000 }) },
    ],
    [
      'it forgets offline sales',
      without(cardTerminalKind, (call) => isTaking(call) && !call.patience),
    ],
    ['it never reverses refused sales', without(cardTerminalKind, (call) => !isTaking(call))],
    [
      'it resends an offline sale under a new id',
      {
        ...cardTerminalKind,
        calls: (content, key) =>
          cardTerminalKind.calls!(content, key).map((call) =>
            isTaking(call) && !call.patience ? { ...call, id: call.id + 2 } : call,
          ),
      },
    ],
  ])('an injected bug changes which sales are approved or the final balance: %s', (_, buggy) => {
    // The issuer receives and applies the terminal's requests, but its replies are blocked.
    const withRepliesBlocked = (kinds: Kinds) => {
      const run = started(threeCityScenario(cards(5000, 500)), 1, kinds);
      const { act, pay, answers } = script(run);
      const pairs = ['b', 'c'].map((from): [string, string] => [from, 'a']);
      act(2000, { kind: 'block', pairs });
      pay(5000, 'cards-a', 600);
      pay(8000, 'cards-a', 400);
      act(12_000, { kind: 'unblock', pairs });
      return { said: answers(20_000), left: balancesOf(run, 'cards') };
    };
    const right = [RIGHT, { said: ['partition-limit', 'ok'], left: [4600, 4600, 4600] }];
    expect(withRepliesBlocked({})).toEqual(right[1]);
    expect([sales({ terminal: buggy }), withRepliesBlocked({ terminal: buggy })]).not.toEqual(
      right,
    );
  });
});

describe('payment orders by NEFT, India’s batched bank transfer', () => {
  function paid(kinds: Kinds = {}) {
    const run = started(threeCityScenario(neft(1000)), 1, kinds);
    const { act, pay, answers } = script(run);
    const left: number[] = [];
    const look = (at: number): void => {
      answers(at);
      left.push(Math.min(...balancesOf(run, 'neft')));
    };
    pay(2100, 'neft-b', 100);
    act(4500, { kind: 'cut', fibres: A_OFF });
    pay(5000, 'neft-a', 200);
    pay(5100, 'neft-a', 800);
    act(6000, { kind: 'crash', host: 'a' });
    act(7000, { kind: 'restart', host: 'a' });
    act(10_100, { kind: 'heal', fibres: A_OFF });
    for (const at of [3900, 4400, 11_900, 20_000]) look(at);
    const conflicts = reconcileAccounts(run).conflicts.map(({ kind, rupees }) => [kind, rupees]);
    return { said: answers(20_000), left, conflicts };
  }
  const RIGHT = {
    said: ['ok', 'ok', 'ok'],
    left: [1000, 900, 900, 700],
    conflicts: [
      ['declined', 800],
      ['late', 0],
    ],
  };

  test('are accepted despite a partition and a crash, and are settled later if the account has enough money', () => {
    expect(paid()).toEqual(RIGHT);
  });

  test.each<[string, Kinds]>([
    [
      'the sender does not retry submitting an order',
      {
        orders: {
          ...orderOutboxKind,
          calls: (content, key) =>
            orderOutboxKind.calls!(content, key).map((call) => ({
              ...call,
              pauses: [3_600_000_000],
            })),
        },
      },
    ],
    [
      'the clearing centre treats a retried order as a new one',
      {
        clearing: {
          ...clearingKind,
          change: (seen, asked, at) =>
            clearingKind.change(clearingKind.change(seen, asked, at)!, asked, {
              ...at,
              id: at.id! + (JSON.stringify(seen).includes(String(at.id)) ? 1 : 0),
            }),
        },
      },
    ],
    [
      'the clearing centre settles at once instead of in batches',
      { clearing: { ...clearingKind, under: () => clearingKind.under!({ every: 50_000 }) } },
    ],
  ])(
    'an injected bug changes the replies, balances or reconciliation conflicts: %s',
    (_, kinds) => {
      expect(paid(kinds)).not.toEqual(RIGHT);
    },
  );
});

test('a call to another service keeps being retried, even if two retries are requested at the same instant', () => {
  const errands: OutboundCalls = new Map();
  const asked: number[] = [];
  const out = { call: (_: string, __: unknown, attempt: number) => asked.push(attempt) };
  const kernel = { ...out, note: () => undefined } as unknown as Parameters<
    typeof retryDueCalls
  >[2];
  const held = orderOutboxKind.change(
    orderOutboxKind.initial(0),
    { kind: 'pay', amount: 5 },
    { replica: 0, id: 1 },
  )!;
  const [call] = orderOutboxKind.calls!(held, 'neft:one');
  reconcileOutboundCalls(errands, 'neft:one', [call!], 1, 0, kernel);
  retryCallSoon(errands, errands.get(call!.id)!, 0);
  retryCallSoon(errands, errands.get(call!.id)!, 0);
  for (const seconds of [1, 4, 7]) retryDueCalls(errands, seconds * 1_000_000, kernel);
  expect(asked).toEqual([0, 1, 2, 3]);
});

describe('validation of wallet, card and NEFT settings', () => {
  const faultOf = (scenario: Scenario, path: string, value: string | number | boolean) => {
    const run = { scenario, seed: 1, interventions: [], engineRevision: ENGINE_REVISION };
    const resolved = resolveScenario({ ...run, settings: [{ path, value }] });
    return resolved.ok ? null : resolved.problem.path;
  };
  const base = threeCityScenario({ ...wallet({ join: 'merge' }), ...cards(), ...neft() });
  test.each<[string, string | number]>([
    ['services.wallet.keys.wallet.limit', -1],
    ['services.wallet.keys.wallet.limit', 'half'],
    ['services.wallet.keys.wallet.every', 1_000_000],
    ['services.cards-a.keys.cards:one.limit', 'share'],
    ['services.neft.keys.neft:one.limit', 5],
  ])('an invalid value gives a validation error that names its field: %s = %s', (path, value) => {
    expect(faultOf(base, path, value)).toBe(path);
  });

  test('validation rejects a card terminal whose key is not a bank account', () => {
    expect(faultOf(base, 'services.cards-a.keys.cards:one.limit', 0)).toBeNull();
    expect(faultOf(base, 'services.neft-a.keys.neft:one.kind', 'terminal')).toBe(
      'services.neft-a.initial.neft:one',
    );
  });

  test('validation requires all keys of a payment clearing service to have the same batch interval', () => {
    const centre = base.services['neft']!;
    const two = {
      ...centre,
      initial: { ...centre.initial, other: 0 },
      keys: { ...centre.keys, other: { kind: 'clearing' as const } },
    };
    const scenario = { ...base, services: { ...base.services, neft: two } };
    expect(faultOf(scenario, 'services.neft.keys.other.every', '2 s')).toBeNull();
    expect(faultOf(scenario, 'services.neft.keys.other.every', '3 s')).toBe('services.neft.keys');
  });

  test.each([
    ['wallet-a', 'set'],
    ['cards-a', 'add'],
    ['neft-a', 'set'],
  ] as const)(
    'validation rejects an operation that the key’s data type does not support: client %s, operation `%s`',
    (client, kind) => {
      const key = base.clients.find(({ id }) => id === client)!.key!;
      const request = { kind: 'change', key, change: { kind, amount: 5 } } as const;
      const timeline = [{ kind: 'invoke', at: 1000, client, request } as const];
      expect(faultOf({ ...base, timeline }, 'name', 'small')).toBe(
        'timeline.0.request.change.kind',
      );
    },
  );
});
