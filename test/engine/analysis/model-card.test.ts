import { expect, test } from 'vitest';
import {
  mumbai,
  scenarioModelCard,
  scenarioForRaftOnlyEngine,
} from '../../../src/engine/internal.ts';
import type {
  Flight,
  Intervention,
  LatencySpec,
  Run,
  Scenario,
} from '../../../src/engine/internal.ts';
import type { CloneableObserver } from '../../../src/engine/kernel/ports.ts';
import { runOf } from '../runs.ts';
import { resolved, simulationOf } from '../runs.ts';

const scenarioOf = (run: Partial<Run>): Scenario => resolved(runOf(run));

function crossings(scenario: string): number[] {
  const taken: number[] = [];
  const { hosts } = scenarioOf({ scenario });
  const observer: CloneableObserver = {
    clone: () => observer,
    delivered: ({ from, to, sentAt, dueAt }: Flight) => {
      const [a, b] = [from, to].map((slot) => simulation.replicas[slot]);
      if (a && b && hosts[a.host]!.site !== hosts[b.host]!.site) taken.push(dueAt - sentAt);
    },
  };
  const simulation = simulationOf(
    { scenario, mode: 'ap' },
    {
      observers: () => [observer],
    },
  );
  simulation.runUntil(9_000_000);
  return taken.sort((a, b) => a - b);
}

test.each(['mumbai', 'india'])(
  'in the %s scenario, simulated network latencies match the range that the app states for them',
  (scenario) => {
    const { least, most } = scenarioModelCard(scenarioOf({ scenario })).pairs!;
    const taken = crossings(scenario);
    expect(taken[0]).toBeGreaterThanOrEqual(least);
    expect(taken[0]).toBeLessThan(least * 1.05);
    expect(taken.at(-1)).toBeLessThanOrEqual(most!);
    expect(taken.at(-1)).toBeGreaterThan(most! * 0.95);
  },
);

test('the summary of modelling assumptions reflects the run’s mode and settings', () => {
  expect(scenarioModelCard(scenarioOf({ mode: 'cp' }))).toMatchObject({
    services: [{ protocol: 'raft', replicaCount: 5, config: { electionTimeoutMin: 150_000 } }],
    loss: 0,
    fromEpisode: true,
    disk: null,
  });
  const settings = [
    { path: 'services.main.dynamo.n', value: 3 },
    { path: 'fibres.harbour.loss', value: 0.25 },
    { path: 'clients.asha.deadline', value: 200_000 },
  ];
  expect(scenarioModelCard(scenarioOf({ mode: 'ap', settings }))).toMatchObject({
    services: [{ protocol: 'dynamo', replicaCount: 5, config: { n: 3, read: 'ONE' } }],
    loss: 0.25,
    deadline: { least: 200_000, most: mumbai.clients[1]!.deadline },
    fromEpisode: false,
  });
  const disk: LatencySpec = { kind: 'constant', micros: 700 };
  const hosts = mumbai.hosts.map((host) => (host.id === 'bkc' ? { ...host, disk } : host));
  expect(scenarioModelCard({ ...mumbai, hosts }).disk).toEqual({ least: 700, most: 700 });
  const alone = { ...mumbai, clients: [], fibres: [], cuts: [] };
  expect(scenarioModelCard(alone)).toMatchObject({ pairs: null, cables: null, access: null });
});

test.each<[LatencySpec, number, number | null]>([
  [{ kind: 'constant', micros: 7 }, 7, 7],
  [{ kind: 'uniform', min: 3, max: 9 }, 3, 9],
  [{ kind: 'exponential', mean: 50 }, 0, null],
  [{ kind: 'exponential', mean: 50, min: 20 }, 20, null],
  [{ kind: 'pareto', scale: 30, alpha: 2 }, 30, null],
  [
    {
      kind: 'mixture',
      parts: [
        { weight: 1, of: { kind: 'constant', micros: 40 } },
        { weight: 1, of: { kind: 'uniform', min: 10, max: 20 } },
      ],
    },
    10,
    40,
  ],
])(
  'the summary of modelling assumptions gives a link’s minimum and maximum latency: %o (%s to %s)',
  (latency, least, most) => {
    const [first, ...others] = mumbai.fibres;
    const card = scenarioModelCard({ ...mumbai, fibres: [{ ...first!, latency }] });
    expect(card.cables).toEqual({ least, most });
    expect(
      scenarioModelCard({ ...mumbai, fibres: [{ ...first!, latency }, ...others] }).pairs!.most,
    ).toEqual(most === null ? null : expect.any(Number));
  },
);

test('`plainRaft` returns null for a run that the small Raft-only engine cannot simulate, such as an AP run', () => {
  const members: Intervention = { kind: 'members', at: 5, service: 'main', hosts: ['bkc'] };
  const cut: Intervention = { kind: 'cut', at: 5, fibres: ['harbour'] };
  expect(scenarioForRaftOnlyEngine(runOf({ mode: 'cp', interventions: [cut] }))).toEqual(
    scenarioOf({ mode: 'cp' }),
  );
  expect(scenarioForRaftOnlyEngine(runOf({ mode: 'cp', interventions: [members] }))).toBeNull();
  expect(scenarioForRaftOnlyEngine(runOf({ mode: 'ap' }))).toBeNull();
  expect(scenarioForRaftOnlyEngine(runOf({ scenario: 'india', mode: 'cp' }))).toBeNull();
});
