/** Finds the replicas that must refuse requests, because they cannot reach a quorum or because of a policy. */
import type { Scenario, Simulation } from '../../engine/index.ts';
import { ruleOf } from '../../engine/internal.ts';
import { hasVoterMajority, enabledBugs, withLocalReads } from '../shared/groups.ts';
import { focusOf } from '../shared/focus.ts';
import type { Group, RunSummary } from '../shared/summary-types.ts';

export function refusingIn(
  simulation: Simulation,
  scenario: Scenario,
  groups: readonly Group[],
): Pick<RunSummary, 'refusedByHost'> {
  const { service, key, settings } = focusOf(scenario);
  const silent = new Set(
    simulation.replicas
      .filter(({ up, paused }) => !up || paused)
      .map(({ host }) => scenario.hosts[host]!.id),
  );
  const index = Object.keys(scenario.services).indexOf(service);
  const refusedByHost: Record<string, 'all' | 'writes'> = {};
  for (const { state, host, service: own } of simulation.replicas)
    if (own === index && ruleOf(state)?.refuse) refusedByHost[scenario.hosts[host]!.id] = 'all';
  // Skip the quorum check if all replicas are running and connected. Also skip it if a bug is injected, as the bug may
  // let a replica reply without a quorum.
  if ((groups.length < 2 && silent.size === 0) || enabledBugs(scenario).length > 0)
    return Object.keys(refusedByHost).length > 0 ? { refusedByHost } : {};
  for (const { hosts } of groups) {
    const live = settings.hosts.filter((host) => hosts.includes(host) && !silent.has(host));
    if (live.length === 0) continue;
    const powers =
      simulation.powers(service, key, live) ?? withLocalReads(simulation, focusOf(scenario), live);
    const decides =
      powers === null && hasVoterMajority(simulation.deciders(service, key, live), live);
    for (const [position, host] of live.entries()) {
      const { read, write } = powers?.[position] ?? { read: decides, write: decides };
      // A payment reads before it writes, so without a read quorum everything is refused.
      if (!read) refusedByHost[host] = 'all';
      else if (!write) refusedByHost[host] ??= 'writes';
    }
  }
  return { refusedByHost };
}
