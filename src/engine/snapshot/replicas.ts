/** Builds the parts of a snapshot that describe the replicas, and the sides that they are on. */
import { majorityThreshold } from '../quorum.ts';
import { modePreset } from '../scenario/presets.ts';
import { serviceQuorumSizesOf } from '../scenario/quorum-sizes.ts';
import { partitionSidesOf } from '../scenario/sides.ts';
import type { ScenarioFocus } from '../scenario/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { ReplicaSnapshot, SideSnapshot } from './types.ts';

/** Returns the replicas of the service on display. */
export function replicasOf(
  simulation: Simulation,
  { service, key }: ScenarioFocus,
): ReplicaSnapshot[] {
  const { scenario, replicas } = simulation;
  const serviceIndex = Object.keys(scenario.services).indexOf(service);
  const hasLeader = modePreset(simulation.mode(service)).agreesBy === 'log';
  return replicas
    .filter((replica) => replica.service === serviceIndex)
    .map(({ slot, host, up, paused }) => {
      const role = simulation.facts(slot)?.role === 'leader' ? 'leader' : 'follower';
      const runningStatus = paused ? 'paused' : 'up';
      return {
        host: scenario.hosts[host]!.id,
        status: up ? runningStatus : 'crashed',
        value: simulation.held(slot, key)?.data ?? null,
        role: up && hasLeader ? role : null,
      };
    });
}

export function sidesOf(
  simulation: Simulation,
  { service, key }: ScenarioFocus,
  replicas: readonly ReplicaSnapshot[],
): SideSnapshot[] {
  const { scenario, cuts } = simulation;
  const mode = simulation.mode(service);
  const cutFibres = scenario.fibres.filter((_, index) => cuts[index]! >= 0).map(({ id }) => id);
  const { read, write } = serviceQuorumSizesOf(scenario, service, mode);
  const storingHosts = simulation.replicaHosts(service, key);
  return partitionSidesOf(scenario, cutFibres).map(({ name, hosts }) => {
    // A replicated log ignores consistency levels, and counts only its voters. During a change of
    // membership it has two sets of voters, of which the newer is the last.
    const hasLog = modePreset(mode).agreesBy === 'log';
    const counted = (hasLog && simulation.deciders(service, key, hosts).at(-1)) || storingHosts;
    const majority = majorityThreshold(counted.length);
    const working = replicas.filter(
      ({ host, status }) => status === 'up' && hosts.includes(host) && counted.includes(host),
    );
    return {
      name,
      hosts,
      working: working.length,
      total: counted.length,
      readQuorum: hasLog ? majority : read.need,
      writeQuorum: hasLog ? majority : write.need,
    };
  });
}
