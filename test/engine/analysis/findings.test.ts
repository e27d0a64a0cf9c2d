import { describe, expect, test } from 'vitest';
import { readingCasesOf, evaluateReading } from '../../../src/engine/internal.ts';
import type { Intervention, Run, Scenario } from '../../../src/engine/internal.ts';
import { findingWarnings } from '../../../src/cli/findings-text.ts';
import { reportText } from '../../../src/cli/text.ts';
import { CLI_WORDS } from '../../../src/cli/text/index.ts';
import { ms, switchTo } from '../runs.ts';
import { changes, pays, reads, reported, triangle } from '../small.ts';

const under = (strategy: string, ...more: Run['settings']) => ({
  settings: [{ path: 'strategy', value: strategy }, ...more],
});
const KABIR = 'bank-delhi:kabir';
const DIVYA = 'bank-bengaluru:divya';
const MEERA = 'bank-mumbai:meera';
const sends = (at: number, from: string, to: string, amount: number): Intervention =>
  changes(at, from.split(':')[1]!, { kind: 'act', name: 'pay-to', fields: { to, amount } }, from);
const machines = (bank: string): string[] => [1, 2, 3].map((n) => `bank-${bank}-${n}`);
const bankToSwitch = (kind: 'block' | 'unblock', at: number, bank: string): Intervention => ({
  kind,
  at: ms(at),
  pairs: machines(bank).flatMap((host) =>
    ['mumbai', 'hyderabad', 'chennai'].map((city): [string, string] => [host, `switch-${city}`]),
  ),
});

describe('the invariant that payments neither create nor destroy money', () => {
  const lostAnswer = [bankToSwitch('block', 2000, 'delhi'), sends(3000, DIVYA, KABIR, 450)];

  test('money created from nothing violates the invariant, even if a bank is down at the end', () => {
    const down = machines('delhi').map((host): Intervention => ({
      kind: 'crash',
      at: ms(14_000),
      host,
    }));
    const { report } = reported('upi', [...lostAnswer, ...down], under('hasty'), 15_000);
    expect(report.money).toMatchObject({ atFirst: 15_000, onAccounts: 15_450, made: 450 });
    expect(report.invariants).toContainEqual({
      name: 'money-conserved',
      promised: true,
      breaches: 450,
    });
    expect(reportText(report, CLI_WORDS.en)).toMatch(/NOT conserved: ₹450 came from nowhere/);
  });

  test('money in transit does not violate the invariant', () => {
    const cut: Intervention = { kind: 'cut', at: ms(2000), fibres: ['bank-delhi-line'] };
    const { report } = reported('upi', [cut, sends(3000, DIVYA, KABIR, 450)], {}, 15_000);
    expect(report.money).toMatchObject({ onAccounts: 14_550, onTheWay: 450, made: 0 });
    expect(report.invariants.map(({ breaches }) => breaches)).toEqual([0, 0]);
  });

  test('money debited after its payment has failed counts as lost, not as in transit', () => {
    const pairs = (hosts: string[]): [string, string][] =>
      hosts.flatMap((from) => machines('delhi').map((to): [string, string] => [from, to]));
    // Find the payment coordinator's leader. The test delays this leader's debit request until a new leader has
    // reversed the payment.
    const leader = reported('upi', [], {}, 3000).simulation;
    const { host } = leader.replicas.find(
      ({ slot, service }) => service === 0 && leader.facts(slot)!.role === 'leader',
    )!;
    const first = leader.scenario.hosts[host]!.id;
    const all = ['mumbai', 'hyderabad', 'chennai'].map((city) => `switch-${city}`);
    const others = all.filter((id) => id !== first);
    const interventions: Intervention[] = [
      { kind: 'hold', at: ms(2900), pairs: pairs([first]) },
      { kind: 'block', at: ms(2900), pairs: pairs(others) },
      sends(3000, KABIR, MEERA, 70),
      { kind: 'pause', at: ms(4000), host: first },
      { kind: 'unblock', at: ms(13_000), pairs: pairs(others) },
      { kind: 'release', at: ms(40_000), pairs: pairs([first]) },
    ];
    const bug = { settings: [{ path: 'services.bank-delhi.raft.bug', value: 'forgets-undos' }] };
    expect(reported('upi', interventions, bug, 45_000).report.money).toMatchObject({
      onTheWay: 0,
      made: -70,
    });
    expect(reported('upi', interventions, {}, 45_000).report.money).toMatchObject({
      onAccounts: 15_000,
      made: 0,
    });
  });

  test.each([
    [5200, [{ account: KABIR, rupees: 200, balance: -200 }]],
    [5000, []],
  ])(
    'cancelling a saga’s credit overdraws the payee only if they spent more than their initial Rs 5000 (spent: Rs %i)',
    (amount, spentCredits) => {
      // The reply to the credit is lost, so the saga cancels the credit. The payee spends the money before the
      // cancellation arrives.
      const interventions: Intervention[] = [
        ...lostAnswer,
        { kind: 'cut', at: ms(5000), fibres: ['bank-delhi-line'] },
        bankToSwitch('unblock', 6000, 'delhi'),
        { kind: 'heal', at: ms(25_000), fibres: ['bank-delhi-line'] },
        sends(27_000, KABIR, MEERA, amount),
      ];
      const { report, simulation } = reported('upi', interventions, under('saga'), 60_000);
      expect(report.money).toMatchObject({ made: 0, spentCredits });
      const spent = { measure: 'cancelledCreditSpent' } as const;
      expect(evaluateReading(spent, simulation).value).toBe(spentCredits[0]?.rupees ?? 0);
      expect(
        readingCasesOf(spent, simulation).flatMap(({ listedCases }) => listedCases),
      ).toMatchObject(
        spentCredits.map(({ account, rupees }) => ({ key: account, amount: rupees })),
      );
      const breaches = amount - 5000;
      expect(report.invariants).toContainEqual({
        name: 'not-below-zero',
        promised: false,
        breaches,
      });
      expect(/a saga has no isolation/.test(reportText(report, CLI_WORDS.en))).toBe(breaches > 0);
    },
  );

  test.each(['saga', 'two-phase', 'growing'])(
    'a payment above the balance is declined and moves no money, with the strategy “%s”',
    (flow) => {
      const { answers, report } = reported(
        'upi',
        [sends(3000, KABIR, MEERA, 5001)],
        under(flow),
        6000,
      );
      expect(answers).toEqual(['declined insufficient']);
      expect(report.money).toMatchObject({ onAccounts: 15_000, made: 0 });
    },
  );
});

