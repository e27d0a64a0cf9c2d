import { faultSpansOf } from '../analysis/fault-timeline.ts';
import { interventionAsPlayed } from '../scenario/meaning.ts';
import { formatSetPath } from '../scenario/set-path.ts';
import type { Intervention } from '../scenario/types.ts';
import { REPAIR_KIND_BY_FAULT } from '../simulation/record-meaning.ts';
import type { WithoutTime } from '../simulation/repair-all.ts';
import type { Simulation } from '../simulation/simulation.ts';

const isOfLeader = ({ meant }: Intervention): boolean => meant?.leaderOf !== undefined;

/**
 * Returns the extra repairs that are needed after "repair everything". That action repairs only the
 * faults that are in effect. But a run can also list faults that have no effect. For example, the
 * run's layout may lack the machine that a crash names, or another fault may already have hit that
 * machine.
 *
 * In a replay with other settings, such faults may take effect. Without repairs of their own, they
 * would then never end.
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
        return { kind: 'set', path: formatSetPath({ what: kind, id }), value: 0 };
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
