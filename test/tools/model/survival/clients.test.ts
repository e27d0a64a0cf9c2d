import { expect, test, vi } from 'vitest';
import {
  adviceFromReruns,
  alternativeRunsFor,
  familyStatusOf,
  simulateIncident,
  candidateLayoutChanges,
  planLayoutChange,
} from '../../../../src/tools/model.ts';
import type { Run } from '../../../../src/engine/internal.ts';
import type { FailureFamily } from '../../../../src/tools/model.ts';
import { searchForHarmfulFaults } from '../../../../src/tools/model/operate/break.ts';
import { findSurvivalFix } from '../../../../src/tools/model/survival/change.ts';
import { measureFailureFamily } from '../../../../src/tools/model/survival/measure.ts';
import { decisionJson } from '../../../../src/tools/reports/decision/data.ts';
import { decisionSummary } from '../../../../src/tools/reports/decision/summary.ts';
import { en } from '../../../../src/tools/test-layout/text/decide/en.ts';
import { createSimulation } from '../../../../src/engine/run/create.ts';
import {
  survivalSummaryTexts,
  survivalRowText,
  timeoutsText,
} from '../../../../src/tools/reports/survival.ts';
import { noLayoutChangeText } from '../../../../src/tools/reports/survival-change.ts';
import { readRoundTripTable } from '../../../../src/tools/test-layout/formats/round-trip-table.ts';
import { en as text } from '../../../../src/tools/test-layout/text/survival/en.ts';
import { changeBetween, fileOf, measured, planOf, resolved } from '../decision/measured.ts';
import { shop } from '../operate/shop.ts';
import { SECOND, ms } from '../../../engine/runs.ts';
import { meshOf, runOfLayout, tableOf, timing } from './layouts.ts';
import { sized } from '../../../tiers.ts';

vi.setConfig({ testTimeout: 120_000 });

/** In `sites`, `v` is a voter, `l` a learner, and `c` marks clients. Those without a machine ask the first site. */
function layout(level: string, sites: string, service = {}, cables?: number[][]) {
  const all = sites.split(' ').map((one, i) => ({
    voters: one.split('v').length - 1,
    learners: one.split('l').length - 1,
    home: one === 'c' ? 0 : one.includes('c') ? i : null,
  }));
  return runOfLayout({ level, sites: all, cables: cables ?? meshOf(all.length) }, service);
}

const rowOf = (run: Run, family: FailureFamily) => measureFailureFamily({ run, family, timing });
const wording = { text, name: (id: string) => id };
const cellsOf = (run: Run, family: FailureFamily) =>
  survivalRowText(wording, rowOf(run, family)).cells;

test('the gateway and the cables of an application’s site fail too, and a second cable cures that', () => {
  const run = layout('QUORUM', 'v v v - c', {}, [...meshOf(4), [3, 4]]);
  const table = tableOf(run);
  expect(table[1]!.outcomes[0]).toMatchObject({ failure: { sites: ['s3'] }, writing: 'stops' });
  expect(table[2]!.outcomes[0]).toMatchObject({ failure: { fibre: 's3-s4' }, writing: 'stops' });
  expect(findSurvivalFix({ run, table, goal: 'site', timing })?.cables).toHaveLength(1);
});

test('a quorum that no client reaches is no pass', () => {
  const statusOf = (sites: string) =>
    familyStatusOf([rowOf(layout('RAFT', sites), 'link')], 'link');
  expect([statusOf('vvc vvv'), statusOf('vv vvvc')]).toEqual(['missed', 'met']);
});

test('a site without clients may lose its local quorum', () => {
  expect(cellsOf(layout('LOCAL_QUORUM', 'vvvc v'), 'machine')[0]!.tone).toBe('good');
});

test.each(sized([1, 2], [1, 2, 3, 4]))(
  'on seed %i, a miss under a distant leader is found and named',
  (seed) => {
    const run = { ...layout('RAFT', 'vc vc v'), seed };
    for (const fibre of run.scenario.fibres.slice(1))
      fibre.latency = { kind: 'constant', micros: ms(25) };
    for (const client of run.scenario.clients) client.deadline = ms(82);
    for (const family of ['site', 'restart'] as const) {
      const row = rowOf(run, family);
      expect(survivalRowText(wording, row).cells[0]!.text).toMatch(
        /Misses the deadline.* if s2 leads/,
      );
      expect(row.timeouts.client).toBe(ms(80));
      expect(row.lateWrite).toBeGreaterThan(ms(80));
    }
  },
);

test('a row says that a probe stood in, and which failover it needs', () => {
  const run = layout('QUORUM', 'v vc vv v');
  const row = rowOf(run, 'machine');
  expect(cellsOf(run, 'site')[0]!.notes).toEqual([text.standIn({ a: 's1', b: 's2' })]);
  expect(survivalRowText(wording, row).cells[0]!.notes).toEqual([text.failover.site]);
  expect(timeoutsText(text, [row])).toContain('max-nodes-per-remote-dc');
});

