import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  DECISION_LEVELS,
  FAILURE_FAMILIES,
  planLayoutChange,
  stopsWrites,
  survivalStatusOf,
  survivalInputForLevel,
  survivalTasksByFamily,
} from '../../../../src/tools/model.ts';
import type { LayoutFailure, GridPlan, SurvivalTable } from '../../../../src/tools/model.ts';
import { findSurvivalFix } from '../../../../src/tools/model/survival/change.ts';
import { isSurvivalImproved } from '../../../../src/tools/model/survival/layouts.ts';
import { measureFailureFamily } from '../../../../src/tools/model/survival/measure.ts';
import { decisionJson } from '../../../../src/tools/reports/decision/data.ts';
import { sized } from '../../../tiers.ts';
import { fileOf, measured, planOf } from '../decision/measured.ts';
import { casesOf, confirmsAlone, isMiss, predict, shareOf, writeMsOf } from './arithmetic.ts';
import type { Case, Layout } from './arithmetic.ts';
import { meshOf, oneWayMs, runOfLayout, tableOf, timing } from './layouts.ts';

const site = fc.record({
  voters: fc.constantFrom(0, 1, 1, 1, 1, 2, 2, 3),
  learners: fc.constantFrom(0, 0, 0, 1),
  hasClients: fc.boolean(),
});

const NETWORKS: Record<string, (ends: number[], last: number) => boolean> = {
  mesh: () => true,
  star: ([a]) => a === 0,
  chain: ([a, b]) => b === a! + 1,
  ring: ([a, b], last) => b === a! + 1 || b === a! + last,
};

const layouts = fc
  .record({
    level: fc.constantFrom(...DECISION_LEVELS, 'QUORUM', ...Array<string>(5).fill('RAFT')),
    drawn: fc.array(site, { minLength: 4, maxLength: 4 }),
    length: fc.constantFrom(2, 3, 3, 3, 4, 4),
    network: fc.constantFrom(...Object.keys(NETWORKS)),
  })
  .map(({ level, drawn, length, network }): Layout => ({
    level,
    sites: drawn.slice(0, length).map(({ voters, hasClients, ...one }, i) => {
      const learners = level === 'RAFT' ? one.learners : 0;
      const home = voters + learners > 0 ? i : drawn.findIndex((other) => other.voters > 0);
      return { voters, learners, home: hasClients ? home : null };
    }),
    cables: meshOf(length).filter((ends) => NETWORKS[network]!(ends, length - 1)),
  }))
  .filter(
    ({ sites }) =>
      sites.some(({ home }) => home !== null) &&
      sites.filter(({ voters }) => voters > 0).length > 1 &&
      sites.reduce((sum, { voters }) => sum + voters, 0) > 2,
  );

const listed = (cases: readonly Case[]): string[] => cases.map((one) => JSON.stringify(one)).sort();
const indexOf = (id: string): number => Number(id[1]);
const caseOf = ({ kind, sites, machine, fibre }: LayoutFailure): Case => ({
  kind: fibre ? 'cable' : kind,
  sites: sites.map(indexOf),
  ...(machine && { machine: [indexOf(machine), Number(machine[3]) - 1] }),
});

/** `rates` are given if the table knows them. */
function check(layout: Layout, table: SurvivalTable, rates?: readonly number[]): void {
  const sizes = layout.sites.map(({ voters }) => voters);
  for (const { family, outcomes } of table) {
    expect(listed(outcomes.map(({ failure }) => caseOf(failure)))).toEqual(
      listed(casesOf(layout, family)),
    );
    for (const outcome of outcomes) {
      const { writing, stoppedSites, standIn, lostWrites, recovers } = outcome;
      const one = caseOf(outcome.failure);
      const where = JSON.stringify([layout, { ...outcome, replay: null }]);
      const stopped = stoppedSites
        .filter((id) => id !== standIn)
        .map(indexOf)
        .sort((a, b) => a - b);
      const possible = predict(layout, one);
      expect(possible, where).toContainEqual({ stopped, writing });
      expect(stopsWrites(outcome), where).toBe(possible.some((each) => isMiss(rates, one, each)));
      expect(outcome.stoppedShare, where).toEqual(
        rates ? expect.closeTo(shareOf(rates, one, { stopped, writing })) : null,
      );
      const hit = one.sites[0]!;
      const isFinal = one.kind.includes('lost');
      expect(recovers, where).toBe(isFinal ? null : true);
      const isAlone = isFinal && confirmsAlone(sizes, layout.level, hit);
      // The answer to a distant client races with the copy, which counting cannot decide.
      if (!isAlone || layout.sites[hit]!.home === hit) expect(lostWrites > 0, where).toBe(isAlone);
    }
  }
}

