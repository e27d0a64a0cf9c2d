/** Builds the requests of a space-time diagram, each with the consistency checker's verdict. */
import type { OperationRecord } from '../history/history.ts';
import { ANOMALY_OUTCOMES } from '../measure/outcomes/types.ts';
import type { HeldVersion, Micros } from '../model.ts';
import type { DiagramTrace } from './trace.ts';
import type { DiagramRequest } from './types.ts';
import { toShownValue } from './values.ts';

/**
 * Returns a write's timestamp. It is read from the replication messages, because a write that loses
 * to an earlier write is never stored.
 */
const stampOf = ({ messages }: DiagramTrace, { id }: OperationRecord): Micros | null =>
  [...messages.values()]
    .map(({ flight }) => (flight.payload as { readonly version?: HeldVersion }).version)
    .find((version) => version?.value?.id === id)?.stamp[0] ?? null;

export function toDiagramRequest(
  trace: DiagramTrace,
  record: OperationRecord,
  lane: number,
): DiagramRequest {
  const { simulation, judge, requests, shows, writeOf } = trace;
  const { id, service, op, seen, outcome, invokedAt } = record;
  const missed = op.f !== 'read' && !judge.losses.has(id) && judge.writeMissedBy(record);
  const proof = (op.f === 'read' && judge.violations.get(id)?.operations) || [];
  const after = requests.findLast(
    (request) =>
      proof.includes(request.id) &&
      request.op.f === 'read' &&
      request.outcome === 'ok' &&
      request.finishedAt <= invokedAt,
  );
  const judged = outcome && judge.outcome(record);
  return {
    record,
    lane,
    anomaly: ANOMALY_OUTCOMES.find((anomaly) => anomaly === judged) ?? null,
    ...(judged === 'lostWrite' && judge.describe(record).isAtRisk && { isAtRisk: true }),
    isAgreed: judged === 'agreed',
    shouldBe: judged === 'lostWrite' ? null : (judge.shouldBe(record) ?? null),
    isExplained:
      !missed ||
      (requests.some((request) => request.id === missed.id) && !judge.losses.has(missed.id)),
    seen: seen ? toShownValue(simulation, service, op.key, seen) : null,
    write: writeOf(op.f === 'read' ? (seen?.id ?? 0) : id) ?? 0,
    stamp: shows.has('stamps') ? stampOf(trace, record) : null,
    after: after?.id ?? null,
  };
}
