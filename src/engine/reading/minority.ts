/** Finds when hosts were on a minority side of a partition. */
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { partitionSidesOf } from '../scenario/sides.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { playedInterventions } from '../scenario/layout/absent.ts';
import { isMajority } from '../quorum.ts';

interface MinorityPeriod {
  readonly from: Micros;
  readonly hosts: ReadonlySet<string>;
}

function spansOf({ played: run, scenario, now }: Simulation): readonly MinorityPeriod[] {
  const cut = new Set<string>();
  return playedInterventions(scenario, run)
    .filter((intervention) => intervention.kind === 'cut' || intervention.kind === 'heal')
    .filter(({ at }) => at <= now)
    .toSorted((a, b) => a.at - b.at)
    .map(({ kind, at, fibres }) => {
      for (const fibre of fibres) {
        if (kind === 'cut') cut.add(fibre);
        else cut.delete(fibre);
      }
      const sides = partitionSidesOf(scenario, [...cut]);
      const small = sides.filter(({ hosts }) => !isMajority(hosts.length, scenario.hosts.length));
      return { from: at, hosts: new Set(small.flatMap(({ hosts }) => hosts)) };
    });
}

/** Returns a test of whether an operation's host was on a minority side when the operation was invoked. */
export function createMinorityOriginPredicate(
  simulation: Simulation,
): (operation: OperationRecord) => boolean {
  const spans = spansOf(simulation);
  return ({ service, replica, invokedAt }) => {
    const host = simulation.scenario.services[service]!.hosts[replica]!;
    return spans.findLast(({ from }) => from <= invokedAt)?.hosts.has(host) ?? false;
  };
}

/**
 * Returns the total time so far during which at least one host was on the minority side of a
 * partition.
 */
export const totalPartitionedTime = (simulation: Simulation): Micros =>
  spansOf(simulation).reduce(
    (sum, { from, hosts }, i, spans) =>
      sum + (hosts.size > 0 ? (spans[i + 1]?.from ?? simulation.now) - from : 0),
    0,
  );
