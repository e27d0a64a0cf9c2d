/**
 * A client's request at its coordinator (Dynamo §4.5): any replica may coordinate. An update or cas
 * reads at the read level, decides, and writes at the write level, at this one coordinator. A quorum
 * is not a lock: two that race may both succeed.
 */
import type { OperationId, Request } from '../../model.ts';
import { startRead } from './coordinate-read.ts';
import { onWriteTimeout, startWrite } from './coordinate-write.ts';
import { newVersion } from './new-version.ts';
import type { Coordination, Step } from './types.ts';

export function onInvoke(step: Step, request: Request): void {
  const { op } = request;
  if (step.config.bug !== 'retry-without-dedupe' && isServed(step, request)) return;
  if (op.f === 'write')
    return startWrite(step, newVersion(step, request, { data: op.data }, null), []);
  return startRead(step, request);
}

/** A request that comes again is not carried out again: it gets the answer of the earlier attempt. */
function isServed(step: Step, { id, client }: Request): boolean {
  const { state, out } = step;
  const coordination = state.coordinations.get(id);
  // Still at work; its answer serves this one, too.
  if (coordination !== undefined && !isAnswered(coordination)) return true;
  const made = state.remembered.of(id);
  const declined = state.declined.get(client);
  if (made !== undefined) startWrite(step, made, []);
  else if (declined?.id === id) out.respond(id, declined.reply);
  else return false;
  return true;
}

/** Whether the client was answered and only silent replicas are still waited for. */
const isAnswered = (coordination: Coordination): boolean =>
  coordination.kind !== 'repairing' && coordination.answered;

export function onOperationTimeout(step: Step, operation: OperationId): void {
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
  // An update that never got to write had no effect; a read never has one, and stays unknown.
  const outcome = op.f === 'read' ? 'unknown' : 'failed';
  out.respond(operation, { outcome, why: 'timed-out', answeredBy: answered });
}
