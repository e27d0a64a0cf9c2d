import { describe, expect, test } from 'vitest';
import { judgedRequestOf } from '../../../../src/engine/analysis/outcomes.ts';
import type { OperationRecord } from '../../../../src/engine/history/history.ts';
import { isAnomaly } from '../../../../src/engine/measure/outcomes/judge.ts';
import {
  INJECTABLE_BUGS,
  countOutcomes,
  createSimulation,
  resolveScenario,
  isAnswered,
} from '../../../../src/engine/internal.ts';
import {
  MonitoredSimulation,
  adviceFromReruns,
  alternativeRunsFor,
  simulateIncident,
} from '../../../../src/tools/model.ts';
import type { Intervention, Mode, Run, Scenario } from '../../../../src/engine/internal.ts';
import type { IncidentReport } from '../../../../src/tools/model.ts';
import { checkSwarmSeed } from '../../../../src/tools/model/swarm/swarm.ts';
import { createIncidentReporter } from '../../../../src/tools/test-layout/open-run/incident-task.ts';
import { anomaliesOf } from '../../../../src/tools/model/operate/anomalies.ts';
import { DEFAULT_ALERT_THRESHOLDS } from '../../../../src/tools/model/operate/targets.ts';
import { ISLAND, SECOND, check, ms, pay, runOf, simulated } from '../../../engine/runs.ts';

const UNTIL = 10 * SECOND;
const at = 3 * SECOND;
const CROWD = { 'crowd.size': 10 };
const FIBRES = ['coast-road', 'western-line', 'sion-panvel-bridge', 'airoli', ...ISLAND];

const planted = (
  mode: Mode,
  interventions: Intervention[],
  settings: Record<string, string | number | boolean> = CROWD,
  scenario = 'mumbai',
): Run =>
  runOf({
    scenario,
    mode,
    interventions,
    settings: Object.entries(settings).map(([path, value]) => ({ path, value })),
  });
const incidentOf = (run: Run, until = UNTIL): IncidentReport => simulateIncident({ run, until })!;
const cut = (fibres: string[]): Intervention => ({ kind: 'cut', at, fibres });
const onAllLinks = (what: string, value: number): Intervention[] =>
  FIBRES.map((id) => ({ kind: 'set', at, path: `fibres.${id}.${what}`, value }));

function leaderOf(run: Run): string {
  const simulation = simulated(run, at - 1);
  const { host } = simulation.replicas.find(
    ({ slot }) => simulation.facts(slot)?.role === 'leader',
  )!;
  return simulation.scenario.hosts[host]!.id;
}
const LEADER = leaderOf(planted('cp', [], {}));
const [CLIENT, HOST] = LEADER === 'andheri' ? ['asha', 'nariman-point'] : ['ravi', 'andheri'];
const SERIAL = { 'services.main.read': 'SERIAL', 'services.main.write': 'SERIAL' };

