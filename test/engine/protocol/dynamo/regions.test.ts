/** Checks each consistency level's availability against a reference model, with one datacentre partitioned. */
import { expect, test } from 'vitest';
import { SECOND, simulationOf } from '../../runs.ts';
import type { ConsistencyLevelName, Scenario } from '../../../../src/engine/scenario/types.ts';
import { clientAt, constant, scenarioFrom } from '../../scenarios.ts';
import { LEVELS } from '../../analysis/quorum-prediction-runs.ts';

/** Builds `centres` fully meshed datacentres, each with `machines` hosts and `copies` replicas of the key. */
function scenarioOf(
  centres: number,
  machines: number,
  copies: number,
  level: ConsistencyLevelName,
): Scenario {
  const regions = Array.from({ length: centres }, (_, centre) => `dc${centre}`);
  const hosts = regions.flatMap((region) =>
    Array.from({ length: machines }, (_, machine) => ({
      id: `${region}-m${machine}`,
      site: region,
    })),
  );
  const fibres = regions.flatMap((a, at) =>
    regions.slice(at + 1).map((b) => ({
      id: `${a}-${b}`,
      a,
      b,
      latency: constant(20_000),
    })),
  );
  return scenarioFrom({
    name: 'regions',
    duration: 10 * SECOND,
    sites: regions.map((id, centre) => ({ id, lon: 70 + centre, lat: 20, region: id })),
    fibres,
    hosts,
    services: {
      main: {
        mode: 'tunable',
        hosts: hosts.map(({ id }) => id),
        initial: { wallet: 600 },
        read: level,
        write: level,
        dynamo: { perRegion: copies },
      },
    },
    clients: regions.map((site) => clientAt(site, { id: `client-${site}`, host: `${site}-m0` })),
    timeline: fibres
      .filter(({ a }) => a === 'dc0')
      .map(({ id }) => ({ kind: 'cut', at: SECOND / 10, fibres: [id] })),
  });
}

/**
 * Computes independently of the engine whether the consistency `level` can be met when a client reaches only `reached`
 * of the `centres` datacentres, each with `copies` replicas.
 */
function isAvailable(
  level: (typeof LEVELS)[number],
  centres: number,
  reached: number,
  copies: number,
): boolean {
  const live = reached * copies;
  const majority = (of: number): number => Math.floor(of / 2) + 1;
  switch (level) {
    case 'ONE':
      return live >= 1;
    case 'TWO':
      return live >= 2;
    case 'THREE':
      return live >= 3;
    case 'QUORUM':
      return live >= majority(centres * copies);
    case 'ALL':
    case 'EACH_QUORUM':
      return reached === centres;
    case 'LOCAL_ONE':
    case 'LOCAL_QUORUM':
      return true;
  }
}

const OUTCOMES = { true: 'ok', false: 'failed' } as const;

const cases = [1, 2, 3].flatMap((centres) =>
  [1, 2, 3].flatMap((copies) =>
    [0, 1].map((spare) => ({ centres, copies, machines: copies + spare })),
  ),
);

test.each(cases)(
  'in a partition, availability follows the consistency level ($centres regions, each $machines hosts, $copies replicas)',
  ({ centres, copies, machines }) => {
    for (const level of LEVELS) {
      const simulation = simulationOf({
        scenario: scenarioOf(centres, machines, copies, level),
        seed: 1,
      });
      // By 2 s the partition has been detected, so requests fail before any message is sent.
      simulation.scenario.clients.forEach(({ id }, index) => {
        const at = 2 * SECOND + index * 200_000;
        const check = { kind: 'check', key: 'wallet' } as const;
        const pay = { kind: 'pay', amount: 10 } as const;
        const change = { kind: 'change', key: 'wallet', change: pay } as const;
        simulation.intervene({ kind: 'invoke', at, client: id, request: check });
        simulation.intervene({ kind: 'invoke', at: at + 2 * SECOND, client: id, request: change });
      });
      simulation.runUntil(8 * SECOND);
      expect(simulation.history).toHaveLength(2 * centres);
      for (const { client, op, outcome, why } of simulation.history) {
        const reached = client === 0 ? 1 : centres - 1;
        const expected = isAvailable(level, centres, centres === 1 ? 1 : reached, copies);
        expect([level, client, op.f, outcome]).toEqual([
          level,
          client,
          op.f,
          OUTCOMES[`${expected}`],
        ]);
        if (!expected) expect(why).toBe('no-quorum');
      }
    }
  },
);
