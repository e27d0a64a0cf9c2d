/**
 * Plans and summarizes the grid from which a consistency level is recommended. The grid has one row
 * for each level and one column for each failure. Every cell is simulated with several seeds (see
 * `measure.ts`), and `summariseCell` combines those runs into figures for each data centre.
 */
import { sum } from 'd3-array';
import { nearestRankQuantile } from '../../../engine/measure/latency.ts';
import type { Intervention, Run, Scenario } from '../../../engine/scenario/types.ts';
import { MIN_SERVED_SHARE, totalRateOf } from './decision.ts';
import type { DecisionInput, DecisionLevel, FailureKind } from './decision.ts';
import type { GridTask, RunMeasurements, SiteMeasurements } from './measure.ts';
import { designEffectOf } from './estimate.ts';
import { failureColumnsOf, interventionsForColumn } from './failures.ts';
import type { GridColumn } from './failures.ts';
import { leaderSiteOf, servingSitesOf } from './placement.ts';
import { buildLevelRun } from './scenario.ts';
import { totalRequestRate, scaleTrafficForSimulation } from './traffic.ts';

/** One consistency level's run, and the interventions that cause each failure in it. */
export interface GridRow {
  readonly level: DecisionLevel;
  readonly run: Run;
  readonly interventionsByColumn: readonly (readonly Intervention[])[];
}

/**
 * The simulations that compare consistency levels: a row for each level, and a column for each
 * failure.
 */
export interface GridPlan {
  readonly decision: DecisionInput;
  readonly rows: readonly GridRow[];
  readonly columns: readonly GridColumn[];
  readonly leaderSite: number;
  /** Requests per second and number of keys in each simulated run. */
  readonly requestsPerSecond: number;
  readonly keyCount: number;
  /**
   * The request rate of a real key divided by that of a simulated key. It is 1 unless the real keys
   * are busier or quieter than a run can simulate.
   */
  readonly keyRateRatio: number;
}

/**
 * Plans the runs of the grid. `isWanted` selects the failures to simulate. The hours of the omitted
 * failures are counted as hours without a failure.
 */
export function planGrid(
  decision: DecisionInput,
  isWanted: (kind: FailureKind) => boolean = () => true,
): GridPlan {
  const { sites, levels } = decision;
  const { traffic, keys: keyCount } = scaleTrafficForSimulation(decision);
  const leaderSite = leaderSiteOf(decision);
  const first = servingSitesOf(decision)[0]!;
  const busiest = sites[leaderSite]!.rate === sites[first]!.rate ? leaderSite : first;
  const columns = failureColumnsOf(decision).filter(
    ({ kind }) => kind === 'none' || isWanted(kind),
  );
  const rows = levels.map((level) => {
    const run = buildLevelRun(decision, level, { traffic, keyCount, readShare: 0.5 });
    // Slow down the most critical replica: the Raft leader, or else a coordinator in the busiest data centre.
    const slowSite = level === 'RAFT' ? leaderSite : busiest;
    const interventionsByColumn = columns.map((column) =>
      interventionsForColumn(run.scenario as Scenario, column, slowSite),
    );
    return { level, run, interventionsByColumn };
  });
  const requestsPerSecond = totalRequestRate(traffic);
  const ratio = decision.keys
    ? totalRateOf(decision) / decision.keys / (requestsPerSecond / keyCount)
    : 1;
  const keyRateRatio = Math.abs(ratio - 1) < 0.05 ? 1 : ratio;
  return { decision, rows, columns, leaderSite, requestsPerSecond, keyCount, keyRateRatio };
}

/**
 * Returns the number of keys in the real system: the user's figure, or else the simulated number
 * scaled up to the real request rate.
 */
export const realKeyCountOf = ({ decision, requestsPerSecond, keyCount }: GridPlan): number =>
  decision.keys ?? Math.max(1, Math.round((keyCount * totalRateOf(decision)) / requestsPerSecond));

/** Returns the task that measures one row of the grid with one seed. */
export const gridTask = (
  { decision }: GridPlan,
  { run, interventionsByColumn }: Omit<GridRow, 'level'>,
  seed: number,
): GridTask => ({ run: { ...run, seed }, siteCount: decision.sites.length, interventionsByColumn });

/** Nearest-rank latency percentiles in ms, or null with no requests. Unanswered requests count as Infinity. */
export interface Percentiles {
  readonly p50: number | null;
  readonly p99: number | null;
}

const COUNTS = [
  'requestsDuringFailure',
  'staleReads',
  'lostWrites',
  'doubledWrites',
  'destroyedWrites',
  'answeredReads',
  'unanswered',
  'timedOutWrites',
  'contended',
  'contendedUnanswered',
  'contendedTimeouts',
] as const;
type Counts = Pick<SiteMeasurements, (typeof COUNTS)[number]>;