describe('the root-cause analysis in the incident report', () => {
  const later = 5 * SECOND;
  const pairs: [string, string][] = [[LEADER, HOST]];
  test.each<[string, Run, string, string]>([
    [
      'a crash of the client’s replica',
      planted('ap', [{ kind: 'crash', at, host: HOST }, check(later, CLIENT)], {}),
      'outage',
      'replica-down',
    ],
    [
      'a pause of the client’s replica',
      planted('cp', [{ kind: 'pause', at, host: HOST }, check(later, CLIENT)], {}),
      'outage',
      'replica-down',
    ],
    [
      'a client cut off from its replica',
      planted('ap', [cut(['indore-mumbai']), check(later, 'lata')], {}, 'india'),
      'outage',
      'replica-unreachable',
    ],
    [
      'lossy links',
      planted('tunable', [...onAllLinks('loss', 0.9), check(later, CLIENT)], {}),
      'outage',
      'messages-lost',
    ],
    [
      'a partition under CP',
      planted('cp', [cut(ISLAND), pay(later, 'asha', 1)], {}),
      'chosen-consistency',
      'no-quorum',
    ],
    [
      'a partition under QUORUM',
      planted('tunable', [cut(ISLAND), pay(later, 'asha', 1)], {}),
      'chosen-consistency',
      'no-quorum',
    ],
    [
      'a follower that cannot hear its leader',
      planted('cp', [{ kind: 'block', at, pairs }, check(later, CLIENT)], {}),
      'chosen-consistency',
      'leader-unreachable',
    ],
    [
      'a partition under AP',
      planted('ap', [cut(ISLAND), pay(later, 'asha', 1), check(later + SECOND, 'ravi')], {}),
      'chosen-availability',
      'stale-read',
    ],
    [
      'a clock that is behind',
      planted('ap', [{ kind: 'skew', at, host: HOST, offset: -60 * SECOND }], {
        ...CROWD,
        'services.main.dynamo.rawTimestamps': true,
      }),
      'chosen-availability',
      'lost-write',
    ],
    [
      'slow hosts',
      planted('cp', [], { ...CROWD, 'services.main.serviceMicros': ms(40) }),
      'overload',
      'queue-full',
    ],
    [
      'a crash of the leader',
      planted('cp', [{ kind: 'crash', at, host: LEADER }, pay(at + ms(1), CLIENT, 1)], {}),
      'settings',
      'election',
    ],
    [
      'a timeout shorter than a round trip',
      planted('cp', [check(later, CLIENT)], { [`clients.${CLIENT}.deadline`]: ms(20) }),
      'settings',
      'short-timeout',
    ],
    [
      'a failure detector that suspects slow replicas',
      planted('tunable', [...onAllLinks('extra', 2 * SECOND), check(at + SECOND, CLIENT)], {}),
      'settings',
      'false-suspicion',
    ],
    [
      'contention under SERIAL',
      planted('tunable', [], { ...CROWD, ...SERIAL, 'crowd.keys': 1 }),
      'settings',
      'contention',
    ],
    [
      'a switch from CP to AP mode',
      planted(
        'cp',
        [pay(later, CLIENT, 1), { kind: 'switch', at: later + ms(5), service: 'main', mode: 'ap' }],
        {},
      ),
      'settings',
      'mode-switch',
    ],
  ])(
    'the report attributes every affected request to one category of cause when the only problem is %s',
    (_, run, kind, reason) => {
      const { countsByClass, unansweredOrInconsistent, causes } = incidentOf(run);
      expect(causes.map((cause) => cause.reason)).toContain(reason);
      expect(Object.entries(countsByClass).filter(([, count]) => count > 0)).toEqual([
        [kind, unansweredOrInconsistent],
      ]);
    },
  );

  test.each([
    ['majority-of-reachable', 'linearizable'],
    ['quorum-of-reachable', 'quorum-reads-are-fresh'],
  ])(
    'the report blames a software bug and names the violated guarantee (injected bug %s, guarantee %s)',
    (name, guarantee) => {
      const { profile } = INJECTABLE_BUGS.find((bug) => bug.name === name)!;
      let found = null;
      for (let seed = 1; !found; seed++) found = checkSwarmSeed(seed, profile, guarantee);
      const { countsByClass, violatedGuarantees } = incidentOf(
        found.run,
        found.run.scenario.duration,
      );
      expect(countsByClass.bug).toBeGreaterThan(0);
      expect(violatedGuarantees).toContain(guarantee);
    },
  );

  test('payments that fail because their bank is cut off are attributed to choosing consistency over availability', () => {
    const run = runOf({ scenario: 'upi-evening' });
    const { causes } = incidentOf(run, 110 * SECOND);
    expect(causes).toMatchObject([{ class: 'chosen-consistency', reason: 'service-unreachable' }]);
  });
});

describe.each(['cp', 'ap', 'tunable'] as const)(
  'the incident report of a partition in %s mode',
  (mode) => {
    const run = planted(mode, [cut(ISLAND), { kind: 'heal', at: 7 * SECOND, fibres: ISLAND }]);
    const incident = incidentOf(run);

    test('the report’s counts per cause add up to the number of failed or inconsistent requests', () => {
      const simulation = simulated(run, UNTIL);
      const isWrong = (request: OperationRecord): boolean =>
        (request.outcome !== null && !isAnswered(request)) ||
        isAnomaly(judgedRequestOf(simulation, request).outcome);
      const wrong = new Set(simulation.history.filter(isWrong).map(({ id }) => id));
      expect(wrong.size).toBeGreaterThan(10);
      expect(Object.values(incident.countsByClass).reduce((a, b) => a + b)).toBe(wrong.size);
      const sorted = (ids: Iterable<number>): number[] => [...ids].sort((a, b) => a - b);
      const ofSites = incident.sites.flatMap((site) => [...site.unanswered, ...site.inconsistent]);
      expect(sorted(ofSites)).toEqual(sorted(wrong));
      expect(sorted(incident.causes.flatMap(({ operations }) => operations))).toEqual(
        sorted(wrong),
      );
      expect(new MonitoredSimulation(run).runUntil(UNTIL).simulation.traceHash()).toBe(
        simulation.traceHash(),
      );
    });

    test('shows that replicas suspect unreachable peers within a second, and stop once the partition heals', () => {
      const { suspicions, events, kpis } = incident;
      expect(suspicions.length).toBeGreaterThan(0);
      for (const { faultSince, since, until } of suspicions) {
        expect(faultSince).toBe(at);
        expect(since).toBeLessThan(at + SECOND);
        expect(until).toBeLessThan(8 * SECOND);
      }
      expect(events[0]!.noticedAt! - at).toBe(kpis.timeToDetect);
      expect(kpis.falseAlarms).toBe(0);
      const southern = suspicions
        .filter(({ until }) => until! > 7 * SECOND)
        .map(({ observer }) => observer);
      expect(southern).toEqual(expect.arrayContaining(['nariman-point', 'worli']));
    });
  },
);

