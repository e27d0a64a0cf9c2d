/**
 * Coordinates the background simulations that test a layout of replicas, for both the page and the
 * command line.
 *
 * The functions here never wait for a simulation. Each passes the tasks that it requires to the
 * callback `need`, which returns the results that are already available. The function then returns
 * as much as it can compute from those. Its caller calls it again when more results have arrived.
 */
import { PRELIMINARY_RUN_COUNT, isUserSupplied } from './decision/decision.ts';
import { gridTask, planGrid, summariseCell } from './decision/grid.ts';
import type { GridCells, GridPlan } from './decision/grid.ts';
import {
  LAYOUT_CHANGE_RUNS,
  evaluateLayoutChange,
  candidateLayoutChanges,
} from './decision/layout-change.ts';
import type { LayoutChange } from './decision/layout-change.ts';
import { isConflictFree } from './decision/placement.ts';
import { recommendLevel } from './decision/recommend.ts';
import { findRemedies } from './decision/remedies.ts';
import { survivalInputForLevel } from './decision/survival.ts';
import { batteryRunsOf } from './operate/verdicts.ts';
import type { Run } from '../../engine/scenario/types.ts';
import { FAILURE_FAMILIES, survivalTasksByFamily } from './survival/table.ts';
import type { FailureFamily, SurvivalInput, SurvivalTable } from './survival/table.ts';
import type { TaskResultRequester } from './task-cache.ts';

const isWhole = (table: SurvivalTable): boolean => table.length === FAILURE_FAMILIES.length;

function tablesOf(need: TaskResultRequester, subjects: readonly SurvivalInput[]): SurvivalTable[] {
  const rows = need('survival', subjects.flatMap(survivalTasksByFamily));
  return subjects.map(() => rows.splice(0, FAILURE_FAMILIES.length).flatMap((row) => row ?? []));
}

const subjectsOf = ({ decision }: GridPlan) =>
  decision.levels.map((level) => survivalInputForLevel(decision, level));

/**
 * Returns the grid's cells: the summarized results for each consistency level and failure. Returns
 * null while runs are pending.
 *
 * Only the cost estimate needs the loss of a site, so that failure is simulated in separate tasks.
 * If the user asks for costs later, the other tasks need not be repeated.
 */
function cellsOf(need: TaskResultRequester, plan: GridPlan, runs: number): GridCells | null {
  const usual = plan.columns.filter(({ kind }) => kind !== 'siteLost').length;
  const tasks = plan.rows.flatMap(({ run, interventionsByColumn: all }) =>
    Array.from({ length: runs }).flatMap((_, i) =>
      [all.slice(0, usual), all.slice(usual)]
        .filter(({ length }) => length > 0)
        .map((interventionsByColumn) => gridTask(plan, { run, interventionsByColumn }, i + 1)),
    ),
  );
  const figures = need('grid', tasks).flat();
  if (figures.includes(undefined)) return null;
  return plan.rows.map(() => {
    const seeds = Array.from({ length: runs }, () => figures.splice(0, plan.columns.length));
    return plan.columns.map((_, column) => summariseCell(seeds.map((seed) => seed[column]!)));
  });
}

type Today = Parameters<typeof evaluateLayoutChange>[0];

/**
 * Adds to `change` the level that would be recommended on the changed layout. Levels that allow
 * conflicts are left out, since they cannot win. Returns null while runs are pending.
 */
function withRecommended(
  need: TaskResultRequester,
  { plan }: Today,
  change: LayoutChange,
  runs: number,
) {
  const { decision } = change.plan;
  const levels = plan.decision.levels.filter((level) => isConflictFree(decision, level));
  if (levels.length === 1) return { ...change, recommended: change.standing.level };
  // Simulate failures only if the user gave hours of failure, because otherwise those runs do not
  // affect the ranking.
  const after = planGrid({ ...decision, levels }, () => isUserSupplied(decision, 'hours'));
  const tables = tablesOf(need, subjectsOf(after));
  const cells = cellsOf(need, after, runs);
  if (!cells || !tables.every(isWhole)) return null;
  const { chosen } = recommendLevel(after, cells, tables);
  return { ...change, ...(chosen && { recommended: chosen.level }) };
}

/**
 * Returns the first change of layout that solves the problem, or else the first change that was
 * tried. Returns undefined if there is no candidate, and null while runs are pending.
 *
 * A successful change is measured again with all seeds, so that the user sees the same figures
 * after applying it.
 */
