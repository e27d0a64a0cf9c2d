/**
 * Estimates in rupees what each consistency level costs in a year.
 *
 * The simulation gives the shares of refused requests, lost writes and timed-out writes during each
 * failure. Multiplying those shares by the user's request rate and prices gives the cost of one
 * hour of the failure. That cost is then multiplied by the hours a year that the failure lasts.
 *
 * Every cost is an `Estimate` with a range, and two levels are ranked only if their ranges do not
 * overlap.
 */
import { sum } from 'd3-array';
import type { DecisionInput, DecisionLevel, FailureKind } from './decision.ts';
import {
  subtractEstimates,
  exactEstimate,
  shareEstimate,
  roundToTwoFigures,
  weightedSum,
} from './estimate.ts';
import type { Estimate } from './estimate.ts';
import type { CellSummary, GridCells, GridPlan, SiteSummary } from './grid.ts';
import { isConflictFree, usesPaxos } from './placement.ts';
import { yearlyHoursByColumn, maxYearlyHoursOf } from './year.ts';
import type { BreakEvenPoint } from './year.ts';

/**
 * The minimum design effect for the `storm` failure, in which connections keep going down and up.
 * The design effect is the number of correlated requests that count as one independent sample. It
 * is normally measured, but a few runs may show no correlation by chance. A storm always has some,
 * because each broken connection fails several requests at once.
 */
const STORM_DESIGN_EFFECT = 4;

/**
 * Costs in rupees, split by cause: requests that were `refused` or otherwise unanswered, `lost`
 * writes, and `late` refunds of timed-out payments.
 */
export interface OutcomeCosts {
  readonly refused: Estimate;
  readonly lost: Estimate;
  readonly late: Estimate;
}

/**
 * Returns the money lost during one hour of a failure.
 *
 * Two requests for the same key can conflict. Depending on the consistency level, a conflict causes
 * a lost write or a missed deadline. To compare the levels fairly, conflicts are assumed to affect
 * the same share of the traffic at every level (`busyKeysPercent`). The rest of the traffic is
 * priced like the simulated requests that had no conflict.
 */
export function hourlyFailureCost(
  { decision, keyRateRatio }: GridPlan,
  level: DecisionLevel,
  kind: FailureKind,
  cell: CellSummary,
): OutcomeCosts {
  const { sites, prices, data } = decision;
  const busy = (prices.busyKeysPercent / 100) * Math.min(1, keyRateRatio);
  const isStorm = kind === 'storm';
  const anHour = (price: number, share: (site: SiteSummary) => Estimate): Estimate =>
    weightedSum(
      cell.sites.map(share),
      sites.map(({ rate }) => rate * 3600 * price),
    );
  const blended = (site: SiteSummary, all: number, contended: number): Estimate => {
    const effect = Math.max(site.designEffect, isStorm ? STORM_DESIGN_EFFECT : 1);
    const share = (count: number, of: number, byChance: boolean) =>
      shareEstimate(count / (of || 1), of / effect, byChance);
    const onBusyKeys = share(
      all,
      site.requests,
      isStorm || (usesPaxos(level) && site.availability !== 0),
    );
    const onQuietKeys = share(all - contended, site.requests - site.contended, isStorm);
    return weightedSum([onBusyKeys, onQuietKeys], [busy, 1 - busy]);
  };
  const canLose = !isConflictFree(decision, level);
  const aLostWrite = prices.writeAmount + (prices.handlingMinutes / 60) * prices.handlingHour;
  const aTimeout = data === 'money' ? (prices.latePercent / 100) * prices.latePenalty : 0;
  const aRefusal = (prices.neverReturnPercent / 100) * prices.margin;
  return {
    refused: anHour(aRefusal, (site) => blended(site, site.unanswered, site.contendedUnanswered)),
    // Leave out the writes that were destroyed with a data centre, because they are lost once and
    // not every hour.
    lost: anHour(busy * aLostWrite, ({ lostWrites, destroyedWrites, requestsDuringFailure }) =>
      shareEstimate(
        (lostWrites - destroyedWrites) / (requestsDuringFailure || 1),
        requestsDuringFailure,
        canLose,
      ),
    ),
    late: anHour(aTimeout, (site) => blended(site, site.timedOutWrites, site.contendedTimeouts)),
  };
}

