import { expect, test } from 'vitest';
import { runOf, SECOND, simulated } from '../runs.ts';
import type { Scenario } from '../../../src/library.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { clientAt, constant, openLoop } from '../scenarios.ts';

function twoServices(): Scenario {
  const { main } = mumbai.services;
  const crowd = mumbai.hosts.flatMap(({ id, site }) =>
    (['money', 'feed'] as const).map((service) =>
      clientAt(site, {
        id: `${service}-${id}`,
        service,
        host: id,
        deadline: 250_000,
        workload: openLoop(300_000, 500_000, { start: SECOND, readShare: 0.5, payMax: 5 }),
      }),
    ),
  );
  return {
    ...mumbai,
    name: 'two-services',
    duration: 40 * SECOND,
    hosts: mumbai.hosts.map((host) => ({ ...host, disk: constant(800) })),
    services: {
      money: { ...main!, mode: 'cp', initial: { wallet: 100_000 } },
      feed: { ...main!, mode: 'ap', initial: { wallet: 100_000 } },
    },
    clients: crowd,
    timeline: [
      { kind: 'cut', at: 10 * SECOND, fibres: mumbai.cuts[0]!.fibres },
      { kind: 'heal', at: 20 * SECOND, fibres: mumbai.cuts[0]!.fibres },
      { kind: 'crash', at: 24 * SECOND, host: 'bkc' },
      { kind: 'restart', at: 26 * SECOND, host: 'bkc' },
    ],
  };
}

const run = runOf({ scenario: twoServices(), seed: 2 });

test('Raft and Dynamo services on the same hosts keep their own guarantees through a partition and a crash', () => {
  const simulation = simulated(run, 15 * SECOND);
  const during = (service: string) =>
    simulation.history.filter(
      (each) =>
        each.service === service && each.invokedAt > 11 * SECOND && each.invokedAt < 14 * SECOND,
    );
  const inSouth = ({ place }: { place: number }) => place < 2;
  expect(during('money').filter(inSouth).length).toBeGreaterThan(5);
  expect(
    during('money')
      .filter(inSouth)
      .map(({ outcome }) => outcome),
  ).not.toContain('ok');
  expect(during('feed').every(({ outcome }) => outcome === 'ok')).toBe(true);

  const upAt = (at: number): readonly boolean[] => {
    simulation.runUntil(at);
    return simulation.replicas.filter(({ host }) => host === 2).map(({ up }) => up);
  };
  expect(upAt(23 * SECOND)).toEqual([true, true]);
  expect(upAt(25 * SECOND)).toEqual([false, false]);
  expect(upAt(27 * SECOND)).toEqual([true, true]);

  simulation.runUntil(40 * SECOND);
  const { violations, convergedAt } = simulation.measures();
  const servicesViolated = new Set(
    violations.map(({ blame }) => simulation.operation(blame)!.service),
  );
  expect(servicesViolated).toEqual(new Set(['feed']));
  expect(convergedAt).not.toBeNull();

  const again = simulated(run, 40 * SECOND);
  expect(again.traceHash()).toBe(simulation.traceHash());
});