function findLayoutChange(need: TaskResultRequester, today: Today, runs: number) {
  const isPriced = today.plan.columns.some(({ kind }) => kind === 'siteLost');
  let first: LayoutChange | undefined;
  for (const plan of candidateLayoutChanges(today.plan.decision, today.recommendation, isPriced)) {
    const table = tablesOf(need, subjectsOf(plan))[0]!;
    const measuredOn = (seeds: number) => {
      const cells = cellsOf(need, plan, seeds);
      return cells && isWhole(table) ? evaluateLayoutChange(today, plan, cells[0]!, table) : null;
    };
    const tried = measuredOn(Math.min(runs, LAYOUT_CHANGE_RUNS));
    const change = tried?.isCure ? measuredOn(runs) : tried;
    if (!change || change.isCure) return change;
    first ??= change;
  }
  return first;
}

/**
 * Compares the consistency levels in the plan `whole`, and returns the advice so far. If
 * `hasFirstLooks` is set, preliminary advice is given while the full runs are pending. It is
 * computed from a few seeds, first without failures and then with every failure.
 */
export function measureDecision(
  need: TaskResultRequester,
  whole: GridPlan,
  seeds: number,
  hasFirstLooks = false,
) {
  const { decision } = whole;
  const tables = tablesOf(need, subjectsOf(whole));
  const adviceOf = (plan: GridPlan, runs: number) => {
    const cells = cellsOf(need, plan, runs);
    if (!cells || !tables.every(isWhole)) return null;
    const grid = { plan, cells, runs, recommendation: recommendLevel(plan, cells, tables) };
    const found = findLayoutChange(need, grid, runs);
    const isRanked = found?.isCure && plan === whole;
    const change = isRanked ? withRecommended(need, grid, found, runs) : found;
    const remedies = findRemedies(
      grid,
      (other) => cellsOf(need, other, Math.min(runs, LAYOUT_CHANGE_RUNS))?.[0]![0] ?? null,
    );
    return {
      advice: { ...grid, ...(found && { change: change ?? found }), ...(remedies && { remedies }) },
      isComplete: change !== null && remedies !== null,
    };
  };
  // `calm` is the earliest preliminary advice, which uses only runs without failures. Skip it if
  // the user gave hours of failure, because the ranking then depends on the runs with failures.
  const calm =
    hasFirstLooks && !isUserSupplied(decision, 'hours')
      ? adviceOf(
          planGrid(decision, () => false),
          PRELIMINARY_RUN_COUNT,
        )
      : null;
  const early = hasFirstLooks ? adviceOf(whole, PRELIMINARY_RUN_COUNT) : null;
  // Set `results` only once the proposed change of layout and the remedies have been measured too.
  // Unlike the preliminary `advice`, results are printed and saved, so they must be as complete as
  // those of the command line.
  const results =
    [adviceOf(whole, seeds), early].find((attempt) => attempt?.isComplete)?.advice ?? null;
  return { firstTable: tables[0]!, advice: results ?? (early ?? calm)?.advice ?? null, results };
}

/**
 * Like `measureDecision`, but measures two plans. `plan` omits the permanent loss of a site.
 * `whole` includes it, as the cost estimate and the exports require.
 *
 * The main results are those of `plan` until `whole` has completed at least as many runs. The
 * results for the cost estimate (`priced`) are always those of `whole`.
 */
export function measureDecisionWithCosts(
  need: TaskResultRequester,
  plan: GridPlan,
  whole: GridPlan | null,
  seeds: number,
) {
  const costed = whole && measureDecision(need, whole, seeds, true);
  const plain = measureDecision(need, plan, seeds, true);
  return costed?.results && costed.results.runs >= (plain.results?.runs ?? 0)
    ? { ...costed, priced: costed.results }
    : { ...plain, priced: costed?.results ?? null };
}

/** Runs the standard failure tests (the battery) on a scenario, and returns the results so far. */
export function runFailureTests(need: TaskResultRequester, run: Run, goal: FailureFamily) {
  const table = tablesOf(need, [{ run, goal }])[0]!;
  const plan = need('planBattery', [run])[0]?.[0];
  if (!plan || !isWhole(table)) return { table, result: null };
  const change = need('survivalChange', [{ run, table, goal }])[0]?.[0];
  const incidents = need('incident', plan.cases).flat();
  const runs = incidents.includes(undefined) ? [] : batteryRunsOf(plan, incidents);
  return { table, result: { plan, runs, table, goal, change } };
}
