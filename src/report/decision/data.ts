/** Exports the results of a consistency-level comparison (a `Decision`) as JSON and CSV. */
import { yearCostsOf } from '../../engine/internal.ts';
import type { Percentiles } from '../../engine/internal.ts';
import { csvOf } from '../csv.ts';
import type { MeasuredGrid, WordedNote } from './text.ts';

/** Converts an infinite latency (an unanswered request) to null, since JSON has no Infinity. */
const finite = (ms: number | null): number | null => (ms === Infinity ? null : ms);
const times = ({ p50, p99 }: Percentiles) => ({ p50: finite(p50), p99: finite(p99) });

export function decisionData(
  { plan, cells, recommendation, runs }: MeasuredGrid,
  warnings: readonly WordedNote[],
) {
  const { decision, rows, columns, leaderSite } = plan;
  return {
    sites: decision.sites,
    roundTripsMs: decision.roundTripsMs,
    data: decision.data,
    deadlineMs: decision.deadline / 1000,
    runs,
    warnings: warnings.map(({ kind, parameters }) => ({ kind, parameters })),
    leader: decision.sites[leaderSite]!.id,
    recommended: recommendation.chosen?.level ?? null,
    nearest: recommendation.nearest.map(({ level }) => level),
    levels: recommendation.standings.map(({ level, struck, downHours, writeP99 }) => ({
      level,
      struck,
      unansweredHours: downHours,
      writeP99Ms: finite(writeP99),
    })),
    rupees: yearCostsOf(plan, cells, (recommendation.chosen ?? recommendation.nearest[0]!).level),
    cells: rows.flatMap(({ level }, row) =>
      columns.flatMap(({ id: failure }, column) =>
        cells[row]![column]!.sites.map((site, i) => ({
          level,
          failure,
          site: decision.sites[i]!.id,
          availability: site.availability,
          readMs: times(site.readMs),
          writeMs: times(site.writeMs),
          lostWrites: site.lostWrites,
          doubledWrites: site.doubledWrites,
          staleReads: site.staleReads,
          longestOutageMs: site.outageMs,
        })),
      ),
    ),
  };
}

export function decisionCsv(outcome: MeasuredGrid): string {
  const rows = decisionData(outcome, []).cells.map(({ readMs, writeMs, ...others }) => ({
    ...others,
    readP50Ms: readMs.p50,
    readP99Ms: readMs.p99,
    writeP50Ms: writeMs.p50,
    writeP99Ms: writeMs.p99,
  }));
  return csvOf([Object.keys(rows[0]!), ...rows.map((row) => Object.values(row))]);
}
