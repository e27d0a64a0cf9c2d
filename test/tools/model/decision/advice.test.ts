import { describe, expect, test, vi } from 'vitest';
import {
  isInIndia,
  planLayoutChange,
  recommendLevel,
  totalOutcomeCost,
  yearlyLevelCostsOf,
} from '../../../../src/tools/model.ts';
import { en } from '../../../../src/tools/test-layout/text/decide/en.ts';
import { decisionJson } from '../../../../src/tools/reports/decision/data.ts';
import { yearlyCostTable, trafficText } from '../../../../src/tools/reports/decision/parts.ts';
import { layoutChangeText } from '../../../../src/tools/reports/decision/layout-change.ts';
import {
  formatCellMetrics,
  decisionNoteText,
  gridLegendText,
  gridNotes,
  cellTone,
} from '../../../../src/tools/reports/decision/text.ts';
import type { MeasuredGrid } from '../../../../src/tools/reports/decision/text.ts';
import {
  recommendationText,
  recommendationStepRows,
} from '../../../../src/tools/reports/decision/verdict.ts';
import {
  settingsCaveats,
  recommendedSettings,
} from '../../../../src/tools/reports/decision/settings.ts';
import { createDecisionDraft } from '../../../../src/tools/test-layout/round-trips/state/decision-draft.ts';
import { changeBetween, fileOf, measured, planOf, resolved } from './measured.ts';
import { decisionSummary } from '../../../../src/tools/reports/decision/summary.ts';
import { plainTextLines } from '../../../../src/tools/reports/plain-text.ts';
import { summaryElements } from '../../../../src/tools/reports/survival.ts';

vi.setConfig({ testTimeout: 120_000 });

const THREE = { A: [1, 4], B: [1, 4], C: [1, 4] } as const;
const ONE_ABROAD = { Mumbai: [1, 4], Hyderabad: [1, 4], Frankfurt: [1, 4] } as const;
const plan = (...given: Parameters<typeof fileOf>) => planOf(fileOf(...given));
const verdictOf = (grid: MeasuredGrid): string =>
  [
    summaryElements(decisionSummary(en, grid)).flatMap(plainTextLines),
    ...Object.values(recommendationText(en, grid)),
  ]
    .flat(2)
    .join(' ');
const reasons = (grid: MeasuredGrid) =>
  grid.recommendation.standings.map(({ ruledOutBecause }) => ruledOutBecause);

describe('hours unanswered', () => {
  test('are summed for each city before the worst is taken', () => {
    const grid = measured(
      plan({ ...THREE, B: [1, 5] }, 20, { hours: { siteIsolated: 6, pairPartitioned: 9 } }),
      ['siteIsolated', 'pairPartitioned'],
    );
    expect(grid.recommendation.chosen).toMatchObject({
      downHoursByCity: [5, 2, 5],
      downHours: { value: 5 },
    });
  });

  test('count in full for a level that stops writes everywhere, though it answers reads', () => {
    const grid = measured(
      plan(THREE, 12, { data: 'merges', levels: ['EACH_QUORUM', 'TWO'], hours: { storm: 1 } }),
      ['siteIsolated'],
    );
    expect(grid.recommendation.standings.map(({ downHours }) => downHours.value)).toEqual([3, 1]);
    expect(grid.recommendation.chosen?.level).toBe('TWO');
  });

  test('do not rank two levels whose ranges overlap', () => {
    const grid = measured(
      plan({ A: [2, 4], B: [2, 4] }, 12, {
        data: 'merges',
        levels: ['LOCAL_QUORUM', 'ALL'],
        hours: { storm: 1 },
      }),
    );
    const chosenWith = (requests: number) => {
      const cells = grid.cells.map(([calm], row) => [
        {
          ...calm!,
          sites: calm!.sites.map((site) => ({ ...site, requests, uptime: 0.98 + row / 100 })),
        },
      ]);
      return recommendLevel(grid.plan, cells, grid.tables).chosen?.level;
    };
    expect([chosenWith(100), chosenWith(100_000)]).toEqual(['LOCAL_QUORUM', 'ALL']);
  });
});

