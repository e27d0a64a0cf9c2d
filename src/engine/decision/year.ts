/**
 * Computes a metric's yearly total from its hourly rates, weighted by the hours spent in normal operation and in each
 * kind of failure.
 */
import type { FailureKind } from '../scenario/failures.ts';
import { HOURS_A_YEAR, sumBy } from './decision.ts';
import type { DecisionInput, TroubleKind } from './decision.ts';
import type { CellSummary, GridPlan } from './grid.ts';

export const TROUBLES: readonly TroubleKind[] = ['off', 'apart', 'slow', 'storm'];

export type Hourly = Readonly<Record<FailureKind, number>>;

/**
 * Averages the metric `figure` for each kind of failure. `row` has one result per failure in `columns`. A kind that was
 * not simulated gets the value measured with no failure.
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
 * A break-even point: two consistency levels cost the same if this `kind` of failure lasts `hours` per year. `more` is
 * true if the rival level wins above that many hours, and false if it wins below.
 */
export interface Crossing {
  readonly kind: TroubleKind;
  readonly hours: number;
  readonly more: boolean;
}

/** Finds how many hours a year of this `kind` of failure make `own` and `rival` cost the same, or null. */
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
