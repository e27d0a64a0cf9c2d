/**
 * Finds faults that do not apply to a layout (an arrangement of replicas on hosts). Layouts are
 * compared by replaying the same faults on each, but a crash of host X does nothing in a layout
 * without X. Such a layout would look better only by luck.
 */
import { faultSpansOf } from '../analysis/fault-timeline.ts';
import type { Micros } from '../model.ts';
import { idsAbsentFromLayout } from '../scenario/layout/absent.ts';
import { rackFibreIdOf } from '../scenario/layout/maps.ts';
import type { Simulation } from '../simulation/simulation.ts';

/**
 * Why a fault did not apply to a layout. `lacks` means that the layout does not have the host that
 * the fault targets. `adds` means that the fault lists pairs of hosts, and the layout has an extra
 * host that those pairs do not cover.
 */
export interface FaultLayoutMismatch {
  readonly why: 'lacks' | 'adds';
  readonly host: string;
}

/**
 * Returns the first fault that did not apply to the simulated layout, or null if there is none.
 * Only faults that were active at some time after `since` are considered. `seenHosts` lists the
 * hosts of the layout that is on screen.
 */
export function findFaultLayoutMismatch(
  { scenario, played: run, now }: Pick<Simulation, 'scenario' | 'played' | 'now'>,
  since: Micros,
  seenHosts: readonly string[],
): FaultLayoutMismatch | null {
  const absent = idsAbsentFromLayout(scenario, run);
  const absentIn = (ids: readonly string[]) =>
    absent.find((host) => ids.includes(host) || ids.includes(rackFibreIdOf(host)));
  const spans = faultSpansOf(scenario, run.interventions)
    .filter((span) => span.since <= now && span.until > since)
    .map((span) => ({ ...span, ids: span.target.split(' ') }));
  for (const span of spans) {
    const isOfPairs = span.ids.length > 1;
    // A cut or a block can have several targets, each with its own time span. Gather these spans
    // into `fault` and check them together, because the fault still applies if the layout has at
    // least one of the targets.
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
