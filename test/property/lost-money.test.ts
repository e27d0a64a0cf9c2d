import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LATE_HINT_LOSS } from '../engine/late-hint-loss.ts';
import { outage, pay, runOf, SECOND, simulated } from '../engine/runs.ts';
import { amountOf, createSimulation, mumbai } from '../../src/engine/index.ts';
import type { Intervention, Run } from '../../src/engine/index.ts';
import { replayedDifferences } from '../../src/engine/internal.ts';
import { revisionWarnings } from '../../src/cli/revision-warnings.ts';
import { CLI_WORDS } from '../../src/i18n/cli/index.ts';

const WALLET = 'wallet';
const FIBRES = mumbai.fibres.map(({ id }) => id);
const CUTS = mumbai.cuts.map(({ fibres }) => fibres);
const WRITE_ONE: Run['settings'] = [{ path: 'services.main.write', value: 1 }];

const cut = (at: number, fibres: string[]): Intervention => ({ kind: 'cut', at, fibres });
const heal = (at: number, fibres = FIBRES): Intervention => ({ kind: 'heal', at, fibres });
const crashBriefly = (at: number, host: string) => outage(host, at, at + SECOND);

function played(planned: readonly Intervention[], settings: Run['settings'] = [], seed = 1) {
  const interventions = planned.toSorted((a, b) => a.at - b.at);
  const run = { scenario: 'mumbai', mode: 'ap', settings, seed, interventions } as const;
  const simulation = createSimulation({ ...run, engineRevision: 2 });
  simulation.runUntil(60 * SECOND);
  const { history } = simulation;
  // Skip the run if a payment's outcome is unknown, since it may or may not have taken effect.
  if (history.some(({ outcome }) => outcome === 'unknown')) return null;
  const balances = simulation.replicas.map(({ slot }) => simulation.held(slot, WALLET)?.data);
  expect(new Set(balances).size).toBe(1);
  const amounts = new Map(
    history.map(({ id, op }) => [id, op.f === 'update' ? amountOf(op.change) : 0]),
  );
  const sum = (all: readonly number[]) => all.reduce((total, id) => total + amounts.get(id)!, 0);
  const paid = history.filter(({ outcome }) => outcome === 'ok').map(({ id }) => id);
  const lost = simulation.measures().lostWrites;
  expect(600 - balances[0]!).toBe(sum(paid) - sum(lost.map(({ version }) => version)));
  return { balance: balances[0]!, causes: lost.map(({ cause }) => cause) };
}

test('an acknowledged payment affects the final balance if and only if it is not reported as lost', () => {
  const ids = (all: readonly { id: string }[]) => fc.constantFrom(...all.map(({ id }) => id));
  // Cluster the times just after whole seconds, so that several payments often interact within one partition.
  const moment = fc
    .tuple(fc.integer({ min: 1, max: 6 }), fc.nat(30_000))
    .map(([second, later]) => second * SECOND + later);
  const payment = fc.tuple(moment, ids(mumbai.clients), fc.integer({ min: 1, max: 9 }));
  const settings = fc.constantFrom<Run['settings']>(
    [],
    ...[2, 3].map((value) => [...WRITE_ONE, { path: 'services.main.read', value }]),
  );
  let losses = 0;
  const check = fc.property(
    fc.array(payment, { minLength: 3, maxLength: 12 }),
    fc.array(fc.tuple(moment, fc.constantFrom(...CUTS)), { minLength: 1, maxLength: 2 }),
    fc.option(fc.tuple(moment, ids(mumbai.hosts))),
    settings,
    fc.nat(1_000_000),
    (payments, cuts, crash, numbers, seed) => {
      const planned = [
        ...cuts.map((one) => cut(...one)),
        ...payments.map((one) => pay(...one)),
        ...(crash ? crashBriefly(...crash) : []),
        heal(10 * SECOND),
      ];
      losses += played(planned, numbers, seed)?.causes.length ?? 0;
    },
  );
  fc.assert(check, { numRuns: 60 });
  expect(losses).toBeGreaterThan(20);
});

test('a payment is not reported as lost if a newer version on a crashed replica’s disk includes it', () => {
  const planned = [
    cut(1 * SECOND, CUTS[1]!),
    pay(2 * SECOND, 'ravi', 100),
    pay(3 * SECOND, 'asha', 200),
    pay(4 * SECOND, 'ravi', 50),
    ...crashBriefly(5 * SECOND, 'andheri'),
    heal(8 * SECOND),
  ];
  expect(played(planned)).toEqual({ balance: 450, causes: ['concurrent-lww'] });
});

