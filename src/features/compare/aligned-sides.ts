/** On a phone the compared runs share their row labels, so runs in the same partition must list the same sides. */
import { useApp } from '../../kit/context.ts';
import { useAcrossRuns } from '../../views/compare/compared-apps.ts';
import { outcomesIn } from '../../worker/shared/metrics.ts';
import type { ShownOutcomes, ShownPeriod } from '../../worker/shared/metrics.ts';

type Sides = ShownOutcomes['sides'];

/** A run omits a side until one of its requests has ended. If any run lists that side, it gets an empty row. */
export function alignedSides(
  { sides, window }: ShownOutcomes,
  periods: readonly ShownPeriod[],
  listedNames: readonly string[],
): Sides {
  const partition = periods.findLast((period) => period.sides.length > 1);
  if (!partition || window.kind === 'run' || (partition.until ?? Infinity) <= window.since)
    return sides;
  const rows = partition.sides
    .filter(({ name }) => listedNames.includes(name))
    .map(
      (side) => sides.find(({ name }) => name === side.name) ?? { ...side, answered: 0, closed: 0 },
    );
  // The window may belong to an earlier partition.
  return sides.every((side) => rows.includes(side)) ? rows : sides;
}

export function useAlignedSides(own: ShownOutcomes): Sides {
  const periods = useApp(({ summary }) => summary.periods);
  // As text, because the selected value must be stable.
  const names = useAcrossRuns((apps) =>
    apps
      .map(({ store }) => store.getState())
      .flatMap(({ summary, showWholeRun }) => outcomesIn(summary, showWholeRun).sides)
      .map(({ name }) => name)
      .join('\n'),
  );
  return alignedSides(own, periods, names.split('\n'));
}
