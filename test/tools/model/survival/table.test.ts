import { describe, expect, test, vi } from 'vitest';
import {
  goalStatusOf,
  planLayoutChange,
  survivalStatusOf,
  survivalInputForLevel,
  survivalTasksByFamily,
} from '../../../../src/tools/model.ts';
import type { Run } from '../../../../src/engine/internal.ts';
import type { FailureFamily } from '../../../../src/tools/model.ts';
import { findSurvivalFix } from '../../../../src/tools/model/survival/change.ts';
import { measureFailureFamily } from '../../../../src/tools/model/survival/measure.ts';
import { yearlyCostTable } from '../../../../src/tools/reports/decision/parts.ts';
import { recommendedSettings } from '../../../../src/tools/reports/decision/settings.ts';
import { decisionSummary } from '../../../../src/tools/reports/decision/summary.ts';
import { plainTextLines } from '../../../../src/tools/reports/plain-text.ts';
import { survivalRowText, summaryElements } from '../../../../src/tools/reports/survival.ts';
import { en } from '../../../../src/tools/test-layout/text/decide/en.ts';
import { changeBetween, fileOf, measured, planOf } from '../decision/measured.ts';
import { shop } from '../operate/shop.ts';
import { SECOND, ms, simulated } from '../../../engine/runs.ts';
import { WORDS } from '../../../limits.ts';

vi.setConfig({ testTimeout: 300_000 });

const timing = { warmUp: SECOND, shortest: 2 * SECOND, longest: 6 * SECOND };
const rowOf = (run: Run, family: FailureFamily) => measureFailureFamily({ run, family, timing });
const wording = { text: en.survival, name: (id: string) => id };
const plan = (...given: Parameters<typeof fileOf>) => planOf(fileOf(...given));

describe('a row', () => {
  test('is missed if a lost site carried the others’ traffic, although its machine alone is not needed', () => {
    const star = shop({ isLinked: (a) => a === 0 });
    expect(survivalStatusOf(rowOf(star, 'machine'))).toBe('met');
    expect(rowOf(star, 'site').outcomes[0]).toMatchObject({
      failure: { sites: ['pune'] },
      writing: 'stops',
    });
  });

  test('probes every set of replicas, where a key is not on every machine', () => {
    const keys = Array.from({ length: 20 }, (_, i) => `k${i}`);
    const initial = Object.fromEntries(keys.map((key) => [key, 100]));
    const run = shop({
      service: { mode: 'tunable', initial, dynamo: { n: 1 } },
      workload: { keys },
    });
    expect(rowOf(run, 'machine').outcomes.map(({ writing }) => writing)).toEqual(
      Array(6).fill('stops'),
    );
  });

  test('is missed if one cut link splits a chain of sites in half', () => {
    const chain = shop({
      cities: 4,
      isLinked: (a, b) => b === a + 1,
      service: { mode: 'tunable' },
    });
    expect(rowOf(chain, 'link').outcomes[0]).toMatchObject({
      failure: { fibre: 'nagpur-nashik' },
      writing: 'stops',
    });
  });

  test('finds the writes that a quick service loses with a site, beside a slow one that loses none', () => {
    const run = shop();
    const { services } = run.scenario;
    services['quick'] = { ...services['till']!, mode: 'ap' };
    expect(
      rowOf(run, 'site').outcomes.filter((outcome) => outcome.destroyedWrites > 0),
    ).toHaveLength(6);
  });

  test('does not excuse a site that has a quorum but misses the deadline', () => {
    const run = shop({ service: { mode: 'tunable' }, deadline: ms(100) });
    run.scenario.fibres[1]!.classes = { copy: { kind: 'constant', micros: ms(150) } };
    expect(rowOf(run, 'link').outcomes[0]!.writing).toBe('stalls');
  });

  test('finds the loss with a majority’s site that happened not to lead', () => {
    const { decision } = plan({ A: [2, 1], B: [1, 30] }, 10);
    const row = measureFailureFamily({
      ...survivalInputForLevel(decision, 'RAFT'),
      family: 'site',
    });
    expect(survivalRowText(wording, row).cells[2]!.text).toContain('Up to the last');
  });

  test('is no pass if no write is ever confirmed', () => {
    expect(goalStatusOf([rowOf(shop({ deadline: ms(5) }), 'machine')])).toBe('not-tested');
  });

  test('is no pass if it was sampled, and says how many were tried', () => {
    const sites = Object.fromEntries(
      Array.from({ length: 12 }, (_, i) => [`dc${i}`, [1, 1] as const]),
    );
    const { run } = survivalInputForLevel(plan(sites, 10).decision, 'ONE');
    const row = measureFailureFamily({ run, family: 'link', timing: { ...timing, shortest: 1 } });
    expect([survivalStatusOf(row), survivalRowText(wording, row).tried]).toEqual([
      'not-tested',
      '40 of 198 tried',
    ]);
  });

  test('replays its worst case, in which a probe that fails over stays in its site', () => {
    const { outcomes } = rowOf(shop({ service: { mode: 'tunable' } }), 'machine');
    const { replay } = outcomes[0]!;
    const { history } = simulated(replay.run, 10 * SECOND);
    const moved = history.find(
      ({ replica, place, outcome }) => replica !== place && outcome === 'ok',
    )!;
    expect(moved.finishedAt - replay.at).toBe(outcomes[0]!.resumesAfter);
  });
});

