import type { OperationId, OperationRecord, Simulation } from '../../engine/internal.ts';
import { focusOf } from '../shared/focus.ts';
import type { ServiceInspection } from '../shared/summary-types.ts';

/** Snapshots the internal state of the focused service's replicas, without side effects. */
export function takeInspection(
  simulation: Simulation,
  scenario = simulation.scenario,
): ServiceInspection {
  const focused = Object.keys(scenario.services).indexOf(focusOf(scenario).service);
  const replicas = simulation.replicas
    .filter(({ service }) => service === focused)
    .map(({ slot, host, up, synced: syncedRecords }) => ({
      host: scenario.hosts[host]?.id ?? '',
      up,
      syncedRecords,
      inspection: simulation.inside(slot) ?? null,
    }));
  const operations = new Map<OperationId, OperationRecord>();
  for (const id of new Set(replicas.flatMap(({ inspection }) => inspection?.operations ?? []))) {
    const record = simulation.operation(id);
    if (record) operations.set(id, record);
  }
  return { time: simulation.now, replicas, operations };
}