test('a probe loses no write to one of its own that a pause delayed', () => {
  const table = tableOf(layout('QUORUM', 'vv vvc'));
  expect(table.flatMap(({ outcomes }) => outcomes.filter((outcome) => outcome.lostWrites))).toEqual(
    [],
  );
});

test('a standby loses up to its whole interval, and more if the primary is cut off first', () => {
  const raft = { members: ['s0-1'], shipEvery: { 's1-1': 45 * SECOND } };
  const run = layout('RAFT', 'vc l', { raft });
  const table = [rowOf(run, 'site')];
  expect(survivalRowText(wording, table[0]!).cells[2]).toMatchObject({
    text: expect.stringMatching(/Up to the last 45\ss/),
    notes: [text.lost.cutFirst],
    shown: { failure: { kind: 'lost', sites: ['s0'] } },
  });
  const [search] = searchForHarmfulFaults({ run, goal: 'lost-write', maxRuns: 1, table });
  expect(search!.counterexample?.outcome?.lostWrites).toBeGreaterThan(0);
});

test.each([4, 20])('the case to watch loses nearly all of a standby’s %i s', (seconds) => {
  const raft = { members: ['s0-1'], shipEvery: { 's1-1': seconds * SECOND } };
  const row = measureFailureFamily({ run: layout('RAFT', 'vc l', { raft }), family: 'site' });
  const { lostWrites } = survivalRowText(wording, row).cells[2]!.shown!;
  expect(lostWrites / 4).toBeGreaterThan(seconds - 1);
});

test('EACH_QUORUM needs a majority in each site, and has no tie to break', () => {
  const row = rowOf(layout('EACH_QUORUM', 'vvvc vvc'), 'machine');
  expect(survivalSummaryTexts(wording, [row]).why).toBe(
    text.eachQuorum({ sizes: '2 of 3, 2 of 2' }),
  );
  expect(
    resolved(fileOf({ A: [2, 1], B: [2, 1] }, 9, { levels: ['EACH_QUORUM'] })).warnings,
  ).toEqual([]);
});

test('a learner gets a vote before a machine is added', () => {
  const run = layout('RAFT', 'vvc vvc l');
  const change = findSurvivalFix({ run, table: tableOf(run), goal: 'site', timing })!;
  expect([change.promoted, change.table[0]!.layout.length]).toEqual([['s2-1'], 3]);
});

test('the change is sought for a level that it can cure', () => {
  const file = fileOf({ A: [2, 3], B: [1, 0] }, 10, { levels: ['LOCAL_SERIAL', 'RAFT'] });
  const { plan, recommendation } = measured(planOf(file));
  expect(candidateLayoutChanges(plan.decision, recommendation)).toMatchObject([
    { rows: [{ level: 'RAFT' }] },
  ]);
});

test('a change’s return counts its machines and its running cost', () => {
  const more = { hours: { siteIsolated: 4 }, prices: { changeYear: 420_000 } };
  const today = measured(planOf(fileOf({ A: [1, 100], B: [1, 100] }, 16, more)), ['siteIsolated']);
  const larger = measured(planLayoutChange(today.plan.decision, 'RAFT')!, ['siteIsolated']);
  // It saves 2 hours of 200 requests a second at ₹1, and its one machine costs ₹3,00,000.
  expect(changeBetween(today, larger).returnOnCost).toBeCloseTo(1);
});

test('the JSON warns that capacity is untested', () => {
  const grid = measured(planOf(fileOf({ A: [1, 50_000], B: [1, 3], C: [1, 0] }, 10)));
  expect(decisionJson(grid, []).warnings.map(({ kind }) => kind)).toContain('capacity-untested');
});

test.each(['EU,NA,80\nNA,X,60\nEU,X,90', ',EU,NA,X\nEU,NA,80,90\nNA,NA,NA,60\nX,NA,NA,NA'])(
  'NA and X are names where only a name can stand: %j',
  (table) =>
    expect(readRoundTripTable(table)).toMatchObject({ value: { names: ['EU', 'NA', 'X'] } }),
);

test('an incident whose round trips exceed the election timeout is cured by longer timeouts', () => {
  const run = shop({ latency: ms(190), deadline: 2 * SECOND, gap: () => ms(2100) });
  const until = 20 * SECOND;
  const reruns = alternativeRunsFor(run, run.scenario);
  const results = reruns.map((rerun) => simulateIncident({ run: rerun.run, until }));
  expect(adviceFromReruns(simulateIncident({ run, until })!, reruns, results)[0]!.id).toContain(
    'electionTimeoutMin',
  );
});

