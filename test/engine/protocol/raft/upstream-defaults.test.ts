import { describe, expect, test } from 'vitest';
import type { Intervention, Scenario } from '../../../../src/engine/internal.ts';
import type { RaftScenarioSettings } from '../../../../src/engine/protocol/raft/settings-schema.ts';
import { ms } from '../../runs.ts';
import { changes, isolation, pays, reads, reported, triangle } from '../../small.ts';

const SHIPPED = { settings: [{ path: 'asShipped', value: true }] };

/** A three-node Raft scenario in which the host `north` wins the first election. */
const raft = (own: RaftScenarioSettings = {}, more: Partial<Scenario> = {}): Scenario =>
  triangle({ mode: 'cp', raft: { start: { north: { elapsed: ms(2000) } }, ...own } }, more);
const steadily = (client: string): Intervention[] =>
  Array.from({ length: 40 }, (_, i) => pays(3000 + i * 400, client, 1));
const waited = ({ simulation }: ReturnType<typeof reported>): number[] =>
  simulation.history.map(
    ({ invokedAt, finishedAt }) => Math.round((finishedAt - invokedAt) / 1e5) / 10,
  );

test('a follower that loses contact with only the leader cannot force an election: the other followers ignore its vote requests', () => {
  const interventions = [isolation('block', 2500, 'west', ['north']), ...steadily('east')];
  const shipped = reported(raft({ preVote: false }), interventions, SHIPPED).report;
  expect(shipped.availability.overall).toBe(1);
  expect(shipped.metrics).toMatchObject({ 'raft.leaderChanges': 0, 'raft.leaderlessMs': 0 });
  const heeding = reported(
    raft({ preVote: false, stickyLeader: false }),
    interventions,
    SHIPPED,
  ).report;
  expect(heeding.metrics['raft.leaderChanges']).toBeGreaterThan(0);
});

test.each([
  [3000, 1],
  [600, 0],
])(
  'a leader with a slow disk is replaced only if its syncs take seconds (sync: %i ms, leader changes: %i)',
  (sync, replaced) => {
    const slow: Intervention = {
      kind: 'set',
      at: ms(2500),
      path: 'hosts.north.disk',
      value: ms(sync),
    };
    const { metrics, consistency } = reported(raft(), [slow, ...steadily('east')], SHIPPED).report;
    expect(metrics['raft.leaderChanges']).toBe(replaced);
    expect(metrics['raft.leaderlessMs']).toBeGreaterThanOrEqual(replaced * 1000);
    expect(metrics['raft.leaderlessMs']).toBeLessThanOrEqual(replaced * 2100);
    expect(consistency.linearizable).toBe('ok');
  },
);

describe('with etcd’s defaults, a request sent to a replica that is cut off from its peers', () => {
  test.each(['west', 'north'])(
    'the request times out after 7 s, whether or not it was forwarded to the old leader (host: %s)',
    (host) => {
      const interventions = [
        isolation('block', 3000, host),
        pays(3100, host, 5),
        reads(11_000, host),
      ];
      const run = reported(raft(), interventions, SHIPPED);
      expect(run.answers).toEqual(['unknown stepped-down', 'failed no-leader']);
      expect(waited(run)).toEqual([7, 7]);
      expect(run.report.notAsShipped).toEqual(['retries']);
    },
  );

  const healed = [
    isolation('block', 3000, 'west'),
    pays(6000, 'west', 5),
    isolation('unblock', 9000, 'west'),
    reads(12_000, 'east'),
  ];

  test('the request is applied once a leader becomes reachable', () => {
    const { answers, simulation } = reported(raft(), healed, SHIPPED);
    expect(answers).toEqual(['ok', 'ok']);
    expect(simulation.history[1]!.seen!.data).toBe(895);
  });

  test('is not applied after its client has timed out', () => {
    const clients = raft().clients.map((client) => ({ ...client, deadline: ms(1000) }));
    const { answers, simulation } = reported(raft({}, { clients }), healed, SHIPPED);
    expect(answers).toEqual(['unknown timed-out', 'ok']);
    expect(simulation.history[1]!.seen!.data).toBe(900);
  });
});

test('with Cassandra’s defaults, a later write from a coordinator with a slow clock is lost', () => {
  const scenario = triangle({ mode: 'tunable', dynamo: { timestampSource: 'coordinator' } });
  const interventions: Intervention[] = [
    { kind: 'skew', at: ms(500), host: 'west', offset: ms(-2000) },
    changes(5000, 'north', { kind: 'set', amount: 1 }),
    changes(5500, 'west', { kind: 'set', amount: 2 }),
    reads(7000, 'east'),
  ];
  const last = (more = {}) =>
    reported(scenario, interventions, more).simulation.history.at(-1)!.seen!.data;
  expect([last(SHIPPED), last()]).toEqual([1, 2]);
});

test('a local read on the minority side returns stale data, and the report blames the partition', () => {
  const invariants = [{ name: 'linearizable' as const, guaranteedIn: ['cp'] }];
  const interventions = [
    isolation('block', 2000, 'west'),
    pays(3000, 'east', 100),
    reads(5000, 'west'),
  ];
  const { simulation, report } = reported(raft({ reads: 'local' }, { invariants }), interventions);
  expect(simulation.history[1]).toMatchObject({ outcome: 'ok', seen: { data: 900 } });
  expect(report.consistency).toMatchObject({
    staleReads: 1,
    violationsByCause: { cut: 1, bug: 0 },
  });
  expect(report.invariants).toEqual([{ name: 'linearizable', promised: false, breaches: 1 }]);
});

describe('leadership metrics', () => {
  const metricsOf = (interventions: Intervention[]) =>
    reported(raft(), interventions).report.metrics;

  test.each<Intervention>([
    { kind: 'crash', at: ms(4000), host: 'north' },
    { kind: 'pause', at: ms(4000), host: 'north' },
    isolation('block', 4000, 'north'),
  ])(
    'the time without a leader is measured from the leader’s fault until a new leader is elected: $kind',
    (fault) => {
      const { simulation, report } = reported(raft(), [fault]);
      const elected = simulation.notes.findLast(({ note }) => note.kind === 'became-leader')!.time;
      expect(report.metrics).toMatchObject({
        'raft.leaderChanges': 1,
        'raft.leaderlessMs': (elected - fault.at) / 1000,
      });
    },
  );

  test('a leaderless period stops being counted when the run ends or when the mode switches to AP', () => {
    const apart = [isolation('block', 4000, 'north'), isolation('block', 4000, 'east')];
    expect(metricsOf(apart)).toMatchObject({
      'raft.leaderChanges': 0,
      'raft.leaderlessMs': 16_000,
      'raft.longestLeaderlessMs': 16_000,
    });
    const switched = metricsOf([
      ...apart,
      { kind: 'switch', at: ms(9000), service: 'main', mode: 'ap' },
    ]);
    expect(switched['raft.longestLeaderlessMs']).toBe(5000);
  });

  test('a service without leaders has no leadership metrics', () => {
    expect(reported(triangle({}), []).report.metrics).not.toHaveProperty(['raft.leaderChanges']);
  });
});
