import { clientOf } from '../../../model.ts';
import type { OperationId, Request } from '../../../model.ts';
import { applyUpdateToVersion, newVersion } from '../new-version.ts';
import type { DynamoStep, DynamoVersion } from '../types.ts';
import { ballotTime } from './ballot.ts';
import type { Ballot } from './ballot.ts';
import type { Proposal, DecidedWriteResult } from './types.ts';

/**
 * Returns the reply that Paxos has already decided for operation `id`, or null if `results` has
 * none.
 */
export function decidedReply(
  results: readonly DecidedWriteResult[],
  id: OperationId,
): DecidedWriteResult['reply'] | null {
  return results.find((result) => result.id === id)?.reply ?? null;
}

/**
 * Returns true if the client has given up on operation `id`. The evidence is that `results` holds a
 * later operation of the same client.
 */
export const isAbandoned = (results: readonly DecidedWriteResult[], id: OperationId): boolean =>
  results.some((result) => clientOf(result.id) === clientOf(id) && result.id > id);

/**
 * Builds the Paxos proposal for a request. It has no new version if the request is a read, a declined write, or a retry
 * of a write that is already decided.
 */
export function proposalFor(
  step: DynamoStep,
  request: Request,
  ballot: Ballot,
  current: DynamoVersion,
  results: readonly DecidedWriteResult[],
): Proposal {
  const { id, op } = request;
  if (op.f === 'read' || decidedReply(results, id)) return { ballot, version: null, results };
  const { version, reply } = evaluateWrite(step, request, ballot, current);
  const others = results.filter((result) => clientOf(result.id) !== clientOf(id));
  return { ballot, version, results: [...others, { id, reply }] };
}

interface Evaluated {
  readonly version: DynamoVersion | null;
  readonly reply: DecidedWriteResult['reply'];
}

function evaluateWrite(
  step: DynamoStep,
  request: Request,
  ballot: Ballot,
  current: DynamoVersion,
): Evaluated {
  const { op } = request;
  const seen = current.value;
  // Replicas use last-writer-wins, so give this write a later timestamp than the version it replaces.
  const time = Math.max(ballotTime(ballot), current.stamp[0] + 1);
  if (op.f === 'update') {
    const made = applyUpdateToVersion(step, request, op, current, time);
    if (made === null)
      return { version: null, reply: { outcome: 'declined', why: 'insufficient', seen } };
    return 'why' in made ? { version: null, reply: { outcome: 'failed', ...made } } : written(made);
  }
  if (op.f === 'cas' && op.expected !== seen.id)
    return { version: null, reply: { outcome: 'failed', why: 'mismatch', seen } };
  const version = newVersion(step, request, { data: 'data' in op ? op.data : null }, current, time);
  // `seen` records the value that an operation read. A blind write (`write`) reads nothing, so
  // clear that field.
  return written(op.f === 'write' ? { ...version, seen: null } : version);
}

function written(version: DynamoVersion): Evaluated {
  const { id: _, data, ...content } = version.value;
  const { seen } = version;
  if (data === null) return { version, reply: { outcome: 'ok' } };
  return { version, reply: { outcome: 'ok', data, ...content, ...(seen && { seen }) } };
}
