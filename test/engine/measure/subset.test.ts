import { expect, test } from 'vitest';
import { MERGING_SYSTEM } from '../../../src/course/content/systems/merging/index.ts';
import { partitionedTrains } from '../systems/trains-run.ts';
import { SECOND, simulated, simulationOf } from '../runs.ts';

test('when a metric is filtered to all keys of the run’s only service, it equals the unfiltered metric', () => {
  const simulation = simulationOf(partitionedTrains('guess'));
  for (const seconds of [0, 25, 39, 45, 60]) {
    simulation.runUntil(seconds * SECOND);
    const all = simulation.measures();
    expect(simulation.measures({ service: 'boards', has: () => true })).toEqual(all);
  }
  expect(simulation.measures().staleReads).toBeGreaterThan(30);
});

test('per-key metrics show divergence only for the keys that are being written', () => {
  const { scenario } = MERGING_SYSTEM;
  const timeline = scenario.timeline.filter(({ kind }) => kind !== 'invoke');
  const simulation = simulated({ scenario: { ...scenario, timeline } }, 12 * SECOND);
  const of = (service: string, key: string) =>
    simulation.measures({ service, has: (one) => one === key });
  expect(simulation.measures().agree).toBe(false);
  expect(of('likes', 'likes')).toMatchObject({ agree: false, divergence: { keys: 1 } });
  const list = of('shared', 'list');
  expect(list).toMatchObject({
    agree: true,
    divergence: { keys: 0 },
    hints: [],
    freshness: { reads: 0 },
  });
  expect(list.operations.invoked).toBe(0);
  expect(of('likes', 'likes').latency.write.count).toBeGreaterThan(1000);
});
