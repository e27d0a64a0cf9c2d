/**
 * Finds the faults that miss a layout (an arrangement of replicas) merely because it has different
 * machines. In a comparison, such a layout would look better only by luck.
 */
import { faultSpansOf } from '../analysis/fault-timeline.ts';
import type { Micros } from '../model.ts';
import { idsAbsentFromLayout } from '../scenario/layout/absent.ts';
import { rackLinkOf } from '../scenario/layout/maps.ts';
import type { Simulation } from '../simulation/simulation.ts';

/**
 * Why a fault missed a layout. Either the layout `lacks` the machine that the fault hit, or it
 * `adds` a machine that a fault between pairs of machines does not cover.
 */
export interface EscapedFault {
  readonly why: 'lacks' | 'adds';
  readonly host: string;
}

/**
 * Returns the first fault that missed the simulated layout, among the faults that were active at
 * some time after `since`. Returns null if there is none. `seenHosts` lists the hosts of the layout
 * that is on screen.
 */
export function findEscapedFault(
  { scenario, played: run, now }: Pick<Simulation, 'scenario' | 'played' | 'now'>,
  since: Micros,
  seenHosts: readonly string[],
): EscapedFault | null {
  const absent = idsAbsentFromLayout(scenario, run);
  const absentIn = (ids: readonly string[]) =>
    absent.find((host) => ids.includes(host) || ids.includes(rackLinkOf(host)));
  const spans = faultSpansOf(scenario, run.interventions)
    .filter((span) => span.since <= now && span.until > since)
    .map((span) => ({ ...span, ids: span.target.split(' ') }));
  for (const span of spans) {
    const isOfPairs = span.ids.length > 1;
    // Group the spans that belong to one cut or block. Such a fault has several targets, and still
    // happens if the layout has any of them.
    const fault =
      isOfPairs || span.kind === 'cut'
        ? spans.filter((other) => other.kind === span.kind && other.since === span.since)
        : [span];
    const common = span.ids.filter((id) => fault.every(({ ids }) => ids.includes(id)));
    if (fault.every(({ ids }) => absentIn(ids)))
      return { why: 'lacks', host: absentIn(common) ?? absentIn(span.ids)! };
    const known = [...seenHosts, ...fault.flatMap(({ ids }) => ids)];
    const added = isOfPairs && scenario.hosts.find(({ id }) => !known.includes(id));
    if (added) return { why: 'adds', host: added.id };
  }
  return null;
}
