import { faultSpansOf } from '../analysis/fault-timeline.ts';
import { interventionAsPlayed } from '../scenario/meaning.ts';
import { formatSetInterventionPath } from '../scenario/set-path.ts';
import type { Intervention } from '../scenario/types.ts';
import { REPAIR_KIND_BY_FAULT } from '../simulation/record-meaning.ts';
import type { WithoutTime } from '../simulation/repair-all.ts';
import type { Simulation } from '../simulation/simulation.ts';

const isOfLeader = ({ meant }: Intervention): boolean => meant?.leaderOf !== undefined;

/**
 * Returns repairs for the faults that the "repair everything" action misses. That action repairs
 * only faults that are in effect, but a run can also list faults that had no effect. For example, a
 * crash may name a host that the run lacks, or one that another fault had already hit.
 *
 * Such a fault may take effect in a replay with other settings, and would never end without its own
 * repair.
 */
export function remainingRepairs({
  scenario,
  run: { interventions },
  resolution,
}: Simulation): WithoutTime<Intervention>[] {
  const named = interventions.filter(
    (intervention) => !isOfLeader(intervention) && intervention.meant?.follows === undefined,
  );
  const ofNamed = faultSpansOf(scenario, named).flatMap(
    ({ kind, target, until }): WithoutTime<Intervention> | [] => {
      const [id = '', to = ''] = target.split(' ');
      if (until < Infinity) return [];
      if (kind === 'crash' || kind === 'pause')
        return { kind: REPAIR_KIND_BY_FAULT[kind], host: id };
      if (kind === 'block' || kind === 'hold')
        return { kind: kind === 'block' ? 'unblock' : 'release', pairs: [[id, to]] };
      if (kind === 'skew') return { kind, host: id, offset: 0 };
      if (kind === 'loss' || kind === 'extra' || kind === 'disk')
        return { kind: 'set', path: formatSetInterventionPath({ what: kind, id }), value: 0 };
      return { kind: 'heal', fibres: [id] };
    },
  );
  const ofLeaders = interventions
    .map((intervention, index) => interventionAsPlayed(intervention, index, resolution))
    .filter(isOfLeader)
    .flatMap((fault, follows): WithoutTime<Intervention> | [] =>
      (fault.kind === 'crash' || fault.kind === 'pause') &&
      !interventions.some(({ meant }) => meant?.follows === follows)
        ? { kind: REPAIR_KIND_BY_FAULT[fault.kind], host: fault.host, meant: { follows } }
        : [],
    );
  return [...ofNamed, ...ofLeaders];
}
