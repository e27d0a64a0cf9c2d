/**
 * Turns a wrong answer about a merging wallet into a violation of linearizability, with its proof.
 * The linearizability checker cannot do this, because it assumes that each value has one writer.
 */
import { binarySearchFirst } from '../../bisect.ts';
import { forkViolation, missedPaymentViolation, thinAirViolation } from '../../checker/evidence.ts';
import type { Violation } from '../../checker/verdict.ts';
import type { HistoryEvent, OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import type { WalletAccount } from './account.ts';
import type { WrongBalance } from './audit.ts';

export function ledgerViolationOf(
  event: HistoryEvent,
  { kind, payment }: WrongBalance,
  account: WalletAccount,
  history: History,
): Violation {
  const { seen, invokedIndex } = history.operation(event.operation)!;
  const other = history.operation(payment!)!;
  if (kind === 'refused') return thinAirViolation(event, other.id);
  if (kind === 'same-balance') return forkViolation(event, seen!.id, other.id, event.operation);
  const wasConfirmed = other.outcome === 'ok' && other.finishedIndex < invokedIndex;
  const witness = wasConfirmed ? other : operationEndedAt(history, account.knownAt(other.id));
  return missedPaymentViolation(event, seen!.id, other.id, witness.id);
}

/** Returns the operation whose completion is the event with the given index. */
function operationEndedAt(history: History, eventIndex: number): OperationRecord {
  let at = binarySearchFirst(0, history.length, (i) => history.at(i)!.invokedIndex > eventIndex);
  while (history.at(--at)!.finishedIndex !== eventIndex);
  return history.at(at)!;
}
