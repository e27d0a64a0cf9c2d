/** Finds the diagram's conflicting operations, and the undelivered message that caused each conflict. */
import type { FoundViolation, Micros, OperationRecord } from '../../../../engine/internal.ts';
import type { Diagram } from './diagram-store.ts';
import { BEFORE_LINE } from '../../../../map/render/space-time.ts';
import type { MessageArrow } from '../../../../map/render/space-time.ts';
import { cutBetween } from './marks.ts';
import type { DiagramLayout } from './marks.ts';

export interface DiagramConflict {
  /** Two conflicting operations. The second returned a result that ignores the first. */
  readonly operations: readonly [OperationRecord, OperationRecord];
  readonly undelivered: UndeliveredWrite | null;
}

/** A write that one replica never received from another. */
interface UndeliveredWrite {
  /** Id of the message that did not arrive. Null if the sender knew of the partition and sent none. */
  readonly messageId: number | null;
  readonly fromSlot: number;
  readonly toSlot: number;
  /** The time at which to draw the message: the recorded time of the violation's cause, or the write's end if earlier. */
  readonly at: Micros;
}

/**
 * Only this many of the latest conflicts are drawn. Each needs its own connector line, and background traffic can cause
 * hundreds.
 */
const MAX_CONFLICTS = 3;

export function diagramConflicts(
  violations: readonly FoundViolation[],
  { filter, stretches, operations }: Diagram,
): readonly DiagramConflict[] {
  const from = stretches[0]?.from ?? 0;
  const visibleOperation = (id: number | undefined): OperationRecord | undefined =>
    operations.find((record) => record.id === id && record.finishedAt >= from);
  const found = new Map<string, DiagramConflict>();
  for (const violation of violations) {
    const { missed, reader } = violation.cause;
    const [first, second] = (missed && reader ? [missed, reader] : violation.operations).map(
      visibleOperation,
    );
    if (violation.time > filter.until || !first || !second) continue;
    const key = [first.id, second.id].toSorted((a, b) => a - b).join();
    found.set(key, {
      operations: [first, second],
      undelivered: undeliveredOf(violation, operations),
    });
  }
  return [...found.values()].slice(-MAX_CONFLICTS);
}

function undeliveredOf(
  { cause, time }: FoundViolation,
  operations: readonly OperationRecord[],
): UndeliveredWrite | null {
  const { kind, flight: messageId = null, replica: toSlot, at = time } = cause;
  const fromSlot = cause.holder ?? cause.sender;
  const write = operations.find(({ id }) => id === cause.missed);
  // Draw an undelivered message only if it was sent and lost, or if a partition prevented it from being sent.
  if (kind === 'lag' || (messageId === null && kind !== 'cut')) return null;
  if (fromSlot === undefined || toSlot === undefined || !write) return null;
  return { messageId, fromSlot, toSlot, at: Math.min(write.finishedAt, at) };
}

export interface UndeliveredPath {
  readonly arrow: MessageArrow;
  readonly wasSent: boolean;
}

export function undeliveredPaths(
  picture: DiagramLayout,
  conflicts: readonly DiagramConflict[],
): readonly UndeliveredPath[] {
  const found = new Map<string, UndeliveredPath>();
  for (const { undelivered } of conflicts) {
    const ended = undelivered && endOf(picture, undelivered);
    if (ended) found.set(Object.values(ended.arrow).join(), ended);
  }
  return [...found.values()];
}

function endOf(
  { messages, scale, lifelineLayout, rows, yOf }: DiagramLayout,
  { messageId, fromSlot, toSlot, at }: UndeliveredWrite,
): UndeliveredPath | null {
  if (messageId !== null) {
    const placed = messages.find(({ message }) => message.id === messageId);
    return placed?.arrow.end === 'dies' ? { arrow: placed.arrow, wasSent: true } : null;
  }
  const [x, y1, y2] = [scale.x(at), yOf(fromSlot), yOf(toSlot)];
  if (y1 === null || y2 === null || y1 === y2 || x < scale.left) return null;
  const end =
    cutBetween(lifelineLayout, rows, { from: fromSlot, to: toSlot }, at) ??
    y2 - Math.sign(y2 - y1) * BEFORE_LINE;
  return { arrow: { x1: x, y1, x2: x, y2: end, end: 'dies' }, wasSent: false };
}
