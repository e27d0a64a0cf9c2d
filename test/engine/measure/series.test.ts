import { expect, test } from 'vitest';
import { countOutcomes, latestPartition, withNamedSides } from '../../../src/engine/internal.ts';
import type {
  Intervention,
  OperationRecord,
  Run,
  Simulation,
} from '../../../src/engine/internal.ts';
import { ISLAND, ms, pay, runOf } from '../../ui/shell/runs.ts';
import { simulated } from '../runs.ts';

const TRAFFIC = [{ path: 'crowd.size', value: 12 }];

const played = (run: Partial<Run>, until: number): Simulation =>
  simulated(runOf({ settings: TRAFFIC, ...run }), ms(until));

const periodsOf = (simulation: Simulation) =>
  withNamedSides(simulation.scenario, simulation.measures().periods);

const cut = (at: number, fibres: readonly string[]): Intervention => ({
  kind: 'cut',
  at: ms(at),
  fibres: [...fibres],
});

const countOf = (operations: readonly OperationRecord[]) => ({
  answered: operations.filter(({ outcome }) => outcome === 'ok' || outcome === 'declined').length,
  closed: operations.length,
});

test('each side’s availability counts only the requests that began and ended during the partition', () => {
  const heal = { kind: 'heal', at: ms(6300), fibres: ISLAND } as const;
  const simulation = played({ interventions: [cut(2500, ISLAND), heal] }, 9000);
  const within = simulation.history.filter(
    (one) => one.outcome && one.invokedAt >= ms(2500) && one.finishedAt < ms(6300),
  );
  const periods = periodsOf(simulation);
  expect(periods.map(({ since, sides }) => [since, sides.length])).toEqual([
    [0, 1],
    [ms(2500), 2],
    [ms(6300), 1],
  ]);
  // The first two hosts form the southern side of the partition.
  expect(latestPartition(periods)!.sides).toMatchObject([
    { name: 'south', ...countOf(within.filter(({ replica }) => replica < 2)), answered: 0 },
    { name: 'north', ...countOf(within.filter(({ replica }) => replica >= 2)) },
  ]);
});

test('each new partition starts a new measurement period, but a cut that only reroutes traffic does not', () => {
  const interventions = [
    cut(2000, ['harbour']),
    cut(3000, ['mahim-causeway', 'dadar-sion-rail']),
    cut(4000, ['airoli']),
    cut(5000, ['western-line']),
  ];
  const periods = periodsOf(played({ interventions }, 6000));
  expect(periods.map(({ since, sides }) => [since, sides.length])).toEqual([
    [0, 1],
    [ms(3000), 2],
    [ms(5000), 3],
  ]);
});

test('clients that are cut off from every replica count as a separate side of the partition', () => {
  const interventions = [cut(2000, ['indore-mumbai']), pay(ms(2500), 'lata', 50)];
  const { sides } = periodsOf(played({ scenario: 'india', interventions }, 4000)).at(-1)!;
  expect(sides[1]).toMatchObject({ name: 'indore', hosts: [], answered: 0, closed: 1 });
  expect(sides[0]!.answered).toBe(sides[0]!.closed);
});

test('a request counts for the side of its client, although the replica that it asks is on the other', () => {
  const interventions = [cut(4000, ['mumbai-delhi', 'mumbai-chennai'])];
  const simulation = simulated(runOf({ scenario: 'irctc', interventions }), ms(30_000));
  const from = (isMumbai: boolean) =>
    countOf(
      simulation.history.filter(
        ({ place, outcome }) =>
          outcome && (simulation.scenario.sites[place]!.id === 'mumbai') === isMumbai,
      ),
    );
  const sides = [
    { name: 'other-centres', ...from(false) },
    { name: 'mumbai', ...from(true), answered: 0 },
  ];
  expect(from(true).closed).toBeGreaterThan(20);
  expect(periodsOf(simulation).at(-1)!.sides).toMatchObject(sides);
  expect(countOutcomes(simulation).outcomes.sides).toMatchObject(sides);
});

test('a cloned simulation’s periods are independent of the original’s', () => {
  const run = { mode: 'ap', interventions: [cut(2500, ISLAND)] } satisfies Partial<Run>;
  const simulation = played(run, 3400);
  const before = structuredClone(simulation.measures().periods);
  const clone = simulation.clone();
  clone.runUntil(ms(6000));
  expect(simulation.measures().periods).toEqual(before);
  const { periods } = played(run, 6000).measures();
  expect(clone.measures()).toMatchObject({ periods });
  const part = clone.measures({ service: 'main', has: () => true });
  expect(part).toMatchObject({ periods });
});
