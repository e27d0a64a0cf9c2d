/** A figure for a whole year, from its rate in calm hours and under each kind of failure. It is linear in the hours. */
import type { FailureKind } from '../scenario/failures.ts';
import { HOURS_A_YEAR, sumBy } from './decision.ts';
import type { DecisionInput, TroubleKind } from './decision.ts';
import type { CellSummary, GridPlan } from './grid.ts';

export const TROUBLES: readonly TroubleKind[] = ['off', 'apart', 'slow', 'storm'];

export type Hourly = Readonly<Record<FailureKind, number>>;

/** A kind's hours are shared equally among its columns. One that was not run counts as calm. */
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

/** The rival's yearly figure is the lower one with `more`, or else fewer, than these hours of the failure. */
export interface Crossing {
  readonly kind: TroubleKind;
  readonly hours: number;
  readonly more: boolean;
}

/** Null if no number of hours in a year makes the two figures equal. */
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