describe('the invariants in a run report', () => {
  const scenario: Scenario = triangle(
    { switchable: true, keys: { stock: { kind: 'ledger', join: 'merge' } } },
    {
      duration: ms(3000),
      strategies: {
        overwrite: [{ path: 'services.main.keys.stock.join', value: 'last-writer' }],
        split: [{ path: 'services.main.keys.stock.limit', value: 'share' }],
        vote: [{ path: 'services.main.mode', value: 'cp' }],
      },
      invariants: [
        { name: 'converged', guaranteedIn: ['ap', 'cp'] },
        { name: 'nothing-lost', guaranteedIn: ['ap', 'cp'] },
        { name: 'not-below-zero', guaranteedIn: ['cp', 'split'] },
        { name: 'no-double-spend', guaranteedIn: ['vote'] },
      ],
    },
  );
  const to = (mode: 'ap' | 'cp', at = 1000): Intervention => switchTo(mode, ms(at));
  const overwritten = { path: 'services.main.keys.stock.join', value: 'last-writer' };
  const ALWAYS = ['converged', 'nothing-lost'];

  test.each<[string, Partial<Run>, Intervention[], string[]]>([
    ['in AP mode with default settings', {}, [], ALWAYS],
    ['with a last-writer-wins preset', under('overwrite'), [], ['converged']],
    ['with last-writer-wins set directly', { settings: [overwritten] }, [], ['converged']],
    [
      'with a last-writer-wins preset in CP mode',
      { ...under('overwrite'), mode: 'cp' },
      [],
      [...ALWAYS, 'not-below-zero'],
    ],
    ['with a preset of per-replica shares', under('split'), [], [...ALWAYS, 'not-below-zero']],
    ['with shares but last-writer-wins', under('split', overwritten), [], ['converged']],
    ['after a switch from a CP preset to AP', under('vote'), [to('ap')], ALWAYS],
    ['after a switch to AP and back to CP', { mode: 'cp' }, [to('ap'), to('cp', 2000)], ALWAYS],
    ['after a switch from AP to CP', {}, [to('cp')], ALWAYS],
    [
      'with a CP preset, if the run ends before its switch to AP',
      under('vote'),
      [to('ap', 5000)],
      [...ALWAYS, 'not-below-zero', 'no-double-spend'],
    ],
    ['with a CP preset overridden to AP mode', { ...under('vote'), mode: 'ap' }, [], ALWAYS],
  ])(
    'an invariant is marked as guaranteed only if the run’s mode and settings ensure it throughout: %s',
    (_, run, interventions, expected) => {
      const { invariants } = reported(scenario, interventions, run).report;
      expect(invariants.filter(({ promised }) => promised).map(({ name }) => name)).toEqual(
        expected,
      );
    },
  );

  test('the `not-below-zero` invariant reports the amount by which a wallet is overdrawn', () => {
    const wallet = triangle(
      { mode: 'cp' },
      { invariants: [{ name: 'not-below-zero', guaranteedIn: [] }] },
    );
    const { report } = reported(wallet, [changes(1000, 'east', { kind: 'add', amount: -950 })]);
    expect(report.invariants[0]!.breaches).toBe(50);
  });
});

test('the run report lists each request that was skipped because its client was still waiting for a reply', () => {
  const interventions = [
    pays(1000, 'east', 1),
    reads(1000, 'east'),
    pays(1001, 'east', 2),
    reads(1001, 'west'),
  ];
  const { report } = reported(triangle({ mode: 'cp' }), interventions);
  expect(report.operations.invoked).toBe(2);
  expect(report.skipped).toEqual([
    { client: 'east', atMs: 1000, request: 'check', key: 'stock' },
    { client: 'east', atMs: 1001, request: 'pay', key: 'stock' },
  ]);
  expect(findingWarnings(report, CLI_WORDS.en)).toEqual([
    expect.stringMatching(
      /^Skipped 2 requests.*east's check of stock at 1 s; east's pay of stock at 1\.001 s/,
    ),
  ]);
});
