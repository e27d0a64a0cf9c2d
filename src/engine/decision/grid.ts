/** The grid of consistency levels (rows) by failures (columns): plans each cell's runs and aggregates them. */
import { nearestRankQuantile } from '../measure/latency.ts';
import { failuresOf, placesIn } from '../scenario/failures.ts';
import type { FailureKind } from '../scenario/failures.ts';
import type { Intervention, Run, Scenario } from '../scenario/types.ts';
import { DECISION_LIMITS, FAILURE_SPAN, sumBy } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import type { GridTask, RunFigures, SiteFigures } from './measure.ts';
import { gridTrafficOf, keyCountOf, leaderSiteOf, levelRun, rateOf } from './scenario.ts';

export interface GridColumn {
  /** `none`, `off:SITE` (site cut off), `apart:SITE:SITE` (pair cut apart), `slow` or `storm`. */
  readonly id: string;
  readonly kind: FailureKind;
  /** Indices of the data centres that this failure targets. */
  readonly sites: readonly number[];
}

export interface GridRow {
  readonly level: DecisionLevel;
  readonly run: Run;
  /** The interventions that inject each failure, indexed by the grid's column. */
  readonly failures: readonly (readonly Intervention[])[];
}

export interface GridPlan {
  readonly decision: DecisionInput;
  readonly rows: readonly GridRow[];
  readonly columns: readonly GridColumn[];
  readonly leaderSite: number;
  /** Requests per second and number of keys in each simulated run. */
  readonly rate: number;
  readonly keys: number;
}

export function planGrid(decision: DecisionInput): GridPlan {
  const { sites, levels, allPairs } = decision;
  const traffic = gridTrafficOf(decision);
  const keys = decision.keys ?? keyCountOf(traffic);
  const leaderSite = leaderSiteOf(decision);
  const rates = sites.map(({ rate }) => rate);
  const busiest =
    rates[leaderSite] === Math.max(...rates) ? leaderSite : rates.indexOf(Math.max(...rates));
  const hasPairs = allPairs || sites.length <= DECISION_LIMITS.sitesWithPairs;
  let columns: GridColumn[] = [];
  const rows = levels.map((level) => {
    const run = levelRun(decision, level, { traffic, keys, readShare: 0.5 });
    const places = placesIn(run.scenario as Scenario);
    // Slow down the most critical replica: the Raft leader, or else a coordinator in the busiest data centre.
    const slow = places[level === 'RAFT' ? leaderSite : busiest]!.hosts[0];
    const failures = failuresOf(run.scenario as Scenario, FAILURE_SPAN, slow).filter(
      ({ kind }) => hasPairs || kind !== 'apart',
    );
    columns = failures.map(({ kind, places: ids }) => {
      const named = ids.map((id) => places.findIndex((place) => place.id === id));
      return { id: [kind, ...named.map((i) => sites[i]!.id)].join(':'), kind, sites: named };
    });
    return { level, run, failures: failures.map(({ interventions }) => interventions) };
  });
  return { decision, rows, columns, leaderSite, rate: rateOf(traffic), keys };
}

export const gridTask = (
  { decision }: GridPlan,
  { run, failures }: Omit<GridRow, 'level'>,
  seed: number,
): GridTask => ({ run: { ...run, seed }, sites: decision.sites.length, failures });

/** Nearest-rank latency percentiles in ms, or null with no requests. Unanswered requests count as Infinity. */
export interface Percentiles {
  readonly p50: number | null;
  readonly p99: number | null;
}

const COUNTS = ['exposed', 'staleReads', 'lostWrites', 'doubledWrites', 'timedOutWrites'] as const;
type Counts = Pick<SiteFigures, (typeof COUNTS)[number]>;

/** One data centre's results for one consistency level and failure. Counts are summed over all seeds. */
export interface SiteSummary extends Counts {
  readonly requests: number;
  /** Null for a data centre without clients. */
  readonly availability: number | null;
  readonly readMs: Percentiles;
  readonly writeMs: Percentiles;
  readonly outageMs: number;
}

export interface CellSummary extends Counts {
  readonly runs: number;
  readonly sites: readonly SiteSummary[];
  /** The least available data centre: its index, its availability, and that figure's range across runs. */
  readonly worstSite: number;
  readonly availability: number;
  readonly range: readonly [number, number];
  /** The highest p99 write latency of any data centre, in ms. */
  readonly writeP99: number;
  readonly messagesPerRequest: number;
  /** Index of the run with the most lost writes. Ties go to the run with the lowest availability at `worstSite`. */
  readonly worstRun: number;
}

export function percentilesOf(ms: readonly number[]): Percentiles {
  const ascending = Float64Array.from(ms).sort();
  return { p50: nearestRankQuantile(ascending, 0.5), p99: nearestRankQuantile(ascending, 0.99) };
}

const countsOf = (parts: readonly Counts[]): Counts =>
  Object.fromEntries(COUNTS.map((name) => [name, sumBy(parts, (one) => one[name])])) as Counts;

function availabilityOf(figures: readonly SiteFigures[]): number | null {
  const all = figures.flatMap(({ readMs, writeMs }) => [...readMs, ...writeMs]);
  return all.length === 0 ? null : all.filter(Number.isFinite).length / all.length;
}

export function summariseCell(runs: readonly RunFigures[]): CellSummary {
  const sites = runs[0]!.sites.map((_, site): SiteSummary => {
    const figures = runs.map((run) => run.sites[site]!);
    return {
      ...countsOf(figures),
      requests: sumBy(figures, ({ readMs, writeMs }) => readMs.length + writeMs.length),
      availability: availabilityOf(figures),
      readMs: percentilesOf(figures.flatMap(({ readMs }) => readMs)),
      writeMs: percentilesOf(figures.flatMap(({ writeMs }) => writeMs)),
      outageMs: Math.max(...figures.map(({ outageMs }) => outageMs)),
    };
  });
  const shares = sites.map(({ availability }) => availability ?? Infinity);
  const worstSite = shares.indexOf(Math.min(...shares));
  const byRun = runs.map((run) => availabilityOf([run.sites[worstSite]!]) ?? 1);
  const harm = runs.map((run, i) => countsOf(run.sites).lostWrites - byRun[i]! / 2);
  const counts = countsOf(sites);
  return {
    ...counts,
    lostWrites: counts.lostWrites + sumBy(runs, ({ lostMerges }) => lostMerges),
    runs: runs.length,
    sites,
    worstSite,
    availability: shares[worstSite]!,
    range: [Math.min(...byRun), Math.max(...byRun)],
    writeP99: Math.max(...sites.map(({ writeMs }) => writeMs.p99 ?? 0)),
    messagesPerRequest: sumBy(runs, ({ messages }) => messages) / counts.exposed,
    worstRun: harm.indexOf(Math.max(...harm)),
  };
}

/** The results of a grid, indexed by consistency level (row), then by failure (column). */
export type GridCells = readonly (readonly CellSummary[])[];