test('a payment made during a partition is not lost when its client retries it through another replica', () => {
  const settings = [
    { path: 'services.main.read', value: 1 },
    { path: 'services.main.write', value: 3 },
    { path: 'services.main.quorum', value: 'sloppy' },
    { path: 'clients.asha.retries', value: 3 },
    { path: 'clients.asha.retryAfter', value: 300_000 },
  ];
  const planned = [
    cut(1 * SECOND, CUTS[0]!),
    pay(1 * SECOND + 1, 'asha', 100),
    pay(1 * SECOND + 2, 'ravi', 50),
    { kind: 'move', at: 1_200_000, client: 'asha', host: 'bkc' } as const,
    heal(8 * SECOND),
  ];
  expect(played(planned, settings)).toEqual({ balance: 450, causes: [] });
});

test('a lost write is not blamed on a crash unless the crash erased that write', () => {
  const planned = [
    cut(1 * SECOND, CUTS[0]!),
    pay(2 * SECOND, 'asha', 100),
    pay(2 * SECOND + 50_000, 'ravi', 200),
    cut(3 * SECOND, ['coast-road']),
    heal(4 * SECOND, ['dadar-sion-rail', 'harbour']),
    ...crashBriefly(6 * SECOND, 'nariman-point'),
    pay(8 * SECOND, 'asha', 50),
    heal(10 * SECOND),
  ];
  expect(played(planned)).toEqual({ balance: 350, causes: ['concurrent-lww'] });
});

test('a payment is reported as lost if its last copy gives way to a hint of a lost payment', () => {
  const run = LATE_HINT_LOSS;
  expect(played(run.interventions, [], run.seed)?.causes).toHaveLength(2);
  const changesSince = (engineRevision: number) =>
    revisionWarnings(
      { run: { ...run, engineRevision }, playhead: 30 * SECOND },
      CLI_WORDS.en,
    ).join();
  expect(changesSince(5)).toContain('after a late hint counts as lost');
  expect(changesSince(6)).toBe('');
});

const OVERLAPPING = [
  pay(2_003_263, 'kabir', 2),
  pay(2_022_144, 'lata', 8),
  pay(2_024_065, 'meera', 1),
  pay(2_070_467, 'divya', 4),
];

test('a payment is not lost if one that had read it is stored after every replica has replaced it', () => {
  const run = runOf({ scenario: 'india', mode: 'tunable', seed: 15, interventions: OVERLAPPING });
  const simulation = simulated(run, 4 * SECOND);
  const { lostWrites } = simulation.measures();
  const lost = lostWrites.map(({ version }) => amountOf(simulation.operation(version).op.change));
  expect(simulation.held(0, WALLET).data).toBe(lost.reduce((a, b) => a + b, 600 - 15));
  expect(simulation.requests.measurer.foundLostWrites.items).toEqual(lostWrites);
  expect(revisionWarnings({ run: { ...run, engineRevision: 6 } }, CLI_WORDS.en).join()).toContain(
    'if a later write builds on it',
  );
});

test('an old run that ends while a loss is pending warns that it is counted differently', () => {
  const run = runOf({ scenario: 'india', mode: 'tunable', seed: 15, interventions: OVERLAPPING });
  const simulation = simulated(run, 2 * SECOND);
  while (!simulation.measures().pendingLosses && simulation.now < 3 * SECOND)
    simulation.runUntil(simulation.nextAt());
  expect(simulation.measures().retractedLosses).toBeUndefined();
  const scenario = { ...simulation.scenario, duration: simulation.now };
  expect(replayedDifferences({ ...run, engineRevision: 6 }, scenario, 0)).toEqual([
    'retracted-loss',
  ]);
});

test.each([
  ['mumbai', 'ap'],
  ['mumbai', 'tunable'],
  ['india', 'tunable'],
])(
  'under heavy traffic, the lost writes are those that the balance lacks (%s, %s)',
  (scenario, mode) => {
    const settings = [{ path: 'traffic', value: 'heavy' }];
    const simulation = simulated({ scenario, mode, settings }, 4 * SECOND);
    const last = simulation.held(0, WALLET).id;
    simulation.runUntil(5 * SECOND);
    const kept = new Set();
    for (let id = last; id; id = simulation.operation(id).seen.id) kept.add(id);
    const lost = new Set(simulation.measures().lostWrites.map(({ version }) => version));
    const paid = simulation.history
      .filter(({ op, outcome }) => op.f === 'update' && op.key === WALLET && outcome === 'ok')
      .flatMap(({ id, finishedAt }) => (finishedAt < 3 * SECOND ? id : []));
    expect(paid.filter((id) => lost.has(id)).length).toBeGreaterThan(20);
    expect(paid.filter((id) => lost.has(id) === kept.has(id))).toEqual([]);
    const logged = simulation.requests.measurer.foundLostWrites.items.map(({ version }) => version);
    expect(new Set(logged).size).toBe(logged.length);
  },
);