describe('a level is struck out', () => {
  const machine = { rate: 500, busyPercent: 50 };

  test('above its ceiling: at 1 ms a message, a leader of five takes 5 for a write and 1 for a read', () => {
    const at = (rate: number) =>
      measured(plan({ A: [2, rate], B: [2, 1], C: [1, 0] }, 20, { machine }));
    const below = at(300);
    const above = at(360);
    expect([reasons(below), reasons(above)]).toEqual([[null], ['over-capacity']]);
    expect(verdictOf(above)).toContain(
      'about 330 requests a second (170 writes), and you have 361',
    );
    expect(verdictOf(below)).toContain('90% of its ceiling');
  });

  test('if its writes miss the deadline, though its reads meet it', () => {
    const grid = measured(
      plan(THREE, 60, { data: 'merges', levels: ['EACH_QUORUM'], deadline: '50 ms' }),
    );
    expect(grid.recommendation.chosen).toBeNull();
    expect(verdictOf(grid)).toContain('0% of writes and 100% of reads');
  });

  test('if the real rate for each key is too high for Paxos', () => {
    const at = (keys: number) =>
      measured(plan({ A: [1, 200], B: [1, 200], C: [1, 0] }, 40, { levels: ['SERIAL'], keys }));
    expect([reasons(at(20)), reasons(at(4000))]).toEqual([['too-slow'], [null]]);
  });

  test('if its one key is busier than a run can make it', () => {
    const grid = measured(
      plan({ A: [1, 900], B: [1, 0], C: [1, 0] }, 1, { levels: ['SERIAL'], keys: 1 }),
    );
    expect(reasons(grid)).toEqual(['hot-keys']);
    expect(trafficText(en, grid.plan)).toMatch(/get 900 each.*more conflicts/);
  });
});

test.each([
  [0.1, 3],
  [70, 11],
  [500, 20],
  [90_000, 2_000_000],
])(
  'the sample keeps the rate for each key: %d requests a second from each of two cities on %d keys',
  (rate, keys) => {
    const sample = plan({ A: [3, rate], B: [2, rate] }, 20, { keys });
    expect(sample.requestsPerSecond / sample.keyCount / ((2 * rate) / keys)).toBeCloseTo(1, 2);
  },
);

describe('a site that is lost for good', () => {
  test('strikes out a level that confirms there alone, if another level survives', () => {
    const grid = measured(
      plan({ A: [2, 5], B: [2, 0], C: [1, 0] }, 18, {
        data: 'stock',
        levels: ['LOCAL_SERIAL', 'RAFT'],
      }),
      ['siteLost'],
    );
    const [local, raft] = decisionJson(grid, []).levels;
    expect(reasons(grid)).toEqual(['site-loss', null]);
    expect(local!.siteLoss[0]!.rpoMs).toBeGreaterThan(2000);
    expect(raft).toMatchObject({
      unansweredHours: 0,
      siteLoss: [{ rpoMs: 0 }, { rtoMs: 0 }, { rtoMs: 0 }],
    });
    expect(raft!.siteLoss[0]!.rtoMs).toBeGreaterThan(1000);
    expect(settingsCaveats(en, grid).join()).toMatch(
      /Raft’s RTO rests on an election timeout of 1000 ms/,
    );
  });

  test('leaves no level that fits if it holds the majority', () => {
    const grid = measured(plan({ A: [2, 5], B: [1, 3] }, 18), ['siteLost']);
    expect(verdictOf(grid)).toMatch(
      /cut off or lost +✕\sStops everywhere +Only after repair +✕\sUp to the last/,
    );
    expect(recommendationStepRows(en, grid).join()).not.toMatch(/guaranteed/i);
    expect(decisionSummary(en, grid).headline).toBe(`${en.verdict.none}.`);
    expect(decisionJson(grid, [])).toMatchObject({
      recommended: null,
      nearest: ['RAFT'],
      settings: [],
    });
    expect(verdictOf(grid)).toMatch(/Missed: no confirmed write lost with a site.* if A is lost/);
    expect(decisionJson(grid, []).warnings).toContainEqual({
      kind: 'site-loss',
      parameters: { level: 'RAFT', names: 'A' },
    });
  });
});