const tripMs = (a: number, b: number): number => (a === b ? 0 : 2 * oneWayMs(a, b));

function planFor({ level, sites }: Layout, rates: readonly number[], more: object): GridPlan {
  const given = sites.map(({ voters }, i) => [`s${i}`, [voters, rates[i]]]);
  const roundTripsMs = sites.map((_, a) => sites.map((__, b) => tripMs(a, b)));
  const usual = { roundTripsMs, levels: [level], data: 'merges', deadline: '500 ms' };
  return planOf(fileOf(Object.fromEntries(given), 0, { ...usual, ...more }));
}

/** The table as the battery judges it, which knows no rates. */
function unweighted({ decision }: GridPlan): SurvivalTable {
  const { rates: _, ...subject } = survivalInputForLevel(decision, decision.levels[0]!);
  return survivalTasksByFamily(subject).map(measureFailureFamily);
}

const COUNTER = {
  keys: { cash: { kind: 'counter', join: 'merge' } },
  dynamo: { localUpdates: true },
};

test.each(
  (await fc.sample(layouts, { numRuns: sized(2, 208), seed: 7, plugins: [fc.unbiased()] })).map(
    (one, i) => [i, one] as const,
  ),
)(
  'arithmetic predicts what layout %i survives, and both commands give it one verdict and one cure',
  { timeout: 600_000 },
  (nth, layout) => {
    const { level, sites, cables } = layout;
    // A read that misses the last write loses it under last write wins, so such levels get a counter.
    const merges = /ONE|TWO|THREE/.test(level);
    const run = { ...runOfLayout(layout, merges ? COUNTER : {}), seed: nth + 1 };
    const table = tableOf(run);
    check(layout, table);
    if (cables.length < meshOf(sites.length).length || sites.some((one) => one.learners)) return;

    const goal = nth % 2 === 0 ? 'machine' : 'site';
    const rates = sites.map(({ home }) => (home === null ? 0 : 3));
    const plan = planFor(layout, rates, { survive: goal });
    const decided = unweighted(plan);
    check(layout, decided);
    const where = JSON.stringify(layout);
    expect(
      decided.map((row) => survivalStatusOf(row)),
      where,
    ).toEqual(table.map((row) => survivalStatusOf(row)));

    const proposed = planLayoutChange(plan.decision, plan.rows[0]!.level);
    const after = proposed && unweighted(proposed);
    const change = findSurvivalFix({ run, table, goal, timing });
    const sizesIn = ([row]: SurvivalTable) => row!.layout.map(([, machines]) => machines);
    // The battery may also change the level, which this decision rules out.
    expect(change?.settings.length === 0 ? sizesIn(change.table) : null, where).toEqual(
      after && isSurvivalImproved(decided, after, goal) ? sizesIn(after) : null,
    );
  },
);

const uneven = fc.tuple(
  layouts.filter(({ sites }) => sites.every(({ learners }) => learners === 0)),
  fc.array(fc.constantFrom(1, 1, 2, 40, 900), { minLength: 4, maxLength: 4 }),
);

const ascending = (a: number, b: number): number => a - b;
/** Hops within a site, which the arithmetic leaves out. */
const LOCAL_MS = 4;
const ELECTION_MS = 1000;
const DEADLINE_MS = 500;
/** A probe sends a write this often, at the least. */
const INTERVAL_MS = 340;

