/** Finds the replicas that cannot answer, because they reach no quorum or because of a policy. */
import { activePolicyRuleOf } from '../../engine/internal.ts';
import type { ReadWriteAbility, Simulation } from '../../engine/internal.ts';
import type { DisplayedData } from '../shared/focus.ts';
import { hasVoterMajority, enabledBugs } from '../shared/groups.ts';
import type { FaultEffects } from '../shared/situation.ts';
import type { Reachability } from './reach.ts';

/**
 * Returns a function that computes whether `host` can serve reads and writes when it can reach only
 * the hosts in `helpers`.
 */
function abilitiesIn(
  simulation: Simulation,
  { service, key, settings }: DisplayedData,
  reach: Reachability,
) {
  const { hosts } = settings;
  const index = Object.keys(simulation.scenario.services).indexOf(service);
  const own = simulation.replicas.filter((replica) => replica.service === index);
  const slotOf = (host: string): number => own[hosts.indexOf(host)]!.slot;
  const electable = hosts.filter((host) => {
    const peers = reach.peersOf(host, hosts);
    return hasVoterMajority(simulation.deciders(service, key, peers), peers);
  });
  const leaders = electable.filter((host) => simulation.facts(slotOf(host))?.role === 'leader');
  const localReads =
    settings.raft?.reads === 'local' ? simulation.readStatuses(service, key) : null;
  return (host: string, helpers: readonly string[]): ReadWriteAbility => {
    const abilities = simulation.abilities(service, key, helpers);
    if (abilities) return abilities[helpers.indexOf(host)]!;
    // A Raft replica can serve requests if it reaches the leader. If its side of the partition has
    // no leader yet, reaching any host that could win an election is enough.
    const isLed = leaders.some((leader) => reach.sideOf(leader) === reach.sideOf(host));
    const write = (isLed ? leaders : electable).some((leader) => helpers.includes(leader));
    return { write, read: write || (localReads !== null && localReads[slotOf(host)] !== null) };
  };
}

/** Predicts which hosts will refuse requests, and which will let them time out. */
export function predictRefusals(
  simulation: Simulation,
  focus: DisplayedData,
  reach: Reachability,
): Pick<FaultEffects, 'refusedByHost' | 'unansweredByHost'> {
  const { scenario } = simulation;
  const { hosts } = focus.settings;
  const index = Object.keys(scenario.services).indexOf(focus.service);
  const refusedByHost: Record<string, 'all' | 'writes'> = {};
  for (const { state, host, service } of simulation.replicas)
    if (service === index && activePolicyRuleOf(state)?.refuse)
      refusedByHost[scenario.hosts[host]!.id] = 'all';
  const isFullyConnected = hosts.every(
    (host) => reach.heardBy(host, hosts).length === hosts.length,
  );
  // Predict no quorum failures if all hosts are connected, or if a bug is injected. A bug may let a
  // replica reply without a quorum.
  if (isFullyConnected || enabledBugs(scenario).length > 0)
    return Object.keys(refusedByHost).length > 0 ? { refusedByHost } : {};
  const abilityOf = abilitiesIn(simulation, focus, reach);
  const unansweredByHost: Record<string, 'timesOut'> = {};
  for (const host of hosts.filter((candidate) => !reach.down.includes(candidate))) {
    const { read, write } = abilityOf(host, reach.peersOf(host, hosts));
    // A payment reads before it writes, so without a read quorum everything is refused.
    if (!read) refusedByHost[host] = 'all';
    else if (!write) refusedByHost[host] ??= 'writes';
    // In a one-way partition, a replica may hear from a quorum while its own messages are lost. It
    // cannot notice the fault and keeps trying, so its client times out instead of being refused.
    if (!read && abilityOf(host, reach.heardBy(host, hosts)).read)
      unansweredByHost[host] = 'timesOut';
  }
  return { refusedByHost, ...(Object.keys(unansweredByHost).length > 0 && { unansweredByHost }) };
}