describe('a witness', () => {
  test('is not the first leader, even if it is nearest to everybody', () => {
    const roundTripsMs = [
      [0, 5, 5],
      [5, 0, 60],
      [5, 60, 0],
    ];
    const grid = measured(plan({ W: [1, 0], A: [1, 4], B: [1, 5] }, 0, { roundTripsMs }));
    expect(decisionJson(grid, []).leader).toBe('B');
    expect(grid.cells[0]![0]!.sites[2]!.writeMs.p50).toBeCloseTo(5, 0);
  });

  test('is measured and offered for two sites, with its cost and its saving', () => {
    const file = fileOf({ A: [1, 100], B: [1, 100] }, 16, {
      hours: { siteIsolated: 4, pairPartitioned: 0 },
    });
    const today = measured(planOf(file), ['siteIsolated', 'siteLost']);
    const larger = measured(planLayoutChange(today.plan.decision, 'RAFT')!, [
      'siteIsolated',
      'siteLost',
    ]);
    const change = changeBetween(today, larger);
    // Each city is spared the other's 2 hours, at 100 requests a second and ₹1 for each.
    expect(change).toMatchObject({
      yearlyCost: 300_000,
      yearlySaving: { value: expect.closeTo(1_440_000) },
    });
    expect(layoutChangeText(en, { ...today, change })!.result).toMatch(
      / 2\sh, against 4\sh.*saves ₹14,00,000\. It pays/,
    );
    expect(decisionSummary(en, today).headline).toBe(
      'Raft misses the goal: one machine down stops writes everywhere.',
    );
    const draft = createDecisionDraft();
    draft.edit(file);
    draft.applyChange(larger.plan.decision);
    expect(resolved(draft.store.getState().file).decision).toEqual(larger.plan.decision);
    expect(draft.store.getState().file.hours).toEqual(file.hours);
    draft.removeSite(file.sites.length);
    expect(resolved(draft.store.getState().file).decision).toEqual(today.plan.decision);
  });

  test('is said to raise losses if it takes the majority from the busy site', () => {
    const today = measured(plan({ A: [2, 100], B: [1, 5] }, 16, { hours: { siteIsolated: 4 } }), [
      'siteIsolated',
    ]);
    const larger = measured(planLayoutChange(today.plan.decision, 'RAFT')!, [
      'siteIsolated',
      'siteLost',
    ]);
    const change = changeBetween(today, larger);
    // A stops for 2 hours and B is spared them: 95 requests a second more, at ₹1 each.
    const { result } = layoutChangeText(en, { ...today, change })!;
    expect(result).toMatch(/losses of all cities together rise by ₹6,80,000/);
    expect(result).not.toContain('−₹');
  });

  test('pays for itself from the hours of a lost site that it names', () => {
    const at = (lost: number) => {
      const file = fileOf({ A: [1, 3], B: [1, 3] }, 16, { hours: { siteLost: lost } });
      const today = measured(planOf(file), ['siteLost']);
      const larger = measured(planLayoutChange(today.plan.decision, 'RAFT')!, ['siteLost']);
      return { ...today, change: changeBetween(today, larger) };
    };
    const never = at(0);
    expect(layoutChangeText(en, never)!.result).toMatch(
      /pays for itself if a site is lost for over/,
    );
    const { yearlySaving } = at(never.change.paysFromLostHours!).change;
    expect(yearlySaving.value / 300_000).toBeCloseTo(1, 3);
  });

  test('is not called a cure if the level then misses its deadline', () => {
    const today = measured(plan({ A: [2, 4], B: [1, 0] }, 60, { deadline: '30 ms' }), ['siteLost']);
    const larger = measured(planLayoutChange(today.plan.decision, 'RAFT')!, ['siteLost']);
    const grid = { ...today, change: changeBetween(today, larger) };
    expect(verdictOf(grid)).toMatch(/without success.*Misses the deadline/);
    expect(recommendedSettings(grid)).toEqual([]);
  });

  test.each([
    ['RAFT', [2, 1], [1, 1, 1]],
    ['RAFT', [3, 3], [3, 3, 1]],
    ['RAFT', [3, 1], [2, 2, 1]],
    ['SERIAL', [3, 1, 1], [2, 2, 1]],
    ['SERIAL', [2, 1, 1], [2, 2, 1]],
    ['RAFT', [1, 1, 1], undefined],
    ['RAFT', [2, 2, 2], undefined],
    ['LOCAL_SERIAL', [3, 3], undefined],
    ['ALL', [1, 1], undefined],
    ['LOCAL_QUORUM', [2, 2, 2], [3, 3, 3]],
    ['EACH_QUORUM', [4, 2], [3, 3]],
  ] as const)(
    'is part of the smallest change only where needed: %s on %j becomes %j',
    (level, from, to) => {
      const sites = Object.fromEntries(from.map((n, i) => [`dc${i}`, [n, 9 - i] as const]));
      const changed = planLayoutChange(plan(sites, 20, { data: 'merges' }).decision, level);
      expect(changed?.decision.sites.map(({ replicas }) => replicas)).toEqual(to);
    },
  );

  test('is placed among the replicas, however far away other clients are', () => {
    const roundTripsMs = [
      [0, 14, 120],
      [14, 0, 135],
      [120, 135, 0],
    ];
    const { decision } = plan(ONE_ABROAD, 0, { roundTripsMs, keepInIndia: true });
    expect(planLayoutChange(decision, 'RAFT')!.decision.roundTripsMs[3]).toEqual([
      14, 14, 135, 0.5,
    ]);
  });

  test('is not offered where a majority already outlives any site', () => {
    expect(verdictOf(measured(plan(THREE, 16), ['siteLost']))).toContain(
      en.survival.change.needless({ goal: en.survival.survived.machine }),
    );
  });
});

