import { branchOf } from '../measure/branches.ts';
import type { Key } from '../model.ts';
import { modePreset, protocolSettingsOf, resolveServiceInMode } from '../scenario/presets.ts';
import type { Simulation } from '../simulation/simulation.ts';

/** True if the settings in force make every history of the key linearizable, and not only this one so far. */
export function promisesLinearizability(
  simulation: Simulation,
  service: string,
  key: Key,
): boolean {
  const settings = simulation.scenario.services[service]!;
  const mode = simulation.mode(service);
  const { agreesBy, protocol, isUserCode } = modePreset(mode);
  if (isUserCode || protocolSettingsOf(settings, protocol).bug !== undefined) return false;
  if (agreesBy === 'log') {
    const isForked = simulation.replicas.some((replica) => branchOf(replica) > 0);
    const { slots, services } = simulation.requests.measurer.world;
    const own = services.find(({ name }) => name === service)!;
    const outrunsLease =
      settings.raft?.reads === 'lease' &&
      own.slots.some((slot) => Math.abs(slots[slot]!.drift) > own.driftBound);
    return settings.raft?.reads !== 'local' && !isForked && !outrunsLease;
  }
  // A chain that one replica can extend alone may fork.
  if (agreesBy === 'blocks')
    return !simulation.abilities(service, key, settings.hosts.slice(0, 1))?.[0]?.write;
  const { rawTimestamps, timestampSource, commitLog } = settings.dynamo ?? {};
  // A lone replica orders every request, unless its clock can run backwards or a crash can lose a write.
  if (settings.hosts.length === 1)
    return !rawTimestamps && timestampSource !== 'client' && commitLog !== 'periodic';
  // Overlapping quorums are not enough: it takes Paxos, for reads too.
  const { read, write } = resolveServiceInMode(service, settings, mode);
  return read === 'SERIAL' && write === 'SERIAL';
}
