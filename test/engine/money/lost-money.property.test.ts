import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { outage, pay, SECOND, simulated } from '../runs.ts';
import { amountOf, createSimulation, mumbai } from '../../../src/engine/internal.ts';
import type { Intervention, Run } from '../../../src/engine/internal.ts';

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

test('an acknowledged payment affects the final balance if and only if it is not reported as lost', async () => {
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
  await fc.assert(check, { numRuns: 60 });
  expect(losses).toBeGreaterThan(20);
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
