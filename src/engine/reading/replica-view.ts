import type { Value } from '../model.ts';
import { partitionSidesOf } from '../scenario/sides.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { ScenarioFocus } from '../scenario/types.ts';

export function runningReplicas({ scenario: { services }, replicas }: Simulation, service: string) {
  const index = Object.keys(services).indexOf(service);
  return replicas
    .filter((replica) => replica.service === index && replica.up)
    .map((replica) => ({ replica, host: services[service]!.hosts[replica.id]! }));
}

/**
 * Returns the value that the map shows for a host. Returns null if the host is down, or if the key
 * is a notice board (`board`) and the host would refuse to read it.
 */
export function displayedValueAt(
  run: Simulation,
  { service, key }: ScenarioFocus,
  host: string,
): Value | null {
  const slot = runningReplicas(run, service).find((running) => running.host === host)?.replica.slot;
  if (slot === undefined) return null;
  const isBoard = run.scenario.services[service]!.keys?.[key]?.kind === 'board';
  const isDark = isBoard && !run.readStatuses(service, key)[slot];
  return isDark ? null : (run.held(slot, key) ?? null);
}

export function partitionSidesOfSimulation({ scenario, cuts }: Simulation) {
  const cut = scenario.fibres.filter((_, index) => cuts[index]! >= 0).map(({ id }) => id);
  return partitionSidesOf(scenario, cut);
}