export const totalOutcomeCost = ({ refused, lost, late }: OutcomeCosts): Estimate =>
  weightedSum([refused, lost, late]);

export const yearlyMachineCostOf = ({ prices, sites }: DecisionInput): number =>
  12 * prices.machineMonth * sum(sites, ({ replicas }) => replicas);

/**
 * Returns what a level's refused requests, lost writes and timeouts cost in a year. The cost of
 * machines is not included.
 */
export function yearlyOutcomeCosts(
  plan: GridPlan,
  level: DecisionLevel,
  row: readonly CellSummary[],
  hours = plan.decision.hours,
): OutcomeCosts {
  const hourly = row.map((cell, i) => hourlyFailureCost(plan, level, plan.columns[i]!.kind, cell));
  const weights = yearlyHoursByColumn(plan, hours);
  const year = (part: keyof OutcomeCosts) =>
    weightedSum(
      hourly.map((costs) => costs[part]),
      weights,
    );
  return { refused: year('refused'), lost: year('lost'), late: year('late') };
}

export interface YearlyLevelCost extends OutcomeCosts {
  readonly level: DecisionLevel;
  readonly machines: number;
  readonly total: Estimate;
  /**
   * How this level's cost compares with that of the baseline level, or null if their ranges
   * overlap.
   */
  readonly ranking: 'cheaper' | 'dearer' | null;
  /**
   * How many hours a year a data centre must be cut off for this level to cost the same as the
   * baseline level. It is null unless the two levels swap places over the hours searched, by more
   * than the sampling error.
   */
  readonly breakEven: (BreakEvenPoint & { readonly range: readonly [number, number] }) | null;
}

/**
 * Returns true if the whole range of `a` is below that of `b`. The bounds are first rounded as the
 * report prints them, so that the reader can see the gap.
 */
const isCheaper = (a: Estimate, b: Estimate): boolean =>
  roundToTwoFigures(Math.round(a.high)) < roundToTwoFigures(Math.round(b.low));

/**
 * Finds how many hours a year a data centre must be cut off for a level to cost the same as the
 * baseline level. It searches from 0 to `most` hours. `gapAt` returns the level's cost minus the
 * baseline's, and is linear in the hours.
 */
function breakEvenOf(
  gapAt: (hours: number) => Estimate,
  most: number,
): YearlyLevelCost['breakEven'] {
  const first = gapAt(0);
  const last = gapAt(most);
  const more = first.low > 0 && last.high < 0;
  if (!more && !(first.high < 0 && last.low > 0)) return null;
  const zero = (bound: keyof Estimate) => (most * first[bound]) / (first[bound] - last[bound]);
  const ends = [zero('low'), zero('high')];
  return {
    kind: 'siteIsolated',
    hours: zero('value'),
    more,
    range: [Math.min(...ends), Math.max(...ends)],
  };
}

/** Returns each level's yearly cost, compared with that of the baseline level `against`. */
export function yearlyLevelCostsOf(
  plan: GridPlan,
  cells: GridCells,
  against: DecisionLevel,
): YearlyLevelCost[] {
  const { decision, rows } = plan;
  const { hours } = decision;
  const machines = yearlyMachineCostOf(decision);
  const losses = (row: number, siteIsolated = hours.siteIsolated) =>
    yearlyOutcomeCosts(plan, rows[row]!.level, cells[row]!, { ...hours, siteIsolated });
  const baseline = rows.findIndex(({ level }) => level === against);
  const theirs = totalOutcomeCost(losses(baseline));
  return rows.map(({ level }, row) => {
    const costs = losses(row);
    const own = totalOutcomeCost(costs);
    const ranking = isCheaper(own, theirs) ? 'cheaper' : isCheaper(theirs, own) ? 'dearer' : null;
    const gapAt = (siteIsolated: number) =>
      subtractEstimates(
        totalOutcomeCost(losses(row, siteIsolated)),
        totalOutcomeCost(losses(baseline, siteIsolated)),
      );
    const breakEven = ranking && breakEvenOf(gapAt, maxYearlyHoursOf(hours, 'siteIsolated'));
    const total = weightedSum([own, exactEstimate(machines)]);
    return { level, ...costs, machines, total, ranking, breakEven };
  });
}