test('a slow replica that is alone at its site adds 50 ms each way, to its clients and to its followers', () => {
  const [calm, slow] = measured(plan(THREE, 10), ['slow']).cells[0]!;
  expect(slow!.sites[0]!.writeMs.p50! - calm!.sites[0]!.writeMs.p50!).toBeCloseTo(200, 0);
});

test('Cassandra’s settings give the replication map, the levels and the timeouts that were measured', () => {
  const sites = { 'Navi Mumbai': [2, 4], "it's Pune": [2, 4], Goa: [1, 0] } as const;
  const grid = measured(plan(sites, 12, { levels: ['SERIAL'], deadline: '3 s' }));
  expect(recommendedSettings(grid)[0]!.lines).toEqual([
    "CREATE KEYSPACE app WITH replication = {'class': 'NetworkTopologyStrategy', 'Navi Mumbai': 2, 'it''s Pune': 2, 'Goa': 1};",
    'datastax-java-driver {',
    '  basic.load-balancing-policy.local-datacenter = "Navi Mumbai"',
    '  basic.request.consistency = QUORUM',
    '  basic.request.serial-consistency = SERIAL',
    '  basic.request.timeout = 3000 milliseconds',
    '  advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 2',
    '  advanced.heartbeat.interval = 1 seconds',
    '  advanced.heartbeat.timeout = 1 seconds',
    '  profiles.reads.basic.request.consistency = SERIAL',
    '}',
    'read_request_timeout: 5000ms',
    'write_request_timeout: 3000ms',
    'cas_contention_timeout: 3000ms',
    'commitlog_sync: batch # remove commitlog_sync_period',
  ]);
  expect(grid.plan.rows[0]!.run.scenario).toMatchObject({
    services: { main: { dynamo: { writeTimeout: 3_000_000, readTimeout: 5_000_000 } } },
  });
});