test('a stand-in keeps its clients’ deadline, and a miss gives the measured wait', () => {
  const run = layout('QUORUM', 'vc v v');
  for (const fibre of run.scenario.fibres.slice(1))
    fibre.latency = { kind: 'constant', micros: ms(60) };
  const within = (deadline: number) => {
    run.scenario.clients[0]!.deadline = deadline;
    return rowOf(run, 'site');
  };
  const row = within(ms(100));
  expect(row.outcomes.find(({ standIn }) => standIn)!.writing).toBe('stalls');
  expect(noLayoutChangeText(wording, [row], 'site')).toMatch(/longer deadline.* \d+\sms/);
  const statuses = [-5, 5].map((more) =>
    familyStatusOf([within(row.lateWrite! + ms(more))], 'site'),
  );
  expect(statuses).toEqual(['missed', 'met']);
});

test('an application that loses contact with its replicas fails over, but not at a LOCAL_ level', () => {
  const [cell] = cellsOf(layout('LOCAL_QUORUM', 'vc vc c'), 'link');
  expect(cell).toMatchObject({
    notes: [text.failover.local],
    shown: { failure: { sites: ['s0', 's2'] }, writing: 'stops', recovers: true },
  });
  const replay = createSimulation(cell!.shown!.replay.run);
  replay.runUntil(replay.scenario.duration);
  expect(
    replay.history.filter(({ outcome }) => outcome && outcome !== 'ok').length,
  ).toBeGreaterThan(2);
  expect(cellsOf(layout('QUORUM', 'v v v c'), 'link')[0]).toMatchObject({
    tone: 'good',
    notes: [text.failover.site],
  });
});

test('a row names each leader that it depends on, and says that clients stay with their replica', () => {
  expect(cellsOf(layout('RAFT', 'vc v v'), 'link')[0]).toMatchObject({
    text: expect.stringMatching(/Stops everywhere if s1 or s2 leads/),
    notes: [text.failover.none],
  });
});

test('an application without a replica of its own leaves a member that has lost the leader', () => {
  const [cell] = cellsOf(layout('RAFT', 'v v v c'), 'link');
  expect(cell).toMatchObject({ tone: 'good', notes: [text.failover.site] });
  const keepsOldLeader = layout('RAFT', 'v vv c', { raft: { checkQuorum: false } });
  const apart = rowOf(keepsOldLeader, 'link').outcomes.filter(
    (outcome) => outcome.failure.kind === 'apart',
  );
  expect(new Set(apart.map(({ writing }) => writing))).toEqual(new Set(['continues']));
});

test('a broken link that leaves a distant majority makes writes late, and does not stop them', () => {
  const run = layout('RAFT', 'vc vc v', {
    raft: { electionTimeoutMin: ms(500), electionTimeoutMax: SECOND },
  });
  for (const fibre of run.scenario.fibres.slice(1))
    fibre.latency = { kind: 'constant', micros: ms(60) };
  for (const client of run.scenario.clients) client.deadline = ms(100);
  const row = rowOf(run, 'link');
  expect(row.outcomes[0]!.writing).toBe('stalls');
  expect(row.lateWrite).toBeGreaterThan(ms(120));
});

test('a replica moves to the application’s site before a witness is added, whose distance is stated', () => {
  const run = layout('RAFT', 'vvc v c');
  const change = findSurvivalFix({ run, table: tableOf(run), goal: 'site', timing })!;
  expect(Object.fromEntries(change.table[0]!.layout)).toEqual({ s0: 1, s1: 1, s2: 1 });
  const file = fileOf({ A: [1, 2], B: [1, 0], C: [0, 2] }, 10, { survive: 'site' });
  const today = measured(planOf(file), ['siteLost']);
  const [near, far] = candidateLayoutChanges(today.plan.decision, today.recommendation).map(
    (plan) =>
      decisionSummary(en, { ...today, change: changeBetween(today, measured(plan, ['siteLost'])) }),
  );
  expect(near!.headline).toMatch(/^Raft misses the goal: /);
  expect(near!.change).toContain('add 1 replica in C.');
  expect(far!.change).toMatch(/round trip to the witness: 10\sms/);
});

test('data residency is not noted without an Indian site, and no change takes data abroad', () => {
  const { warnings } = resolved(fileOf({ A: [2, 2], B: [1, 0], C: [0, 2] }, 10));
  expect(warnings.map(({ kind }) => kind)).not.toContain('residency');
  const { decision } = resolved(fileOf({ Pune: [1, 2], Delhi: [1, 0], Dubai: [0, 2] }, 10));
  expect(planLayoutChange(decision, 'RAFT')!.decision.sites[2]!.replicas).toBe(0);
});

test('where one site has every replica, losing a site and a machine is no better than losing a site', () => {
  const run = layout('RAFT', 'vvvc - -');
  const family = 'site-and-machine';
  expect(familyStatusOf([rowOf(run, family)], family)).toBe('missed');
});
