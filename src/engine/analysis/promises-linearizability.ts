import { branchRankOf } from '../measure/branches.ts';
import type { Key } from '../model.ts';
import { modePreset, protocolSettingsOf, resolveServiceInMode } from '../scenario/presets.ts';
import type { Simulation } from '../simulation/simulation.ts';

/**
 * Returns true if the current settings guarantee linearizability for the key in every possible
 * history, and not only in the history so far.
 */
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
    const isForked = simulation.replicas.some((replica) => branchRankOf(replica) > 0);
    const { slots, services } = simulation.requests.measurer.world;
    const own = services.find(({ name }) => name === service)!;
    const outrunsLease =
      settings.raft?.reads === 'lease' &&
      own.slots.some((slot) => Math.abs(slots[slot]!.drift) > own.driftBound);
    return settings.raft?.reads !== 'local' && !isForked && !outrunsLease;
  }
  // A blockchain can fork, and so is not linearizable, if an isolated replica can add blocks. Test
  // for that by asking whether one host alone can accept a write.
  if (agreesBy === 'blocks')
    return !simulation.abilities(service, key, settings.hosts.slice(0, 1))?.[0]?.write;
  const { rawTimestamps, timestampSource, commitLog } = settings.dynamo ?? {};
  // A single replica puts all requests in one order, unless timestamps can go backwards or a crash
  // can lose a write.
  if (settings.hosts.length === 1)
    return !rawTimestamps && timestampSource !== 'client' && commitLog !== 'periodic';
  // Overlapping quorums do not guarantee linearizability. Both reads and writes must use Paxos (the
  // SERIAL level).
  const { read, write } = resolveServiceInMode(service, settings, mode);
  return read === 'SERIAL' && write === 'SERIAL';
}