test('links that are cut a microsecond apart all get the same detection time in the incident report', () => {
  const cuts = [...ISLAND, 'airoli'].map((fibre, i) => ({ ...cut([fibre]), at: at + i }));
  const { events } = incidentOf(planted('cp', cuts, {}), at + 2 * SECOND);
  const { noticedAt } = events[ISLAND.length - 1]!;
  expect(noticedAt).toBeGreaterThan(at);
  expect(events.map((event) => event.noticedAt)).toEqual(cuts.map(() => noticedAt));
});

test('a consistency violation unrelated to a fault does not count as detecting that fault', () => {
  const race = [pay(4 * SECOND, 'asha', 100), pay(4 * SECOND, 'ravi', 200)];
  const { alerts, events, kpis } = incidentOf(planted('ap', [cut(['airoli']), ...race], {}));
  expect(alerts.map(({ name }) => name)).toEqual(['violation']);
  expect([events[0]!.noticedAt, kpis.timeToDetect]).toEqual([null, null]);
});

test('the incident report of a fault-free run has no alerts, no suspected replicas and no requests that went wrong', () => {
  expect(incidentOf(planted('cp', []))).toMatchObject({
    unansweredOrInconsistent: 0,
    alerts: [],
    suspicions: [],
    events: [],
  });
});

test('the worker’s incident report is the same whether computed incrementally or from scratch', () => {
  const ask = createIncidentReporter();
  const calm = planted('cp', []);
  const faulty = planted('cp', [cut(ISLAND)]);
  const steps = [
    [calm, 2.05],
    [faulty, 6.33],
    [faulty, 4],
    [calm, 5],
  ] as const;
  for (const [run, seconds] of steps) {
    const question = {
      run,
      until: seconds * SECOND,
      thresholds: DEFAULT_ALERT_THRESHOLDS,
    } as const;
    expect(ask(question)).toEqual(createIncidentReporter()(question));
  }
});

describe('advice on which settings would have lessened an incident', () => {
  function advised(run: Run) {
    const others = alternativeRunsFor(run, (resolveScenario(run) as { value: Scenario }).value);
    const results = others.map((other) => simulateIncident({ run: other.run, until: UNTIL }));
    return { others, advice: adviceFromReruns(incidentOf(run), others, results) };
  }

  test('recommends the mode that stays available in a partition, with figures from a rerun in that mode', () => {
    const { advice } = advised(planted('cp', [cut(ISLAND)]));
    expect(advice).toMatchObject([{ id: 'ap', helps: 'unanswered', unanswered: 0 }]);
    const rerun = createSimulation(advice[0]!.run);
    rerun.runUntil(UNTIL);
    expect(rerun.measures().operations.failed).toBe(0);
    expect(advice[0]!.inconsistent).toBeGreaterThanOrEqual(rerun.measures().staleReads);
  });

  test('recommends CP mode when two concurrent payments cause an inconsistency in AP mode', () => {
    const { advice } = advised(planted('ap', [pay(at, 'asha', 1), pay(at, 'ravi', 1)], {}));
    expect(advice).toMatchObject([{ id: 'cp', helps: 'inconsistent', inconsistent: 0 }]);
  });

  test('no advice is given if no alternative setting helps, as when the client’s own replica is down', () => {
    const { others, advice } = advised(
      planted('cp', [{ kind: 'crash', at, host: HOST }, check(5 * SECOND, CLIENT)], {}),
    );
    expect(others.length).toBeGreaterThan(1);
    expect(advice).toEqual([]);
  });
});

test('racing payments under overlapping quorums are all reported, but break no guarantee', () => {
  const run = planted('tunable', [], { traffic: 'heavy' });
  const watch = new MonitoredSimulation(run);
  watch.runUntil(3 * SECOND);
  const { simulation } = watch;
  const wrong = [...anomaliesOf(watch, simulation.measures()).wrong.values()];
  expect(wrong.filter(({ anomaly }) => anomaly === 'stale-read')).not.toEqual([]);
  expect(wrong).toHaveLength(countOutcomes(simulation).wholeRun.anomalies);
  expect(wrong.filter(({ violatedGuarantee }) => violatedGuarantee)).toEqual([]);
});
