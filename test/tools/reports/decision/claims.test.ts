/** The advice claims no more than was tested. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { planLayoutChange, recommendLevel } from '../../../../src/tools/model.ts';
import { findRemedies } from '../../../../src/tools/model/decision/remedies.ts';
import { layoutChangeText } from '../../../../src/tools/reports/decision/layout-change.ts';
import { priceLines, yearlyCostTable } from '../../../../src/tools/reports/decision/parts.ts';
import {
  settingsCaveats,
  recommendedSettings,
} from '../../../../src/tools/reports/decision/settings.ts';
import type { MeasuredGrid } from '../../../../src/tools/reports/decision/text.ts';
import {
  safetyRequirementText,
  recommendationText,
  recommendationStepNotes,
  recommendationStepRows,
} from '../../../../src/tools/reports/decision/verdict.ts';
import { timeoutsText } from '../../../../src/tools/reports/survival.ts';
import { en } from '../../../../src/tools/test-layout/text/decide/en.ts';
import { changeBetween, fileOf, measured, planOf } from '../../model/decision/measured.ts';
import { decisionSummary } from '../../../../src/tools/reports/decision/summary.ts';

vi.setConfig({ testTimeout: 120_000 });

const THREE = { A: [1, 2], B: [1, 2], C: [1, 2] } as const;
const plan = (...given: Parameters<typeof fileOf>) => planOf(fileOf(...given));

test('a lost site that leaves a slow quorum is said to make writes late, not to stop them', () => {
  const roundTripsMs = [
    [0, 10, 10],
    [10, 0, 200],
    [10, 200, 0],
  ];
  const grid = measured(plan(THREE, 0, { roundTripsMs, deadline: '150 ms' }), ['siteLost']);
  expect(decisionSummary(en, grid).headline).toBe(
    'Raft misses the goal: one machine down makes writes miss the deadline everywhere.',
  );
});

test('the deadline’s requirement gives its bar, the lowest shares of any city, and the leader that was tested', () => {
  const grid = measured(plan(THREE, 10));
  const calm = grid.cells[0]![0]!;
  const sites = calm.sites.map((site, i) => ({
    ...site,
    readAvailability: [1, 0.829, 1][i]!,
    writeAvailability: [1, 1, 0.6][i]!,
  }));
  expect(
    recommendationText(en, { ...grid, cells: [[{ ...calm, sites }]] }).requirements[1],
  ).toMatch(/Met: .*at least half.* 60% of writes, 82.9% of reads, with the leader in [ABC]/);
});

test.each([
  ['LOCAL_ONE', 3, 'missed'],
  ['ONE', 3, 'missed'],
  ['LOCAL_QUORUM', 1, 'missed'],
  ['LOCAL_QUORUM', 2, 'met'],
  ['TWO', 1, 'met'],
])(
  'for data that merges, %s with %i in a site has its second replica %s',
  (level, replicas, status) => {
    const { chosen, standings } = measured(
      plan({ A: [3, 2], B: [replicas, 2] }, 10, { data: 'merges', levels: [level] }),
    ).recommendation;
    expect(standings[0]!.requirements).toContainEqual({ id: 'replication', status });
    expect(chosen !== null).toBe(status === 'met');
  },
);

test.each([
  ['QUORUM', '1 s', /count it twice.*defaults: counter_write_request_timeout \(default 5000 ms\),/],
  ['QUORUM', '5 s', /defaults: write_request_timeout \(default 2000 ms\),/],
  [
    'SERIAL',
    '1 s',
    /Paxos\. .* ordinary column\. Reads must .* Changed .*: cas_contention_timeout \(default 1000 ms\),/,
  ],
])(
  'the settings for %s within %s name their risks and changed defaults',
  (level, deadline, note) => {
    const grid = measured(plan(THREE, 10, { data: 'merges', levels: [level], deadline }));
    expect(settingsCaveats(en, grid).join(' ')).toMatch(note);
  },
);

test('the driver’s heartbeat is printed with its delay, and outlasts the longest round trip', () => {
  const more = { data: 'merges', levels: ['QUORUM'], deadline: '3 s' };
  const grid = measured(plan(THREE, 600, more), [], 1, true);
  expect(recommendedSettings(grid)[0]!.lines).toContain('  advanced.heartbeat.timeout = 2 seconds');
  expect(settingsCaveats(en, grid)).toContain(en.settings.heartbeat({ seconds: 4 }));
  expect(timeoutsText(en.survival, grid.tables[0]!)).toContain('advanced.heartbeat');
});

test.each([
  ['LOCAL_SERIAL', true],
  ['LOCAL_QUORUM', false],
])('a counter at %s needs an ordinary column: %s', (level, isNeeded) => {
  const grid = measured(plan({ A: [3, 2], B: [3, 0] }, 10, { data: 'merges', levels: [level] }));
  expect(decisionSummary(en, grid).reason.includes(en.settings.ordinaryColumn)).toBe(isNeeded);
  expect(safetyRequirementText(en, grid).includes('CRDT counter')).toBe(!isNeeded);
  expect(settingsCaveats(en, grid).length).toBeLessThan(8);
});

test('etcd’s caveats give the documented figures', () => {
  const caveats = settingsCaveats(en, measured(plan(THREE, 700, { deadline: '5 s' })));
  const notes = readFileSync('src/tools/model/decision/README.md', 'utf8').replace(/\s+/g, ' ');
  expect(caveats.join()).toMatch(/5000 ms and a heartbeat of 500 ms.* advises 7000 ms and 700 ms/);
  expect(notes).toMatch(/700 ms they are 5 s and 500 ms.{0,40} advises 7 s and 700 ms/);
  for (const figure of ['for about 11 s', 'in the first 5 s'])
    for (const said of [caveats.join(), notes]) expect(said).toContain(figure);
});

test('only a figure that equals its default is called assumed', () => {
  const own = { prices: { margin: 7 }, hours: { storm: 1 }, machine: { rate: 900 } };
  const grid = measured(plan(THREE, 10, own));
  const [margin, next] = priceLines(en, grid.plan.decision);
  expect([margin!.source, next!.source]).toEqual([en.rupees.yours, en.rupees.assumed]);
  expect(recommendationStepNotes(en, grid)).toMatch(
    /10\sh \(assumed\); A storm: 1\sh; .*\(yours: one machine/,
  );
  expect(recommendationText(en, grid).requirements.join()).toContain('on your machines');
});

test('advice that no hours of failure would change says so in a whole sentence', () => {
  const grid = measured(
    plan(THREE, 10, { levels: ['RAFT', 'SERIAL'], keys: 400, hours: { siteIsolated: 1 } }),
  );
  expect(recommendationText(en, grid).details.at(-1)![1]).toMatch(/^The advice stays the same if/);
});

function raftChangeText(today: MeasuredGrid): string {
  const larger = measured(planLayoutChange(today.plan.decision, 'RAFT')!, ['siteLost']);
  const change = changeBetween(today, larger);
  const grid = { ...today, change };
  return `${decisionSummary(en, grid).change} ${layoutChangeText(en, grid)!.result}`;
}

test('a level over capacity is nearer than an unsafe one, is not priced, and is given the same traffic', () => {
  const more = { ownMachine: true, data: 'stock', levels: ['RAFT', 'EACH_QUORUM'] };
  const grid = measured(plan({ A: [3, 1600], B: [3, 30] }, 16, more), ['siteLost']);
  expect(grid.recommendation.leastUnsafe.map(({ level }) => level)).toEqual(more.levels);
  expect(raftChangeText(grid)).toMatch(/^[^₹]*without success[^₹]*$/);
  expect(yearlyCostTable(en, grid).rows.map((row) => row.join().includes('₹'))).toEqual([
    false,
    true,
  ]);
  for (const best of grid.recommendation.standings) {
    const recommendation = { ...grid.recommendation, leastUnsafe: [best] };
    expect(recommendationText(en, { ...grid, recommendation }).requirements.join()).toContain(
      'you have 1,630 in all cities together',
    );
  }
});

test('a city that is marked down is charged its unanswered share of the hours, as the grid says', () => {
  const grid = measured(plan(THREE, 10, { hours: { slow: 10 } }), ['slow']);
  const [calm, slow] = grid.cells[0]!;
  const sites = slow!.sites.map((site) => ({ ...site, uptime: 0.4 }));
  const { chosen } = recommendLevel(grid.plan, [[calm!, { ...slow!, sites }]], grid.tables);
  expect(chosen!.downHours.value).toBeCloseTo(6);
  expect(en.grid.worstCity).toContain('10 h at 40% count as 6 h');
});

test('a break-even names the level that becomes cheaper, one threshold, and then its noise', () => {
  const grid = measured(
    plan(THREE, 20, { levels: ['RAFT', 'LOCAL_ONE'], prices: { machineMonth: 1 } }),
    ['siteIsolated'],
  );
  // Enough lost writes with no failure that LOCAL_ONE costs more than Raft beyond the noise.
  const row = grid.cells[1]!.map((cell) => ({
    ...cell,
    sites: cell.sites.map((site) => ({ ...site, lostWrites: 100, requestsDuringFailure: 15_000 })),
  }));
  expect(yearlyCostTable(en, { ...grid, cells: grid.cells.with(1, row) }).notes[0]).toMatch(
    /LOCAL_ONE would be the cheaper one if .* over about [\d.]+\sh a year \(assumed: 3\sh\)\. .* as low as .* as high as/,
  );
});

test('a change that a requirement needs is given its cost and its saving, but no payback', () => {
  const result = raftChangeText(measured(plan({ A: [3, 5], B: [1, 2] }, 16), ['siteLost']));
  expect(result).toMatch(/needed .*: no confirmed write lost with a site\. .* costs ₹3,00,000/);
  expect(result).toMatch(/saves/);
  expect(result).not.toMatch(/pays/);
});

test.each(['writeMs', 'readMs'])(
  'a p99 beyond the deadline with no failure is in the headline, and a deadline that helped is named: %s',
  (kind) => {
    const grid = measured(plan(THREE, 10, { deadline: '400 ms' }));
    const calm = grid.cells[0]![0]!;
    const sites = calm.sites.with(1, { ...calm.sites[1]!, [kind]: { p50: 20, p99: Infinity } });
    const late = { ...grid, cells: [[{ ...calm, sites }]] };
    const remedies = findRemedies(late, () => calm)!;
    const { details } = recommendationText(en, { ...late, remedies });
    expect(decisionSummary(en, late).headline).toBe(
      `${decisionSummary(en, grid).headline} Its p99 is beyond the deadline even with no failure.`,
    );
    expect(details.at(-1)![1]).toMatch(/^With a deadline of 800\sms, Raft kept up/);
  },
);

test('the guarantee for counters says on its own line that it needs clients not to retry', () => {
  const grid = measured(plan(THREE, 10, { data: 'merges', levels: ['QUORUM'] }));
  expect(recommendationText(en, grid).requirements[0]).toContain('only without retries');
  expect(recommendationStepRows(en, grid)[0]![1]).toContain('only without retries');
});
