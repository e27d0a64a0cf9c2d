import { getProtocolRecord } from './plain-parts.ts';
import type { EngineParts } from './plain-parts.ts';
import type { Simulation } from './simulation.ts';

/** Returns the blockchain blocks of each running replica of the service `id`, by host id. */
export function blocksByHost(
  { scenario: { services, hosts }, replicas }: Pick<Simulation, 'scenario' | 'replicas'>,
  parts: EngineParts,
  id: string,
): ReturnType<Simulation['blocks']> {
  const index = Object.keys(services).indexOf(id);
  return new Map(
    replicas.flatMap(({ service, host, protocol, state }) => {
      const { blocks } = getProtocolRecord(parts, protocol.name);
      return service === index && state && blocks ? [[hosts[host]!.id, blocks(state)]] : [];
    }),
  );
}
