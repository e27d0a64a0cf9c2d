/**
 * Estimates costs in rupees: prices the simulated refusals, lost writes and timeouts, scaled to the real request rate.
 */
import { sumBy } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import type { CellSummary, GridCells, GridPlan, SiteSummary } from './grid.ts';
import { breakEvenOf, hourlyOf, yearOf } from './year.ts';
import type { Crossing } from './year.ts';

export interface OutcomeCosts {
  readonly refused: number;
  readonly lost: number;
  readonly late: number;
}

/** Estimates the money lost in one hour of a failure, from its simulated results (`cell`) at one consistency level. */
export function hourCostOf(
  { sites, prices, data }: DecisionInput,
  cell: CellSummary,
): OutcomeCosts {
  const anHour = (share: (site: SiteSummary) => number): number =>
    sumBy(cell.sites, (site, i) => (site.exposed === 0 ? 0 : sites[i]!.rate * 3600 * share(site)));
  const aLostWrite = prices.writeAmount + (prices.handlingMinutes / 60) * prices.handlingHour;
  const aTimeout = data === 'money' ? (prices.latePercent / 100) * prices.latePenalty : 0;
  const aRefusal = (prices.neverReturnPercent / 100) * prices.margin;
  return {
    refused: anHour(({ availability }) => 1 - (availability ?? 1)) * aRefusal,
    lost:
      anHour((site) => site.lostWrites / site.exposed) *
      (prices.busyKeysPercent / 100) *
      aLostWrite,
    late: anHour((site) => site.timedOutWrites / site.exposed) * aTimeout,
  };
}

export const totalOf = ({ refused, lost, late }: OutcomeCosts): number => refused + lost + late;

export interface YearCost extends OutcomeCosts {
  readonly level: DecisionLevel;
  readonly machines: number;
  readonly total: number;
  /** The hours of data centre isolation per year at which this consistency level and the baseline cost the same. */
  readonly breakEven: Crossing | null;
}

export function yearCostsOf(plan: GridPlan, cells: GridCells, against: DecisionLevel): YearCost[] {
  const { decision, rows } = plan;
  const { hours, sites, prices } = decision;
  const machines = 12 * prices.machineMonth * sumBy(sites, ({ replicas }) => replicas);
  const hourly = (row: number, part: (costs: OutcomeCosts) => number) =>
    hourlyOf(plan, cells[row]!, (cell) => part(hourCostOf(decision, cell)));
  const own = hourly(
    rows.findIndex(({ level }) => level === against),
    totalOf,
  );
  return rows.map(({ level }, row) => {
    const year = (part: keyof OutcomeCosts) =>
      yearOf(
        hourly(row, (costs) => costs[part]),
        hours,
      );
    const costs = { refused: year('refused'), lost: year('lost'), late: year('late') };
    const breakEven = breakEvenOf(own, hourly(row, totalOf), hours, 'off');
    return { level, ...costs, machines, total: totalOf(costs) + machines, breakEven };
  });
}
