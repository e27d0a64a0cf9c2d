/**
 * Finds the faults that miss a layout (an arrangement of replicas) because that layout has
 * different machines. For example, a crash of a machine does nothing in a layout without that
 * machine. When layouts are compared on the same run, such a layout would look better only by luck.
 */
import { faultSpansOf } from '../analysis/fault-timeline.ts';
import type { Micros } from '../model.ts';
import { idsAbsentFromLayout } from '../scenario/layout/absent.ts';
import { rackLinkOf } from '../scenario/layout/maps.ts';
import type { Simulation } from '../simulation/simulation.ts';

/**
 * Why a fault missed a layout. `lacks` means that the layout does not have the machine that the
 * fault hit. `adds` means that the fault lists pairs of machines, and the layout has an extra
 * machine that those pairs do not cover.
 */
export interface FaultLayoutMismatch {
  readonly why: 'lacks' | 'adds';
  readonly host: string;
}

/**
 * Returns the first fault that missed the simulated layout, or null if there is none. Only faults
 * that were active at some time after `since` are considered. `seenHosts` lists the hosts of the
 * layout that is on screen.
 */
export function findFaultLayoutMismatch(
  { scenario, played: run, now }: Pick<Simulation, 'scenario' | 'played' | 'now'>,
  since: Micros,
  seenHosts: readonly string[],
): FaultLayoutMismatch | null {
  const absent = idsAbsentFromLayout(scenario, run);
  const absentIn = (ids: readonly string[]) =>
    absent.find((host) => ids.includes(host) || ids.includes(rackLinkOf(host)));
  const spans = faultSpansOf(scenario, run.interventions)
    .filter((span) => span.since <= now && span.until > since)
    .map((span) => ({ ...span, ids: span.target.split(' ') }));
  for (const span of spans) {
    const isOfPairs = span.ids.length > 1;
    // A cut or a block has one span for each of its targets, so gather those spans into `fault`.
    // The fault still happens if the layout has any of its targets, so they must be checked
    // together.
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
