/** Names what replaced a lost write, and why. */
import type { OperationRecord } from '../../history/history.ts';
import type { Slot } from '../../kernel/ports.ts';
import type { Micros } from '../../model.ts';
import type { ViolationCauseTracker } from '../causes.ts';
import type { LostWrite } from '../measures.ts';
import type { CrashedState } from './crashed-state.ts';
import type { Evidence } from './definition.ts';

interface Circumstances {
  /** The write that replaced the lost one. */
  readonly winner: OperationRecord | undefined;
  /** True if the winner has the later timestamp. */
  readonly byStamp: boolean;
  /** False if the lost write's coordinator never stored it, because it held a newer version. */
  readonly hasStamp: boolean;
  /** When the write's service last switched its mode, or 0. */
  readonly switchedAt: Micros;
  readonly slots: readonly Slot[];
  readonly crashedState: CrashedState;
  readonly causes: ViolationCauseTracker;
}

export function describeLoss(
  write: OperationRecord,
  at: Micros,
  { holdings, stamps, watched }: Evidence,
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
  // Blame a crash if a replica lost this write in a crash and also acknowledged the write that replaced it.
  const answeredBy = winner?.reply?.answeredBy ?? [];
  if (answeredBy.some((replica) => crashedState.hasForgotten(slots[replica]!, write.id)))
    return 'crash';
  // If the winning write finished before the lost one began, only clock skew can have let it win.
  const isOlder = winner?.outcome === 'ok' && winner.finishedIndex < write.invokedIndex;
  return isOlder && (byStamp || !hasStamp) ? 'skew' : 'concurrent-lww';
}