describe('the report', () => {
  test('counts the cities that are down beside the worst city’s percentage', () => {
    const grid = measured(plan(THREE, 10, { levels: ['QUORUM', 'ALL'] }), ['siteIsolated']);
    expect(grid.cells.map((row) => formatCellMetrics(en, grid.plan, row[1]!).slice(0, 2))).toEqual([
      ['0%', '1 city down'],
      ['0%', 'all down'],
    ]);
  });

  test('does not colour a cell as good if it answers everything but loses writes', () => {
    const cell = measured(plan(THREE, 90, { levels: ['ONE'] }), ['siteIsolated']).cells[0]![1]!;
    expect(cell.availability).toBe(1);
    expect([cell, { ...cell, lostWrites: 0, doubledWrites: 0 }].map(cellTone)).toEqual([
      'bad',
      'good',
    ]);
  });

  test('does not credit a level that answers nothing with having no conflict', () => {
    const grid = measured(plan(THREE, 90, { levels: ['ALL'], deadline: '50 ms' }));
    expect(recommendationStepRows(en, grid)[0]![1]).toMatch(
      /Misses the deadline.*no guarantee either/,
    );
  });

  test('names both sites of an even split', () => {
    const [note] = resolved(fileOf({ A: [2, 4], B: [2, 4] }, 10)).warnings;
    expect(decisionNoteText(en, note!)).toContain('Each of A and B has exactly half');
  });

  test('names stale reads in the key only where cells count them', () => {
    expect(gridLegendText(en, plan(THREE, 10, { data: 'merges' }))).toContain('stale reads');
    expect(gridLegendText(en, plan(THREE, 10))).not.toContain('stale');
  });

  test('says that a site without replicas is in no pair', () => {
    const notes = (keepInIndia: boolean) =>
      gridNotes(en, plan(ONE_ABROAD, 90, { keepInIndia }), []);
    expect(notes(true)).toContain(en.grid.replicaPairs);
    expect(notes(false)).not.toContain(en.grid.replicaPairs);
  });

  test('does not present the only level that fits as a winner on hours', () => {
    expect(verdictOf(measured(plan(THREE, 10, { hours: { siteIsolated: 1 } })))).toContain(
      en.verdict.noRival,
    );
  });
});

describe('costs', () => {
  test('scale missed deadlines under Paxos by the traffic on busy keys, as they do lost writes', () => {
    const grid = measured(plan(THREE, 80, { levels: ['SERIAL', 'QUORUM'], keys: 8 }));
    const at = (busyKeysPercent: number) => {
      const decision = {
        ...grid.plan.decision,
        prices: { ...grid.plan.decision.prices, busyKeysPercent },
      };
      return yearlyLevelCostsOf({ ...grid.plan, decision }, grid.cells, 'SERIAL').map(
        (year) => totalOutcomeCost(year).value,
      );
    };
    expect(at(0)).toEqual([0, 0]);
    expect(at(50).map((cost, i) => cost / at(5)[i]!)).toEqual([
      expect.closeTo(10),
      expect.closeTo(10),
    ]);
  });

  test('have two significant figures and a range, and a run that happened to lose nothing ranks nothing', () => {
    const grid = measured(
      plan(THREE, 2, { levels: ['RAFT', 'LOCAL_ONE'], prices: { machineMonth: 1 } }),
      ['siteIsolated'],
    );
    expect(grid.cells[1]![0]!.lostWrites).toBe(0);
    expect(decisionJson(grid, []).rupees[1]).toMatchObject({ ranking: null, breakEven: null });
    const { rows, notes } = yearlyCostTable(en, grid);
    expect(rows[0]![1]).toBe('₹43,000');
    expect(rows[1]![4]!.replaceAll(',', '')).toMatch(/^₹\d\d0* \(₹\d\d0* to ₹\d\d0*\)$/);
    expect(notes[0]).toMatch(/cannot be ranked.*LOCAL_ONE was struck out/);
  });
});

