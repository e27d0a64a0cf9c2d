/** The playground's window follows the sides, so its counts never contradict the map or the caption. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { countOutcomes, listRequests, outcomesForReport } from '../../../src/engine/internal.ts';
import type {
  Intervention,
  Mode,
  Run,
  Simulation,
  OutcomeScope,
} from '../../../src/engine/internal.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { measureMetrics, outcomeScopeOf } from '../../../src/worker/run/run-figures.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { ISLAND, SECOND, ms, outage, partition, runOf, simulationOf } from '../../engine/runs.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';

const HOSTS = mumbai.hosts.map(({ id }) => id);
const FIBRES = mumbai.fibres.map(({ id }) => id);
const VASHI = mumbai.fibres
  .filter(({ a, b }) => a === 'vashi' || b === 'vashi')
  .map(({ id }) => id);
const STEP = ms(1700);

const run = (mode: Mode, interventions: Intervention[], [read, write] = [3, 3]): Run =>
  runOf({
    mode,
    interventions,
    settings: [
      { path: 'traffic', value: 'light' },
      ...(mode === 'tunable' ? Object.entries({ read, write }) : []).map(([field, value]) => ({
        path: `services.main.${field}`,
        value,
      })),
    ],
  });

function at(played: Run, time: number): Simulation {
  const simulation = simulationOf(played);
  simulation.runUntil(time);
  return simulation;
}

/** The window's answered requests that went to a side with too few replicas for them. */
function answersOfRefusers(simulation: Simulation, scope: OutcomeScope) {
  const { sides } = summarizeRun(simulation).snapshot;
  const { hosts } = simulation.scenario.services['main']!;
  return listRequests(simulation, { figure: 'latency' }, scope).requests.filter(({ record }) => {
    const { working, readQuorum, writeQuorum } = sides.find((side) =>
      side.hosts.includes(hosts[record!.replica]!),
    )!;
    // A payment that is declined for want of money has only read.
    const hasWritten = record!.op.f !== 'read' && record!.outcome === 'ok';
    return working < readQuorum || (hasWritten && working < writeQuorum);
  });
}

const cables = fc.oneof(fc.constantFrom(ISLAND, VASHI), fc.subarray(FIBRES, { minLength: 1 }));
const fault = fc.oneof(
  fc.record({ kind: fc.constantFrom('cut', 'cut', 'heal'), fibres: cables }),
  fc.record({
    kind: fc.constantFrom('crash', 'restart', 'pause', 'resume'),
    host: fc.constantFrom(...HOSTS),
  }),
);
const quorum = fc.integer({ min: 1, max: 5 });

test('a side without a quorum has no answer in the window shown, whatever faults came before', async () => {
  let refusals = 0;
  await forAll(
    sized(30, 150),
    fc.constantFrom<Mode>('cp', 'cp', 'tunable', 'tunable', 'ap'),
    fc.tuple(quorum, quorum),
    fc.array(fault, { minLength: 3, maxLength: 5 }),
    (mode, quorums, faults) => {
      const interventions = faults.map((one, index) => ({ ...one, at: (index + 1) * STEP }));
      const simulation = simulationOf(run(mode, interventions, quorums));
      for (const { at: time } of interventions) {
        simulation.runUntil(time + STEP - 1);
        const scope = outcomeScopeOf(simulation, simulation.scenario);
        expect(answersOfRefusers(simulation, scope)).toEqual([]);
        refusals += countOutcomes(simulation, scope).outcomes.refused;
      }
    },
  );
  expect(refusals).toBeGreaterThan(100);
});

const SOUTH_THEN_VASHI: Intervention[] = [
  { kind: 'cut', at: 2 * SECOND, fibres: ISLAND },
  { kind: 'cut', at: 5 * SECOND, fibres: VASHI },
];

test('the window of the whole fault does hold such answers, and reports keep it', () => {
  const simulation = at(run('cp', SOUTH_THEN_VASHI), 8 * SECOND);
  expect(answersOfRefusers(simulation, {})).not.toEqual([]);
  const { outcomes, wholeFault } = summarizeRun(simulation);
  expect(outcomes.window.since).toBe(5 * SECOND);
  expect(outcomes.sides.map(({ answered }) => answered)).toEqual([0, 0, 0]);
  const { latestFault } = outcomesForReport(simulation);
  expect(latestFault!.window.since).toBe(2 * SECOND);
  expect(wholeFault).toEqual(latestFault);
});

test.each<[string, Intervention[], number, number | null]>([
  [
    'starts with the cut that makes the sides',
    ISLAND.map((fibre, index) => ({ kind: 'cut', at: (index + 1) * SECOND, fibres: [fibre] })),
    3,
    null,
  ],
  [
    'ends with the first repair that joins the sides',
    [SOUTH_THEN_VASHI[0]!, { kind: 'heal', at: 4 * SECOND, fibres: [ISLAND[0]!] }],
    2,
    4,
  ],
  [
    'starts again when a replica comes back',
    [SOUTH_THEN_VASHI[0]!, ...outage('bkc', 3 * SECOND, 4 * SECOND)],
    4,
    null,
  ],
  [
    'goes on through a fault that leaves the sides as they are',
    [SOUTH_THEN_VASHI[0]!, { kind: 'skew', at: 4 * SECOND, host: 'bkc', offset: SECOND }],
    2,
    null,
  ],
  [
    'stays when the faults are repaired at one moment, one by one',
    [...partition(ISLAND, SECOND, 4 * SECOND), ...outage('bkc', 2 * SECOND, 4 * SECOND + 1)],
    2,
    4,
  ],
])('the window %s', (_, interventions, since, until) => {
  const sorted = interventions.toSorted((a, b) => a.at - b.at);
  const { window } = measureMetrics(at(run('ap', sorted), 5 * SECOND)).outcomes;
  expect([window.since, window.until]).toEqual([since * SECOND, until && until * SECOND]);
});

test('anomalies that come to light after the repair are counted apart', () => {
  const played = run('ap', partition(ISLAND, 2.6 * SECOND, 7.4 * SECOND));
  const [before, after] = [7.4 * SECOND - 1, 10 * SECOND].map(
    (time) => measureMetrics(at(played, time)).outcomes,
  );
  expect(after.foundAfter).toBeGreaterThan(0);
  expect(after.anomalies - after.foundAfter).toBe(before.anomalies);
});