test.each([
  [
    'a periodic commit log',
    { service: { mode: 'tunable', dynamo: { commitLog: 'periodic' } } },
    { settings: [{ value: 'batch' }] },
  ],
  [
    'two machines',
    { cities: 2 },
    { run: { scenario: { hosts: [{ site: 'pune' }, { site: 'nagpur' }, { site: 'new-site' }] } } },
  ],
] as const)('the battery proposes a measured cure for %s', (_, options, cure) => {
  const run = shop(options);
  const table = survivalTasksByFamily({ run, timing }).map(measureFailureFamily);
  expect(findSurvivalFix({ run, table, goal: 'machine', timing })).toMatchObject(cure);
});

describe('Decide', () => {
  const THREE = { A: [1, 3], B: [1, 3], C: [1, 3] } as const;

  test('prefers the level that meets the goal to a quicker one, and offers a change if only that is in time', () => {
    const within = (deadline: string) =>
      measured(
        plan({ A: [3, 3], B: [2, 3] }, 40, {
          data: 'merges',
          levels: ['LOCAL_QUORUM', 'QUORUM'],
          deadline,
        }),
        [],
        1,
        true,
      );
    expect(within('1 s').recommendation.chosen!.level).toBe('QUORUM');
    const today = within('20 ms');
    const larger = measured(planLayoutChange(today.plan.decision, 'LOCAL_QUORUM')!, [], 1, true);
    const summary = decisionSummary(en, { ...today, change: changeBetween(today, larger) });
    expect(summary.headline).toBe(
      'LOCAL_QUORUM misses the goal: one machine down stops writes in its site, and losing any site erases confirmed writes.',
    );
    expect(summary.change).toMatch(
      /add 1 replica in B\. Tested: it survives any one machine\. Even then, losing any site erases confirmed writes/,
    );
    const words = summaryElements(summary)
      .flatMap(plainTextLines)
      .join(' ')
      .match(/\S*\w\S*/g)!;
    expect(words.length).toBeLessThanOrEqual(WORDS.survivalSummary);
  });

  test('writes a counter in one round trip, and prints the commit log that it measured', () => {
    const grid = measured(plan(THREE, 50, { data: 'merges', levels: ['TWO'], deadline: '60 ms' }));
    expect(grid.recommendation.chosen!.writeP99).toBeCloseTo(50, 0);
    expect(recommendedSettings(grid)[0]!.lines.join()).toContain('commitlog_sync: batch');
  });

  test('rules a level out by capacity only on the user’s own machine', () => {
    const on = (more: object) => measured(plan({ ...THREE, A: [1, 9000] }, 10, more));
    expect(on({ ownMachine: true }).recommendation.chosen).toBeNull();
    const assumed = on({});
    expect(assumed.recommendation.chosen!.requirements).toContainEqual({
      id: 'capacity',
      status: 'not-tested',
    });
    expect(decisionSummary(en, assumed).reason).toContain(en.verdict.assumedCeiling);
  });

  test('ranks by hours and prices only if the user gives them', () => {
    const given = (more: object) =>
      measured(plan(THREE, 10, { levels: ['RAFT', 'SERIAL'], keys: 400, ...more }), [
        'pairPartitioned',
      ]);
    const assumed = given({});
    expect(assumed.recommendation.chosen!.level).toBe('RAFT');
    expect(yearlyCostTable(en, assumed).notes[0]).toBe(en.rupees.unranked);
    expect(given({ hours: { pairPartitioned: 3 } }).recommendation.chosen!.level).toBe('SERIAL');
  });
});