test('the advice for data that merges names its stale reads', () => {
  const grid = measured(
    plan({ A: [2, 4], B: [2, 4], C: [2, 4] }, 30, {
      data: 'merges',
      levels: ['LOCAL_QUORUM', 'QUORUM', 'RAFT'],
    }),
    ['siteIsolated'],
  );
  expect(grid.cells.map((row) => row.some(({ staleReads }) => staleReads > 0))).toEqual([
    true,
    false,
    false,
  ]);
  expect(verdictOf(grid)).toMatch(
    /stale reads: \d+ of \d+ with no failure, and at worst \d\d of \d+ \(“. cut off”\)/,
  );
});

describe('data residency', () => {
  const sites = { Pune: [2, 4], 'chennai-dc2': [1, 0], Frankfurt: [1, 4], Dubai: [1, 0] } as const;

  test('is noted for money, with its source, and counts a witness', () => {
    const notes = (data: string) =>
      resolved(fileOf(sites, 90, { data })).warnings.map((warning) =>
        decisionNoteText(en, warning),
      );
    expect(notes('money')).toEqual([
      expect.stringMatching(/RBI.*6 April 2018.*: Frankfurt, Dubai\./),
    ]);
    expect(notes('stock')).toEqual([]);
  });

  test('can keep replicas in India, so that clients abroad pay the round trip', () => {
    const grid = measured(plan(sites, 90, { keepInIndia: true }), ['siteIsolated']);
    expect(grid.plan.decision.sites.map(({ replicas }) => replicas)).toEqual([2, 1, 0]);
    expect(grid.cells[0]![0]!.sites[2]!.writeMs.p50).toBeCloseTo(90, 0);
    expect(grid.recommendation.standings[0]!.downHoursByCity).toEqual([0, null, 2]);
    expect(() => plan(THREE, 20, { keepInIndia: true })).toThrow('too-few-in-india');
  });

  test.each([
    [true, 1_000_000],
    [false, 3_000_000],
  ])(
    'leaves Raft’s election timeout to the sites with replicas (kept in India: %s)',
    (keepInIndia, electionTimeoutMin) => {
      const roundTripsMs = [
        [0, 14, 300],
        [14, 0, 300],
        [300, 300, 0],
      ];
      expect(
        plan(ONE_ABROAD, 0, { roundTripsMs, keepInIndia }).rows[0]!.run.scenario,
      ).toMatchObject({ services: { main: { raft: { electionTimeoutMin } } } });
    },
  );

  test('goes by a site’s name unless the file says otherwise', () => {
    const site = { replicas: 1, rate: 1 };
    const indian = [
      'ap-south-1b',
      'asia-south2-a',
      'Navi Mumbai',
      'centralindia',
      'Gurugram DR',
      'पुणे',
    ];
    const names = [...indian, 'ap-southeast-1', 'Indiana', 'DC2'];
    expect(names.filter((id) => isInIndia({ ...site, id }))).toEqual(indian);
    expect(isInIndia({ ...site, id: 'DC2', inIndia: true })).toBe(true);
  });
});

test('airport codes and former names place a site in India, and a like word abroad does not', () => {
  const ids = ['DEL', 'del-2', 'Poona', 'Mar del Plata', 'Del Rio', 'Delaware'];
  expect(ids.filter((id) => isInIndia({ id, replicas: 1, rate: 1 }))).toEqual(ids.slice(0, 3));
});