test.each(
  (await fc.sample(uneven, { numRuns: sized(2, 60), seed: 11, plugins: [fc.unbiased()] })).map(
    (one, i) => [i, ...one] as const,
  ),
)(
  'arithmetic predicts each site’s outcome, the worst case, RPO and RTO of layout %i with uneven traffic',
  { timeout: 600_000 },
  (nth, drawn, weights) => {
    const layout = { ...drawn, cables: meshOf(drawn.sites.length) };
    const { level, sites } = layout;
    const rates = sites.map(({ home }, i) => (home === null ? 0 : weights[i]!));
    const grid = measured(planFor(layout, rates, { keys: 1e6 }), ['siteLost'], nth + 1);
    const table = grid.tables[0]!;
    const { bySite, siteLoss } = decisionJson(grid, []).levels[0]!;
    const where = JSON.stringify([layout, rates]);
    const expectWithin = (
      ms: number | null | undefined,
      least: number,
      most: number,
      what: string,
    ) => {
      expect(ms, `${what} ${where}`).toBeGreaterThanOrEqual(least);
      expect(ms, `${what} ${where}`).toBeLessThanOrEqual(most);
    };
    check(layout, table, rates);

    for (const { family, outcomes } of table) {
      const shares = casesOf(layout, family).flatMap((one) =>
        predict(layout, one).flatMap((each) =>
          isMiss(rates, one, each) ? shareOf(rates, one, each) : [],
        ),
      );
      if (shares.length > 0)
        expect(outcomes[0]!.stoppedShare, where).toBeCloseTo(Math.max(...shares));
    }

    const hosting = [...sites.keys()].filter((i) => sites[i]!.voters > 0);
    const { leaderSite } = grid.plan;
    expect(bySite.map(({ site }) => indexOf(site))).toEqual(
      [...rates.keys()].filter((i) => rates[i]),
    );
    for (const { site: id, share, writeP99Ms, worstLeader, stoppedBy } of bySite) {
      const at = indexOf(id);
      expect(share).toBeCloseTo(rates[at]! / rates.reduce((a, b) => a + b));
      const under = (leader: number): number => writeMsOf(layout, tripMs, at, leader);
      // Under Paxos, a rival for the key may add rounds.
      const slack = level.endsWith('SERIAL') ? Infinity : LOCAL_MS;
      expectWithin(writeP99Ms, under(leaderSite) - 1, under(leaderSite) + slack, 'p99');
      if (level === 'RAFT') {
        const most = Math.max(...hosting.map(under));
        expectWithin(worstLeader?.writeMs, most - 1, most + LOCAL_MS, 'worst leader');
        expectWithin(under(indexOf(worstLeader!.site)), most - LOCAL_MS, most, 'its name');
      } else expect(worstLeader).toBeNull();
      const stops = FAILURE_FAMILIES.flatMap((family) => casesOf(layout, family)).flatMap((one) => {
        const stopping = predict(layout, one).map(({ stopped }) => stopped.includes(at));
        return stopping.includes(true) ? { ...one, dependsOnLeader: stopping.includes(false) } : [];
      });
      const found = stoppedBy.map((one) => ({
        ...caseOf(one),
        dependsOnLeader: one.dependsOnLeader,
      }));
      expect(listed(found), `${id} ${where}`).toEqual(listed(stops));
    }

    const sizes = sites.map(({ voters }) => voters);
    expect(siteLoss.map((one) => indexOf(one.site))).toEqual(hosting);
    for (const { site: id, rpoMs, rtoMs } of siteLoss) {
      const lost = indexOf(id);
      const { lossWindow } = table[1]!.outcomes.find(
        ({ failure }) => failure.kind === 'lost' && failure.sites[0] === id,
      )!;
      const copyMs = hosting
        .flatMap((i) => (i === lost ? [] : oneWayMs(lost, i)))
        .sort(ascending)[0]!;
      if (!confirmsAlone(sizes, level, lost)) expect([lossWindow, rpoMs], where).toEqual([0, 0]);
      else if (rates[lost]) {
        expectWithin(lossWindow / 1000, copyMs - LOCAL_MS, copyMs, 'loss window');
        // The site is destroyed 3 s after it was cut off.
        expectWithin(rpoMs, 3000 - LOCAL_MS, 3000 + INTERVAL_MS, 'RPO');
      }
      const [{ writing }] = predict(layout, { kind: 'cut-off-and-lost', sites: [lost] }) as [
        ReturnType<typeof predict>[0],
      ];
      const losesHome = sites.some(({ home }, i) => home === lost && i !== lost);
      if (writing !== 'continues') expect(rtoMs, where).toBeNull();
      else if (level === 'RAFT' && lost === leaderSite)
        // A timer lasts one to two timeouts, and a split vote takes another.
        expectWithin(rtoMs, 0.9 * ELECTION_MS, 4 * ELECTION_MS + DEADLINE_MS + INTERVAL_MS, 'RTO');
      else if (losesHome) expectWithin(rtoMs, DEADLINE_MS, 2 * (DEADLINE_MS + INTERVAL_MS), 'RTO');
      else expect(rtoMs, where).toBe(0);
    }
  },
);
