/**
 * Handles a client request at its coordinator, which may be any replica (Dynamo §4.5). An update or
 * compare-and-set first reads at the read level, and then writes at the write level. A quorum is
 * not a lock, so two concurrent updates may both succeed. The levels SERIAL and LOCAL_SERIAL use
 * Paxos instead.
 */
import type { OperationId, Request } from '../../model.ts';
import { isSerialLevel } from '../../validation/level.ts';
import { startRead } from './coordinate-read.ts';
import { onWriteTimeout, startWrite } from './coordinate-write.ts';
import { newVersion } from './new-version.ts';
import { startPaxosOperation } from './paxos/proposer.ts';
import type { CoordinatedOperation, DynamoStep } from './types.ts';

export function onClientRequest(step: DynamoStep, request: Request): void {
  const { op } = request;
  // Ignore a retry if Paxos is still running for an earlier attempt. The reply to that attempt will
  // answer the retry too.
  if (step.state.paxos.proposers.has(request.id)) return;
  if (isSerialLevel(op.f === 'read' ? step.config.read : step.config.write))
    return startPaxosOperation(step, request);
  if (step.config.bug !== 'retry-without-dedupe' && tryHandleRetry(step, request)) return;
  if (op.f === 'write')
    return startWrite(step, newVersion(step, request, { data: op.data }, null), []);
  return startRead(step, request);
}

/** Deduplicates retries. Returns true if the request is a retry and has been handled. */
function tryHandleRetry(step: DynamoStep, { id, client }: Request): boolean {
  const { state, out } = step;
  const coordination = state.coordinations.get(id);
  // If the first attempt is still in progress, do nothing. Its reply will answer the retry too.
  if (coordination !== undefined && !isAnswered(coordination)) return true;
  const made = state.recentWrites.versionOf(id);
  const declined = state.lastDeclined.get(client);
  if (made !== undefined) startWrite(step, made, []);
  else if (declined?.id === id) out.respond(id, declined.reply);
  else return false;
  return true;
}

const isAnswered = (coordination: CoordinatedOperation): boolean =>
  coordination.kind !== 'repairing' && coordination.hasReplied;

export function onOperationTimeout(step: DynamoStep, operation: OperationId): void {
  const { state, out } = step;
  const coordination = state.coordinations.get(operation);
  if (coordination === undefined) return;
  if (coordination.kind === 'writing') return onWriteTimeout(step, coordination);
  state.coordinations.delete(operation);
  if (isAnswered(coordination)) return;
  const { op } = coordination.request;
  const answered =
    coordination.kind === 'reading'
      ? coordination.answers.map(({ from }) => from)
      : coordination.readFrom;
  out.note({ kind: 'timed-out', operation, key: op.key, phase: 'read', answered });
  // The request timed out in its read phase. An update has not written anything yet, so its outcome
  // is a definite `failed`. For a plain read, the outcome is `unknown`.
  const outcome = op.f === 'read' ? 'unknown' : 'failed';
  out.respond(operation, { outcome, why: 'timed-out', answeredBy: answered });
}
