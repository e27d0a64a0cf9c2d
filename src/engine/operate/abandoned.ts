import type { OperationRecord } from '../history/history.ts';
import { operationId, ordinalOf } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';

/** True if the client gave this request up before its deadline, to send its next one. */
export function isAbandoned(
  simulation: Pick<Simulation, 'operation'>,
  one: OperationRecord,
): boolean {
  if (one.why !== 'timed-out' || one.finishedAt >= one.deadline) return false;
  const next = simulation.operation(operationId(one.client, ordinalOf(one.id) + 1));
  return next?.invokedAt === one.finishedAt;
}
