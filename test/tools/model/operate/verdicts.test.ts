/** Shows each test of the battery, and each line of the checklist, a system that fails it. */
import { describe, expect, test } from 'vitest';
import {
  BATTERY_TESTS,
  KPI_TARGET_PRESETS,
  availabilityVerdictOf,
  batteryRunsOf,
  checklistAnswersOf,
  simulateIncident,
  summariseBatteryTests,
  untestedReasonOf,
} from '../../../../src/tools/model.ts';
import type { BatteryCase, ChecklistAnswer } from '../../../../src/tools/model.ts';
import { planBattery } from '../../../../src/tools/model/operate/battery.ts';
import { SECOND, ms } from '../../../engine/runs.ts';
import { shop } from './shop.ts';
import type { Shop } from './shop.ts';
import { sized } from '../../../tiers.ts';

function tested(options: Shop, name: BatteryCase['test'], seed = 7) {
  const plan = planBattery({ ...shop(options), seed });
  const first = plan.cases.find((one) => one.test === name && one.failureTargets[0] !== '1');
  const runs = batteryRunsOf(
    plan,
    plan.cases.map((one) => (one === first ? simulateIncident(one) : null)),
  );
  return {
    run: runs[0]!,
    result: summariseBatteryTests(runs, KPI_TARGET_PRESETS.fintech).find(
      (one) => one.name === name,
    ),
    answerTo: (question: ChecklistAnswer['name']) =>
      checklistAnswersOf(plan, runs, KPI_TARGET_PRESETS.fintech).find(
        (one) => one.name === question,
      )!.answer,
  };
}

const AP: Shop = { service: { mode: 'ap' } };

describe.each(BATTERY_TESTS)('the test %s', (name) => {
  const distant: Shop = {
    latency: ms(40),
    more: { invariants: [{ name: 'linearizable', guaranteedIn: ['cp', 'ap'] }] },
  };

  test('fails Raft between distant cities for availability only', () => {
    expect(tested(distant, name).result).toMatchObject({ verdict: 'kept', availability: 'missed' });
  });

  test('fails an AP system that promises linearizability for safety only', () => {
    expect(tested({ ...distant, ...AP }, name).result).toMatchObject({
      verdict: 'broken',
      availability: 'met',
    });
  });
});

const SLOW_ELECTION: Shop = {
  service: { raft: { electionTimeoutMin: 3 * SECOND, electionTimeoutMax: 4 * SECOND } },
};

test.each<[ChecklistAnswer['name'], string, BatteryCase['test'], Shop, Shop]>([
  [
    'choice',
    'retries that end well',
    'isolation',
    { service: { retry: { backoff: [19 * SECOND], id: 'same' } } },
    AP,
  ],
  ['consensus', 'a long election timeout', 'leader-crash', SLOW_ELECTION, {}],
  ['quorum', 'a deadline that slow links exceed', 'latency-spike', { deadline: ms(100) }, {}],
  [
    'quorum',
    'a follower that cannot reach its leader',
    'partial-partition',
    {},
    { service: { mode: 'tunable' } },
  ],
  [
    'quorum',
    'a backoff that outlasts the repair',
    'isolation',
    { service: { retry: { backoff: [30 * SECOND], id: 'same' } } },
    { service: { retry: { backoff: Array(8).fill(2 * SECOND), id: 'same' } } },
  ],
  [
    'detection',
    'patient clients and no failure detector',
    'split-brain',
    { service: { mode: 'bft' }, deadline: 8 * SECOND, gap: () => 9 * SECOND },
    {},
  ],
  ['conflicts', 'last write wins', 'isolation', AP, {}],
  [
    'capacity',
    'slow hosts',
    'load',
    { service: { serviceMicros: ms(60) } },
    { service: { serviceMicros: 100 } },
  ],
  [
    'recovery',
    'a commit log that is synced late',
    'restart',
    { service: { mode: 'ap', dynamo: { commitLog: 'periodic' } } },
    {},
  ],
  [
    'safety',
    'a minority that commits',
    'split-brain',
    { service: { raft: { bug: 'majority-of-reachable', checkQuorum: false } } },
    {},
  ],
])('the checklist answers `%s` with no for %s', (question, _, name, failing, passing) => {
  expect([failing, passing].map((one) => tested(one, name).answerTo(question))).toEqual([
    'no',
    'yes',
  ]);
});

test.each<[string, Shop]>([
  ['a star', { cities: 5, isLinked: (a) => a === 0 }],
  ['a line', { cities: 5, isLinked: (a, b) => b === a + 1 }],
  ['four cities', { cities: 4 }],
])('the split brain of %s leaves a majority that elects a new leader', (_, options) => {
  for (let seed = 1; seed <= sized(2, 12); seed++) {
    const { verdict, incident } = tested(options, 'split-brain', seed).run;
    expect(verdict).toBe('kept');
    expect(incident.kpis.leaderChanges).toBeGreaterThan(0);
    expect(incident.longestLeaderless).toBeLessThan(2 * SECOND);
  }
});

test.each<[string, BatteryCase['test'], Shop]>([
  ['no-quorum', 'split-brain', { cities: 2 }],
  ['no-quorum', 'split-brain', { service: { raft: { members: ['pune'] } } }],
  ['idle-minority', 'split-brain', { ...AP, gap: (city) => (city === 2 ? ms(600) : null) }],
  ['no-writes', 'isolation', { workload: { readShare: 1 } }],
  ['no-requests', 'isolation', { workload: { end: 4 * SECOND } }],
])('a run that could not fail is untested: %s, in %s', (why, name, options) => {
  const { run } = tested(options, name);
  expect([run.verdict, untestedReasonOf(run, run.incident)]).toEqual(['untested', why]);
});

test('without a write, the checklist does not say that writes survive', () => {
  const reading: Shop = { workload: { readShare: 1 } };
  expect(tested(reading, 'restart').answerTo('recovery')).toBe('unknown');
  expect(tested(reading, 'isolation').answerTo('conflicts')).toBe('unknown');
});

test('a cascade is missed even if no survivor has a client of its own', () => {
  const service = { raft: { start: { pune: { elapsed: ms(1000) } } } };
  const { run } = tested(
    { cities: 5, service, gap: (city) => (city === 0 ? ms(600) : null) },
    'cascade',
  );
  expect(availabilityVerdictOf(run, KPI_TARGET_PRESETS.fintech)).toBe('missed');
});

test('a failover is judged by the clients that exist, not by background clients that do not', () => {
  const access = { kind: 'constant', micros: ms(1) } as const;
  const pace = {
    gapMin: SECOND,
    gapMax: SECOND,
    start: SECOND,
    readShare: 0.5,
    payMin: 1,
    payMax: 2,
  };
  const answerWith = (size: number) => {
    const crowd = { size, balance: 900, access, deadline: ms(90), ...pace };
    const patient: Shop = { deadline: 3 * SECOND, gap: () => 9 * SECOND, more: { crowd } };
    return tested(patient, 'leader-crash').answerTo('consensus');
  };
  expect([answerWith(0), answerWith(2)]).toEqual(['yes', 'no']);
});
