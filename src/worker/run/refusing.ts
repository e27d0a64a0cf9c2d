/** Finds the replicas that cannot answer, because they reach no quorum or because of a policy. */
import { ruleOf } from '../../engine/internal.ts';
import type { ReadWriteAbility, Simulation } from '../../engine/internal.ts';
import type { Focus } from '../shared/focus.ts';
import { hasVoterMajority, enabledBugs } from '../shared/groups.ts';
import type { Situation } from '../shared/situation.ts';
import type { Reach } from './reach.ts';

/** Returns a function that says what a host can serve with the help of `helpers`. */
function abilitiesIn(simulation: Simulation, { service, key, settings }: Focus, reach: Reach) {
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
    // A follower needs only the leader. While its side has none, whoever can win will do.
    const isLed = leaders.some((leader) => reach.sideOf(leader) === reach.sideOf(host));
    const write = (isLed ? leaders : electable).some((leader) => helpers.includes(leader));
    return { write, read: write || (localReads !== null && localReads[slotOf(host)] !== null) };
  };
}

export function refusingIn(
  simulation: Simulation,
  focus: Focus,
  reach: Reach,
): Pick<Situation, 'refusedByHost' | 'unansweredByHost'> {
  const { scenario } = simulation;
  const { hosts } = focus.settings;
  const index = Object.keys(scenario.services).indexOf(focus.service);
  const refusedByHost: Record<string, 'all' | 'writes'> = {};
  for (const { state, host, service } of simulation.replicas)
    if (service === index && ruleOf(state)?.refuse) refusedByHost[scenario.hosts[host]!.id] = 'all';
  const isWhole = hosts.every((host) => reach.heardBy(host, hosts).length === hosts.length);
  // An injected bug may let a replica reply without a quorum.
  if (isWhole || enabledBugs(scenario).length > 0)
    return Object.keys(refusedByHost).length > 0 ? { refusedByHost } : {};
  const abilityOf = abilitiesIn(simulation, focus, reach);
  const unansweredByHost: Record<string, 'timesOut'> = {};
  for (const host of hosts.filter((one) => !reach.down.includes(one))) {
    const { read, write } = abilityOf(host, reach.peersOf(host, hosts));
    // A payment reads before it writes, so without a read quorum everything is refused.
    if (!read) refusedByHost[host] = 'all';
    else if (!write) refusedByHost[host] ??= 'writes';
    // A replica cannot know that its own messages are lost, so it tries, and its client waits.
    if (!read && abilityOf(host, reach.heardBy(host, hosts)).read)
      unansweredByHost[host] = 'timesOut';
  }
  return { refusedByHost, ...(Object.keys(unansweredByHost).length > 0 && { unansweredByHost }) };
}
