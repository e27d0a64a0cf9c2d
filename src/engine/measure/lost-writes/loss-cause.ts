/**
 * Finds which write replaced a lost write, and the cause of the loss: a mode switch, a crash, clock
 * skew or a concurrent write.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { Slot } from '../../kernel/ports.ts';
import type { Micros } from '../../model.ts';
import type { ViolationCauseTracker } from '../causes.ts';
import type { LostWrite } from '../measures.ts';
import type { CrashedReplicaVersions } from './crashed-state.ts';
import type { LossEvidence } from './definition.ts';

interface Circumstances {
  /** The write that replaced the lost write. */
  readonly winner: OperationRecord | undefined;
  /** True if `winner` has a later timestamp than the lost write. */
  readonly byStamp: boolean;
  /**
   * True if the lost write got a timestamp. It gets none if its coordinator already held a newer
   * version, and so never stored the write.
   */
  readonly hasStamp: boolean;
  /** The time at which the write's service last switched its mode, or 0 if it never has. */
  readonly switchedAt: Micros;
  readonly slots: readonly Slot[];
  readonly crashedState: CrashedReplicaVersions;
  readonly causes: ViolationCauseTracker;
}

export function buildLostWrite(
  write: OperationRecord,
  at: Micros,
  { holdings, stamps, watched }: LossEvidence,
  switchedAt: Micros,
  causes: ViolationCauseTracker,
): LostWrite {
  const { id: version, op, data = null } = write;
  const slots = holdings.slotsOf(write);
  const held = holdings.heldVersions(slots, op.key);
  const later = held.find((other) => stamps.beats(other, version));
  const replacedBy = holdings.attempts.operationOf(later ?? stamps.newestOf(held));
  const cause = causeOfLoss(write, {
    winner: watched.history.operation(replacedBy),
    byStamp: later !== undefined,
    hasStamp: stamps.get(version) !== undefined,
    switchedAt,
    slots,
    crashedState: holdings.crashed,
    causes,
  });
  return { version, key: op.key, data, replacedBy, at, cause };
}

function causeOfLoss(
  write: OperationRecord,
  { winner, byStamp, hasStamp, switchedAt, slots, crashedState, causes }: Circumstances,
): LostWrite['cause'] {
  if (write.invokedAt < switchedAt) return 'mode-switch';
  if (!byStamp && slots.some((slot) => causes.crashedSince(slot, write.invokedAt))) return 'crash';
  // Look at the replicas that acknowledged `winner`, the write that replaced the lost write. If one
  // of them forgot the lost write in a crash, blame that crash.
  const answeredBy = winner?.reply?.answeredBy ?? [];
  if (answeredBy.some((replica) => crashedState.hasForgotten(slots[replica]!, write.id)))
    return 'crash';
  // If the winning write finished before the lost write began, it can only have won because of
  // clock skew.
  const isOlder = winner?.outcome === 'ok' && winner.finishedIndex < write.invokedIndex;
  return isOlder && (byStamp || !hasStamp) ? 'skew' : 'concurrent-lww';
}
