import type { OperationRecord } from '../../../engine/history/history.ts';
import { packOperationId, ordinalOf } from '../../../engine/model.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';

/**
 * Returns true if the client abandoned this request before its deadline in order to send its next
 * request.
 */
export function isAbandoned(
  simulation: Pick<Simulation, 'operation'>,
  request: OperationRecord,
): boolean {
  if (request.why !== 'timed-out' || request.finishedAt >= request.deadline) return false;
  const next = simulation.operation(packOperationId(request.client, ordinalOf(request.id) + 1));
  return next?.invokedAt === request.finishedAt;
}