/** One data centre's results for one consistency level and failure. Counts are summed over all seeds. */
export interface SiteSummary extends Counts {
  readonly requests: number;
  /** Null for a data centre without clients. */
  readonly availability: number | null;
  readonly readAvailability: number | null;
  readonly writeAvailability: number | null;
  /**
   * The availability by which the data centre is judged. It normally equals `availability`, which
   * covers reads and writes together. If most reads or most writes fail, it is the lower of
   * `readAvailability` and `writeAvailability`, so that working reads do not hide failing writes,
   * or the reverse.
   */
  readonly uptime: number | null;
  readonly designEffect: number;
  readonly messagesPerRequest: SiteMeasurements['messagesPerRequest'];
  readonly readMs: Percentiles;
  readonly writeMs: Percentiles;
  readonly outageMs: number;
}

/** The results of one consistency level under one failure, combined over all seeds. */
export interface CellSummary extends Counts {
  readonly runs: number;
  readonly sites: readonly SiteSummary[];
  /**
   * The index of the data centre with the lowest `uptime`. Below, `availability` is that uptime,
   * and `availabilityRange` is its range across the runs.
   */
  readonly worstSite: number;
  readonly availability: number;
  readonly availabilityRange: readonly [number, number];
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
  Object.fromEntries(COUNTS.map((name) => [name, sum(parts, (part) => part[name])])) as Counts;

const answeredShare = (ms: readonly number[]): number | null =>
  ms.length === 0 ? null : ms.filter(Number.isFinite).length / ms.length;

function availabilityOf(figures: readonly SiteMeasurements[]) {
  const reads = figures.flatMap(({ readMs }) => readMs);
  const writes = figures.flatMap(({ writeMs }) => writeMs);
  const availability = answeredShare([...reads, ...writes]);
  const readAvailability = answeredShare(reads);
  const writeAvailability = answeredShare(writes);
  const worse = Math.min(readAvailability ?? 1, writeAvailability ?? 1);
  return {
    availability,
    readAvailability,
    writeAvailability,
    uptime: worse < MIN_SERVED_SHARE ? worse : availability,
  };
}

export function summariseCell(runs: readonly RunMeasurements[]): CellSummary {
  const sites = runs[0]!.sites.map((_, site): SiteSummary => {
    const figures = runs.map((run) => run.sites[site]!);
    const requests = sum(figures, ({ readMs, writeMs }) => readMs.length + writeMs.length);
    const byRun = figures.flatMap((figure) => availabilityOf([figure]).availability ?? []);
    return {
      ...countsOf(figures),
      ...availabilityOf(figures),
      requests,
      designEffect: designEffectOf(byRun, requests / runs.length),
      messagesPerRequest: figures[0]!.messagesPerRequest.map(
        (__, i) => sum(figures, ({ messagesPerRequest }) => messagesPerRequest[i]!) / runs.length,
      ),
      readMs: percentilesOf(figures.flatMap(({ readMs }) => readMs)),
      writeMs: percentilesOf(figures.flatMap(({ writeMs }) => writeMs)),
      outageMs: Math.max(...figures.map(({ outageMs }) => outageMs)),
    };
  });
  const shares = sites.map(({ uptime }) => uptime ?? Infinity);
  const worstSite = shares.indexOf(Math.min(...shares));
  const byRun = runs.map((run) => availabilityOf([run.sites[worstSite]!]).uptime ?? 1);
  const harm = runs.map((run, i) => countsOf(run.sites).lostWrites - byRun[i]! / 2);
  const counts = countsOf(sites);
  return {
    ...counts,
    lostWrites: counts.lostWrites + sum(runs, ({ lostMerges }) => lostMerges),
    runs: runs.length,
    sites,
    worstSite,
    availability: shares[worstSite]!,
    availabilityRange: [Math.min(...byRun), Math.max(...byRun)],
    writeP99: Math.max(...sites.map(({ writeMs }) => writeMs.p99 ?? 0)),
    messagesPerRequest: sum(runs, ({ messages }) => messages) / counts.requestsDuringFailure,
    worstRun: harm.indexOf(Math.max(...harm)),
  };
}

/** Returns true if any data centre's p99 latency, of reads or of writes, exceeds the deadline. */
export const isP99OverDeadline = ({ sites }: CellSummary): boolean =>
  sites.some(({ readMs, writeMs }) => readMs.p99 === Infinity || writeMs.p99 === Infinity);

/** The results of a grid, indexed by consistency level (row), then by failure (column). */
export type GridCells = readonly (readonly CellSummary[])[];
