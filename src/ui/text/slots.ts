/**
 * Returns the slots of a service's replicas. A slot is a replica's index when the replicas of all services are
 * numbered consecutively.
 */
import type { Scenario } from '../../engine/index.ts';

export function slotsOf({ services }: Scenario, service: string): readonly number[] {
  const before = Object.keys(services).indexOf(service);
  const first = Object.values(services)
    .slice(0, before)
    .reduce((sum, { hosts }) => sum + hosts.length, 0);
  return services[service]?.hosts.map((_, own) => first + own) ?? [];
}
