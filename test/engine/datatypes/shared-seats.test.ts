import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DATA_KINDS } from '../../../src/engine/datatypes/index.ts';
import type { DataKind } from '../../../src/engine/datatypes/record.ts';
import { MERGING_SYSTEM } from '../../../src/course/content/systems/merging/index.ts';
import type { Run, Simulation } from '../../../src/library.ts';
import { composeSimulation } from '../../../src/engine/simulation/compose.ts';
import { createKindLookupFactory } from '../../../src/engine/scenario/kinds.ts';
import { fullEngineParts } from '../../../src/engine/simulation/parts.ts';
import '../../seeded.ts';
import { ms, resolved, runOf } from '../runs.ts';
import type { UntimedAction } from '../../course/content/systems/paytm/random-runs.ts';
import { sized } from '../../tiers.ts';

const { scenario: merging } = MERGING_SYSTEM;
const CABLES = ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'];
const PEOPLE = ['imran', 'priya', 'joseph'];
/** For each host in `HOSTS`, the ids of the two network links to cut in order to isolate it. */
const AROUND = [
  [CABLES[0]!, CABLES[1]!],
  [CABLES[0]!, CABLES[2]!],
  [CABLES[1]!, CABLES[2]!],
];
const HOSTS = ['mumbai-1', 'delhi-1', 'bengaluru-1'];
const SEATS = 90;

const buy = (client: string, amount: number): UntimedAction => ({
  kind: 'invoke',
  client,
  request: { kind: 'change', key: 'seats', change: { kind: 'pay', amount } },
});

function runWith(mode: 'cp' | 'ap', seed: number): Run {
  return runOf({
    scenario: {
      ...merging,
      services: { seats: merging.services['seats']! },
      clients: merging.clients.filter((client) => client.service === 'seats' && !client.workload),
      timeline: [],
    },
    mode,
    settings: [{ path: 'strategy', value: 'shared-out' }],
    seed,
  });
}

function started(run: Run, shares: DataKind): Simulation {
  const parts = { ...fullEngineParts, kindsOf: createKindLookupFactory({ ...DATA_KINDS, shares }) };
  return composeSimulation(run, resolved(run), parts, { measured: false });
}

const sold = ({ manualOperations }: Simulation): number =>
  manualOperations.reduce((sum, { op, outcome }) => {
    const bought = op.f === 'update' && op.change.kind === 'pay' && outcome === 'ok';
    return sum + (bought ? op.change.amount : 0);
  }, 0);

interface Phase {
  /** The links to cut. Null leaves the network unchanged. */
  readonly cut: string[] | null;
  readonly mode: 'cp' | 'ap' | null;
  readonly first: 'cut' | 'switch';
  readonly down: string | null;
  readonly buys: readonly (readonly [client: string, amount: number])[];
}
const phase: fc.Arbitrary<Phase> = fc.record({
  cut: fc.constantFrom(null, null, [], CABLES, ...AROUND),
  mode: fc.constantFrom('cp', 'ap', null),
  first: fc.constantFrom('cut', 'switch'),
  down: fc.option(fc.constantFrom(...HOSTS), { freq: 4 }),
  buys: fc.array(fc.tuple(fc.constantFrom(...PEOPLE), fc.constantFrom(30, 20, 10, 60, 90, 1)), {
    minLength: 2,
    maxLength: 6,
  }),
});
const plans = fc.record({
  mode: fc.constantFrom('cp', 'ap'),
  seed: fc.integer({ min: 1, max: 1000 }),
  phases: fc.array(phase, { minLength: 2, maxLength: 5 }),
});

const switched = (mode: 'cp' | 'ap' | null): UntimedAction[] =>
  mode ? [{ kind: 'switch', service: 'seats', mode }] : [];

function play(run: Simulation, phases: readonly Phase[]): void {
  let at = 1000;
  const go = (intervention: UntimedAction, pause: number): void => {
    at += pause;
    run.runUntil(ms(at) - 1);
    run.intervene({ ...intervention, at: ms(at) });
  };
  for (const { cut, mode, first, down, buys } of phases) {
    const around: UntimedAction[] = cut
      ? [
          { kind: 'heal', fibres: CABLES },
          { kind: 'cut', fibres: cut },
        ]
      : [];
    for (const intervention of first === 'cut'
      ? [...around, ...switched(mode)]
      : [...switched(mode), ...around])
      go(intervention, 500);
    if (down) go({ kind: 'crash', host: down }, 500);
    // Allow time for a leader to be elected and for replicas to exchange state.
    at += 3000;
    for (const [client, amount] of buys) go(buy(client, amount), 400);
    if (down) go({ kind: 'restart', host: down }, 1000);
    at += 1000;
  }
  run.runUntil(ms(at + 3000));
}

const neverOversells = (shares: DataKind) =>
  fc.assert(
    fc.property(plans, ({ mode, seed, phases }) => {
      const run = started(runWith(mode, seed), shares);
      play(run, phases);
      return sold(run) <= SEATS;
    }),
    { numRuns: sized(60, 5000), endOnFailure: true },
  );

test('seats are never oversold under random partitions, crashes and mode switches', async () => {
  await neverOversells(DATA_KINDS.shares);
});

const { move, join, ...rest } = DATA_KINDS.shares;
test.each<[string, DataKind]>([
  ['replicas take no snapshot at a mode switch', { ...rest, join: join! }],
  [
    'at a mode switch, each replica assumes that it already has every peer’s snapshot',
    {
      ...DATA_KINDS.shares,
      move: (content, moving) =>
        HOSTS.map((_, replica) => move!(content, { ...moving, replica })).reduce(join!),
    },
  ],
])('an injected bug causes seats to be oversold: %s', async (_, buggy) => {
  await expect(neverOversells(buggy)).rejects.toThrow(/Property failed/);
});

test('after a switch to CP in a partition, the majority can sell all seats except the isolated replica’s quota', () => {
  const run = started(runWith('ap', 5), DATA_KINDS.shares);
  const go = (at: number, intervention: UntimedAction) =>
    run.replay({ ...intervention, at: ms(at) });
  const [, , around] = AROUND;
  go(1000, { kind: 'cut', fibres: around! });
  go(2000, { kind: 'switch', service: 'seats', mode: 'cp' });
  go(8000, buy('imran', 61));
  go(9000, buy('imran', 60));
  go(10_000, { kind: 'switch', service: 'seats', mode: 'ap' });
  // Both purchases fail: back in AP mode but still partitioned, neither side knows how many seats are left.
  go(12_000, buy('joseph', 1));
  go(13_000, buy('imran', 1));
  go(14_000, { kind: 'heal', fibres: around! });
  for (const client of PEOPLE) go(16_000, buy(client, 11));
  for (const client of PEOPLE) go(17_000, buy(client, 10));
  run.runUntil(ms(20_000));
  const bought = run.manualOperations.map(({ outcome }) => outcome === 'ok');
  expect(bought).toEqual([false, true, false, false, false, false, false, true, true, true]);
});
