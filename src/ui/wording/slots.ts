/** Returns the indices (slots) of a service's replicas among the replicas of all services. */
import type { Scenario } from '../../engine/internal.ts';

export function replicaSlotsOf({ services }: Scenario, service: string): readonly number[] {
  const before = Object.keys(services).indexOf(service);
  const first = Object.values(services)
    .slice(0, before)
    .reduce((sum, { hosts }) => sum + hosts.length, 0);
  return services[service]?.hosts.map((_, own) => first + own) ?? [];
}
