import { expect, test, vi } from 'vitest';
import {
  createTaskCache,
  goalStatusOf,
  candidateLayoutChanges,
  measureDecisionWithCosts,
  planGrid,
  summariseCell,
  gridTask,
} from '../../../../src/tools/model.ts';
import type { GridPlan } from '../../../../src/tools/model.ts';
import { measureFailures } from '../../../../src/tools/model/decision/measure.ts';
import { findRemedies } from '../../../../src/tools/model/decision/remedies.ts';
import { findSurvivalFix } from '../../../../src/tools/model/survival/change.ts';
import { SHARED_TASKS } from '../../../../src/tools/model/tasks.ts';
import { decisionSummary } from '../../../../src/tools/reports/decision/summary.ts';
import { recommendationText } from '../../../../src/tools/reports/decision/verdict.ts';
import { survivalRowText, trafficShareText } from '../../../../src/tools/reports/survival.ts';
import { en } from '../../../../src/tools/test-layout/text/decide/en.ts';
import { meshOf, runOfLayout, tableOf, timing } from '../survival/layouts.ts';
import { fileOf, measured, planOf } from './measured.ts';

vi.setConfig({ testTimeout: 120_000 });

const plan = (...given: Parameters<typeof fileOf>) => planOf(fileOf(...given));

test.each([
  [[7, 4, 2], 'missed', /Stops in A \(53\.8% of traffic\) if B or C leads/],
  [[6, 4, 2], 'met', /Except in A \(50% of traffic\)/],
] as const)('with the rates %j, the goal of any link is %s', ([a, b, c], status, cell) => {
  const grid = measured(plan({ A: [1, a], B: [1, b], C: [1, c] }, 10), [], 1, true);
  const { wording, table, bySite } = decisionSummary(en, grid);
  expect(goalStatusOf(table, 'link')).toBe(status);
  expect(survivalRowText(wording, table[2]!).cells[0]!.text).toMatch(cell);
  expect(bySite!.rows[2]!.slice(2).join('|').replaceAll('\u00a0', ' ')).toMatch(
    /^20 ms\|20 ms \([AB]\)\|One link, under some leaders; Site \+ machine$/,
  );
});

test('a share is never rounded to none, half or all', () => {
  expect([0, 1e-4, 0.4999, 0.5, 0.5001, 0.9999, 1].map(trafficShareText).join(' ')).toBe(
    '0% <0.1% <50% 50% >50% >99.9% 100%',
  );
});

test.each([
  [{ A: [2, 5], B: [2, 5], C: [0, 0] }, [2, 2, 1]],
  [{ A: [3, 5], B: [0, 0], C: [0, 0] }, [1, 1, 1]],
  [{ A: [3, 5], B: [0, 0] }, [1, 1, 1]],
] as const)('the empty sites of %j get replicas before a site is invented', (sites, replicas) => {
  const { plan: today, recommendation } = measured(plan(sites, 10, { survive: 'site' }));
  const [first] = candidateLayoutChanges(today.decision, recommendation);
  expect(first!.decision.sites.map((site) => site.replicas)).toEqual(replicas);
});

test('the battery also fills an empty site before it invents one', () => {
  const sites = [1, 1, 0].map((voters, i) => ({ voters, learners: 0, home: voters ? i : null }));
  const run = runOfLayout({ level: 'QUORUM', sites, cables: meshOf(3) });
  const change = findSurvivalFix({ run, table: tableOf(run), goal: 'site', timing })!;
  expect(Object.fromEntries(change.table[0]!.layout)).toEqual({ s0: 1, s1: 1, s2: 1 });
});

test('of two levels that miss one requirement, the nearest is the one that meets the goal', () => {
  const more = { levels: ['LOCAL_SERIAL', 'SERIAL'], survive: 'machine', keys: 400 };
  const grid = measured(plan({ A: [2, 3], B: [1, 0] }, 12, more), [], 1, true);
  expect(grid.recommendation.leastUnsafe.map(({ level }) => level)).toEqual([
    'SERIAL',
    'LOCAL_SERIAL',
  ]);
});

const calmOf = (other: GridPlan) =>
  summariseCell([...measureFailures(gridTask(other, other.rows[0]!, 1))]);
const THREE = { A: [1, 4], B: [1, 4], C: [1, 4] } as const;

test.each([
  [
    'distance',
    70,
    { levels: ['SERIAL'], deadline: '200 ms' },
    /^With a deadline of [48]00\sms, SERIAL kept up[^.]*\. Raft was not/,
  ],
  [
    'contention',
    70,
    { levels: ['SERIAL'], deadline: '5 s', keys: 1 },
    /^With the requests spread over 480 keys, SERIAL kept up/,
  ],
  [
    'slow machines',
    10,
    { machine: { rate: 5, busyPercent: 50 } },
    /^With machines that each serve \d+ requests a second, Raft kept up[^.]*\.$/,
  ],
] as const)('against %s, only what helped in a run is advised', (_, ms, more, advice) => {
  const grid = measured(plan(THREE, ms, more));
  const { details } = recommendationText(en, { ...grid, remedies: findRemedies(grid, calmOf)! });
  expect(details.at(-1)![1]).toMatch(advice);
});

test('Raft is not advised where it would lose writes too', () => {
  const grid = measured(plan({ A: [2, 3], B: [1, 0] }, 12, { levels: ['SERIAL'], keys: 400 }));
  expect([grid.recommendation.chosen, findRemedies(grid, calmOf)]).toEqual([null, []]);
});

test('finished results stay while the runs for costs and exports are made', () => {
  const { decision } = plan({ A: [3, 1], B: [3, 1] }, 10, {
    levels: ['LOCAL_QUORUM'],
    data: 'merges',
    allPairs: false,
  });
  const plain = planGrid(decision, () => false);
  const evaluate = createTaskCache();
  const valuesOf = (whole: GridPlan | null) => {
    const values = [];
    for (;;) {
      const { value, next } = evaluate((need) => measureDecisionWithCosts(need, plain, whole, 5));
      values.push(value);
      if (!next) return values;
      next.inputs.forEach((input, nth) => next.record([...SHARED_TASKS[next.name](input)], nth));
    }
  };
  valuesOf(null);
  const values = valuesOf(planGrid(decision, (kind) => kind === 'siteLost'));
  expect(new Set(values.map(({ results }) => results?.runs))).toEqual(new Set([5]));
  expect([values[0]!.priced, values.at(-1)!.priced?.runs]).toEqual([null, 5]);
});
