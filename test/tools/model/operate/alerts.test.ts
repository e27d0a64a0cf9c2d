import { expect, test } from 'vitest';
import { DEFAULT_PROFILE } from '../../../../src/engine/internal.ts';
import {
  DEFAULT_ALERT_THRESHOLDS,
  MonitoredSimulation,
  buildIncidentReport,
} from '../../../../src/tools/model.ts';
import type { Run } from '../../../../src/engine/internal.ts';
import type { AlertName, IncidentReport } from '../../../../src/tools/model.ts';
import { generateSwarmRun } from '../../../../src/tools/model/swarm/draw.ts';
import { ISLAND, SECOND, ms, runOf, simulated } from '../../../engine/runs.ts';
import { RECOUNTED, recount } from './recount.ts';
import { sized } from '../../../tiers.ts';

/** Seeds 2, 11 and 43 suffice to raise and clear every kind of alert under both Raft and Dynamo. */
const SEEDS = sized(
  [2, 11, 43],
  Array.from({ length: 100 }, (_, at) => at + 1),
);
const UNTIL = 45 * SECOND;
const EDITED = {
  ...DEFAULT_ALERT_THRESHOLDS,
  suspicion: 2,
  lag: 2 * SECOND,
  violation: 2,
  refusedWrites: 0.3,
  errors: 0.2,
  window: 2 * SECOND,
};

const spansOf = ({ alerts }: IncidentReport, name: AlertName) =>
  alerts
    .filter((alert) => alert.name === name)
    .map(({ raisedAt, clearedAt }) => [raisedAt, clearedAt]);

test(
  `in ${SEEDS.length} random runs, the reported alerts match an independent recomputation`,
  { timeout: 600_000 },
  () => {
    const seen: Record<string, { raised: number; cleared: number; false: number }> = {};
    for (const seed of SEEDS) {
      const run = generateSwarmRun(seed, DEFAULT_PROFILE);
      const limits = seed % 2 === 0 ? EDITED : DEFAULT_ALERT_THRESHOLDS;
      const incident = buildIncidentReport(new MonitoredSimulation(run).runUntil(UNTIL), limits);
      const { alerts, protocolAt } = recount(run, UNTIL, limits);
      expect
        .soft(
          incident.alerts.filter(({ name }) => name !== 'outage'),
          `seed ${seed}`,
        )
        .toMatchObject(alerts);
      expect
        .soft(incident.kpis.falseAlarms)
        .toBe(alerts.filter(({ isTruePositive }) => !isTruePositive).length);
      expect.soft(incident.countsByClass, `seed ${seed}`).toMatchObject({ bug: 0, unexplained: 0 });
      for (const { name, raisedAt, clearedAt, isTruePositive } of alerts) {
        const own = (seen[`${name}, ${protocolAt(raisedAt)}`] ??= {
          raised: 0,
          cleared: 0,
          false: 0,
        });
        own.raised++;
        if (clearedAt !== null) own.cleared++;
        if (!isTruePositive) own.false++;
      }
    }
    for (const protocol of ['raft', 'dynamo']) {
      for (const name of RECOUNTED.filter((one) => one !== 'violation' || protocol !== 'raft'))
        expect(seen[`${name}, ${protocol}`]?.cleared, `${name}, ${protocol}`).toBeGreaterThan(0);
      const suspicions = seen[`suspicion, ${protocol}`]!;
      expect(suspicions.false).toBeGreaterThan(0);
      expect(suspicions.false).toBeLessThan(suspicions.raised);
    }
  },
);

const crowded = (mode: 'cp' | 'ap', interventions: Run['interventions']): IncidentReport =>
  buildIncidentReport(
    new MonitoredSimulation(
      runOf({ mode, interventions, settings: [{ path: 'crowd.size', value: 10 }] }),
    ).runUntil(15 * SECOND),
  );

test.each(['cp', 'ap'] as const)(
  'in %s mode, the replication lag alert is raised 5 s after a partition starts and cleared after it heals',
  (mode) => {
    const incident = crowded(mode, [
      { kind: 'cut', at: 2 * SECOND, fibres: ISLAND },
      { kind: 'heal', at: 11 * SECOND, fibres: ISLAND },
    ]);
    const [[raised, cleared] = [], ...others] = spansOf(incident, 'lag');
    expect(others).toEqual([]);
    expect([7 * SECOND, 8 * SECOND]).toContain(raised);
    expect([12 * SECOND, 13 * SECOND]).toContain(cleared);
  },
);

test('when replicas suspect a leader that is only slow, the suspicion is reported as a false alarm', () => {
  const links = ['coast-road', 'western-line', 'sion-panvel-bridge', 'airoli', ...ISLAND];
  const { kpis, suspicions } = crowded(
    'cp',
    links.map((id) => ({
      kind: 'set',
      at: 3 * SECOND,
      path: `fibres.${id}.extra`,
      value: ms(400),
    })),
  );
  expect(kpis.falseAlarms).toBeGreaterThan(0);
  expect(suspicions.filter(({ faultSince }) => faultSince !== null)).toEqual([]);
});

test('suspecting a leader that crashed does not count as a false alarm, even if the leader restarts at once', () => {
  const before = simulated(runOf({ mode: 'cp' }), 3 * SECOND);
  const leader = before.replicas.find(({ slot }) => before.facts(slot)!.role === 'leader')!;
  const host = before.scenario.hosts[leader.host]!.id;
  const interventions: Run['interventions'] = [
    { kind: 'crash', at: 3 * SECOND, host },
    { kind: 'restart', at: 3 * SECOND + ms(1), host },
  ];
  const { alerts } = buildIncidentReport(
    new MonitoredSimulation(runOf({ mode: 'cp', interventions })).runUntil(ms(4500)),
  );
  expect(alerts).toMatchObject([{ name: 'suspicion', isTruePositive: true }]);
});

test('the incident report does not list a scheduled failover as a suspected leader failure', () => {
  const before = simulated(runOf({ mode: 'cp' }), 2 * SECOND);
  const follower = before.replicas.find(({ slot }) => before.facts(slot)!.role === 'follower')!;
  const host = before.scenario.hosts[follower.host]!.id;
  const interventions: Run['interventions'] = [
    { kind: 'takeover', at: 2 * SECOND, service: 'main', host, delay: SECOND },
  ];
  const watch = new MonitoredSimulation(runOf({ mode: 'cp', interventions })).runUntil(4 * SECOND);
  expect(watch.simulation.facts(follower.slot)!.role).toBe('leader');
  expect(buildIncidentReport(watch).suspicions).toEqual([]);
});
