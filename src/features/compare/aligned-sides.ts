/** On a phone the compared runs share their row labels, so runs in the same partition must list the same sides. */
import { useEverySystem } from '../../kit/systems.ts';
import { outcomesIn } from '../../worker/shared/metrics.ts';
import type { ShownOutcomes } from '../../worker/shared/metrics.ts';

type Sides = ShownOutcomes['sides'];

/** A run omits a side until one of its requests has ended. Such a side is listed with no requests. */
export function alignedSides(own: ShownOutcomes, all: readonly ShownOutcomes[]): Sides {
  const known = all
    .filter(({ window }) => window.since === own.window.since && window.kind === own.window.kind)
    .map(({ sides }) => sides)
    .toSorted((a, b) => b.length - a.length)
    .flat()
    .map((side) => ({ ...side, answered: 0, closed: 0 }));
  return [
    ...new Map(
      [...known, ...own.sides].map((side) => [JSON.stringify([side.id, side.name]), side]),
    ).values(),
  ];
}

export function useAlignedSides(own: ShownOutcomes): Sides {
  // As text, because the selected value must be stable.
  const json = useEverySystem((apps) => {
    const states = apps.map(({ store }) => store.getState());
    const all = states.map(({ summary, showWholeRun }) => outcomesIn(summary, showWholeRun));
    return JSON.stringify(alignedSides(own, all));
  });
  return JSON.parse(json) as Sides;
}
