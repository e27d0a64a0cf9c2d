/** What a change promises is what the page shows once it is applied. */
import { expect, test } from 'vitest';
import { measureFailures } from '../../../../src/tools/model/decision/measure.ts';
import {
  FINAL_RUN_COUNT,
  measureDecision,
  parseDecisionFile,
  totalOutcomeCost,
  yearlyLevelCostsOf,
} from '../../../../src/tools/model.ts';
import type { DecisionFile, TaskResultRequester } from '../../../../src/tools/model.ts';
import { measureFailureFamily } from '../../../../src/tools/model/survival/measure.ts';
import { createDecisionDraft } from '../../../../src/tools/test-layout/round-trips/state/decision-draft.ts';
import { layoutChangeText } from '../../../../src/tools/reports/decision/layout-change.ts';
import { decisionSummary } from '../../../../src/tools/reports/decision/summary.ts';
import { failureHoursListText } from '../../../../src/tools/reports/decision/text.ts';
import type { MeasuredGrid } from '../../../../src/tools/reports/decision/text.ts';
import { en } from '../../../../src/tools/test-layout/text/decide/en.ts';
import { sized } from '../../../tiers.ts';
import { fileOf, planOf } from './measured.ts';
import { drawn } from './topologies.ts';

const known = new Map<string, unknown[]>();
/** Runs each task at once. Equal inputs give equal results, so none runs twice. */
const need = ((name: string, inputs: readonly never[]) =>
  inputs.map((input) => {
    const key = name + JSON.stringify(input);
    if (!known.has(key))
      known.set(key, name === 'grid' ? [...measureFailures(input)] : [measureFailureFamily(input)]);
    return known.get(key);
  })) as TaskResultRequester;

/** Measures a file, and again after pressing Apply. Null if no change is offered. */
function applied(written: DecisionFile, runs: number) {
  const read = parseDecisionFile(written);
  if (!read.ok) throw new Error(read.problem.kind);
  const draft = createDecisionDraft();
  draft.edit(read.value);
  const measure = () => measureDecision(need, planOf(draft.store.getState().file), runs).results!;
  const before = measure();
  if (!before.change?.isCure) return null;
  draft.applyChange(before.change.plan.decision);
  return { before, change: before.change, after: measure() };
}

function expectKept({ before, change, after }: NonNullable<ReturnType<typeof applied>>): void {
  const { level, downHours, writeP99 } = change.standing;
  const row = after.plan.decision.levels.indexOf(level);
  const year = ({ plan, cells }: MeasuredGrid) => yearlyLevelCostsOf(plan, cells, level)[row]!;
  expect(after.recommendation.standings[row]).toMatchObject({ downHours, writeP99 });
  expect(totalOutcomeCost(year(before)).value - totalOutcomeCost(year(after)).value).toBeCloseTo(
    change.yearlySaving.value,
    2,
  );
  expect(year(after).machines - year(before).machines).toBe(change.yearlyCost);
  expect(change.recommended).toBe(after.recommendation.chosen!.level);
  expect(layoutChangeText(en, before)!.note).toContain(
    failureHoursListText(en, after.plan.decision.hours),
  );
}

test('over drawn layouts, Apply shows the promised hours, latency, saving and level', async () => {
  const offers = (await drawn(sized(1, 40), 5)).flatMap(([nth, file]) => {
    // Some have a site with clients alone, some the default hours, and some a rival level.
    const spare = file.sites.length > 2 && nth % 2 === 0 ? 0 : file.sites[0]!.replicas;
    const sites = file.sites.with(0, { ...file.sites[0]!, replicas: spare, rate: 3 });
    const hours = nth % 3 === 1 ? {} : file.hours;
    const levels = nth % 4 === 1 ? ['RAFT', 'SERIAL', 'QUORUM'] : ['RAFT'];
    return applied({ ...file, sites, hours, levels, keys: 400 } as DecisionFile, 1) ?? [];
  });
  expect(offers.length).toBeGreaterThanOrEqual(sized(1, 15));
  offers.forEach(expectKept);
}, 900_000);

test('a change that moves a replica keeps its promise on all seeds, and shows its saving', () => {
  const more = { hours: { siteLost: 8 }, prices: { margin: 5 } };
  const file = fileOf({ Pune: [2, 3], Goa: [1, 1], Indore: [0, 0] }, 20, more);
  const offer = applied(file, sized(5, FINAL_RUN_COUNT))!;
  expectKept(offer);
  expect(offer.after.plan.decision.hours).toMatchObject({
    siteIsolated: 3,
    pairPartitioned: 6,
    siteLost: 12,
  });
  expect(layoutChangeText(en, offer.before)!.result).toMatch(/no more machines\. .* saves ₹/);
}, 300_000);

test('a change after which another level is advised says so', () => {
  const more = {
    data: 'merges',
    levels: ['LOCAL_QUORUM', 'QUORUM'],
    hours: { siteIsolated: 0, siteLost: 5 },
  };
  const offer = applied(fileOf({ A: [1, 2], B: [1, 2] }, 20, more), 1)!;
  expectKept(offer);
  const other = { ...offer.before, change: { ...offer.change, recommended: 'ONE' as const } };
  expect(decisionSummary(en, other).change).toContain(en.extra.thenChoose({ level: 'ONE' }));
}, 300_000);
