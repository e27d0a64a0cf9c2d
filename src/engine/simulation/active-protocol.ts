/**
 * Looks up the protocol that a service is running now, which depends on the service's mode and
 * policy. Also finds the hosts that vote in that protocol.
 */
import { newestKnownVoters } from '../measure/voters.ts';
import type { Key } from '../model.ts';
import { hostIdsOf } from '../protocol/record.ts';
import type { ProtocolSetup, BasicProtocolRecord } from '../protocol/record.ts';
import { protocolSetup } from '../scenario/protocol-setup.ts';
import { getProtocolRecord } from './plain-parts.ts';
import type { EngineParts } from './plain-parts.ts';
import { resolveServiceInMode } from '../scenario/presets.ts';
import type { Simulation } from './simulation.ts';

interface ActiveProtocol {
  readonly record: BasicProtocolRecord;
  readonly ground: ProtocolSetup;
}

/** Returns the current protocol of the service `id`, and the setup that it runs with. */
export function activeProtocolOf(
  simulation: Simulation,
  parts: EngineParts,
  id: string,
): ActiveProtocol {
  const { scenario } = simulation;
  const service = resolveServiceInMode(
    id,
    scenario.services[id]!,
    simulation.mode(id),
    parts.rules,
  );
  const record = getProtocolRecord(parts, service.protocol);
  const own = simulation.replicas.filter(
    (replica) => Object.keys(scenario.services)[replica.service] === id,
  );
  const inForce = parts.policies?.inForce(record, own) ?? record;
  return { record: inForce, ground: protocolSetup(service, scenario) };
}

/**
 * Returns the groups of hosts that vote on `key`. The replicas on the hosts in `among` are asked
 * first. If they do not know the voters, the groups come from the protocol's setup.
 */
export function voterHostGroupsOf(
  simulation: Simulation,
  parts: EngineParts,
  id: string,
  key: Key,
  among: readonly string[],
): readonly (readonly string[])[] {
  const { services, hosts: machines } = simulation.scenario;
  const service = Object.keys(services).indexOf(id);
  const asked = simulation.replicas.filter(
    (replica) => replica.service === service && among.includes(machines[replica.host]!.id),
  );
  const { record, ground: setup } = activeProtocolOf(simulation, parts, id);
  const voters = newestKnownVoters(asked, key);
  return voters
    ? voters.groups.map((group) => hostIdsOf(setup, group))
    : [hostIdsOf(setup, record.deciders(setup, key))];
}
