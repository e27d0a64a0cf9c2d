import type { OperationId, OperationRecord, Simulation } from '../../engine/index.ts';
import type { ServiceInspection } from './slice-types.ts';

/** Snapshots the replicas' internal state at the simulation's current time, without side effects. */
export function takeInspection(simulation: Simulation): ServiceInspection {
  const replicas = simulation.replicas
    // The inspector shows only the first service.
    .filter(({ service }) => service === 0)
    .map(({ slot, host, up, synced }) => ({
      host: simulation.scenario.hosts[host]?.id ?? '',
      up,
      synced,
      inside: simulation.inside(slot) ?? null,
    }));
  const operations = new Map<OperationId, OperationRecord>();
  for (const id of new Set(replicas.flatMap(({ inside }) => inside?.operations ?? []))) {
    const record = simulation.operation(id);
    if (record) operations.set(id, record);
  }
  return { time: simulation.now, replicas, operations };
}
