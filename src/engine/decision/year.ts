/**
 * Computes a metric's yearly total from its hourly rate without failures and under each kind of failure. The total is
 * linear in the hours of failure.
 */
import type { FailureKind } from '../scenario/failures.ts';
import { HOURS_A_YEAR, sumBy } from './decision.ts';
import type { DecisionInput, TroubleKind } from './decision.ts';
import type { CellSummary, GridPlan } from './grid.ts';

export const TROUBLES: readonly TroubleKind[] = ['off', 'apart', 'slow', 'storm'];

export type Hourly = Readonly<Record<FailureKind, number>>;

/**
 * Averages a metric over the grid's columns for each kind of failure. A kind that was not simulated gets the
 * failure-free value.
 */
export function hourlyOf(
  { columns }: GridPlan,
  row: readonly CellSummary[],
  figure: (cell: CellSummary) => number,
): Hourly {
  const meanOf = (kind: FailureKind): number => {
    const cells = row.filter((_, i) => columns[i]!.kind === kind);
    return cells.length === 0 ? meanOf('none') : sumBy(cells, figure) / cells.length;
  };
  return Object.fromEntries(
    ['none' as const, ...TROUBLES].map((kind) => [kind, meanOf(kind)]),
  ) as Hourly;
}

export const yearOf = (hourly: Hourly, hours: DecisionInput['hours']): number =>
  hourly.none * HOURS_A_YEAR +
  sumBy(TROUBLES, (kind) => hours[kind] * (hourly[kind] - hourly.none));

/**
 * A break-even point: the rival consistency level has the lower yearly total above (if `more`) or below these `hours`
 * of the failure.
 */
export interface Crossing {
  readonly kind: TroubleKind;
  readonly hours: number;
  readonly more: boolean;
}

/** The yearly hours of one kind of failure at which two yearly totals are equal; null if there are none. */
export function breakEvenOf(
  own: Hourly,
  rival: Hourly,
  hours: DecisionInput['hours'],
  kind: TroubleKind,
): Crossing | null {
  const slope = rival[kind] - rival.none - (own[kind] - own.none);
  const at = hours[kind] - (yearOf(rival, hours) - yearOf(own, hours)) / slope;
  const room = HOURS_A_YEAR - sumBy(TROUBLES, (other) => (other === kind ? 0 : hours[other]));
  return at > 0 && at < room ? { kind, hours: at, more: slope < 0 } : null;
}
