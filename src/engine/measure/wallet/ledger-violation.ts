/**
 * Turns a wrong answer about a merging wallet into a violation of linearizability, with its proof.
 * The linearizability checker cannot do this, because it assumes that each value has one writer.
 */
import { binarySearchFirst } from '../../bisect.ts';
import { mergedValueViolation, thinAirViolation } from '../../checker/evidence.ts';
import type { Violation } from '../../checker/verdict.ts';
import { balanceInReply } from '../../history/history.ts';
import type { HistoryEvent, OperationRecord } from '../../history/history.ts';
import type { History } from '../../history/recorder.ts';
import type { WalletAccount } from './account.ts';
import type { WalletAudit, WrongBalance } from './audit.ts';

/** Returns the violation in an answer, with the payment that it got wrong, or null if it is right. */
export function ledgerViolationOf(
  event: HistoryEvent,
  audit: WalletAudit,
  history: History,
): { violation: Violation; payment: OperationRecord } | null {
  const finding = audit.findingOf(event.operation);
  if (!finding) return null;
  const account = audit.accountOf(event.service, event.key)!;
  const payment = history.operation(finding.payment!)!;
  return { violation: violationOf(event, finding, account, history), payment };
}

function violationOf(
  event: HistoryEvent,
  { kind, payment, correction }: WrongBalance,
  account: WalletAccount,
  history: History,
): Violation {
  const answer = history.operation(event.operation)!;
  const { seen, invokedIndex } = answer;
  const other = history.operation(payment!)!;
  if (kind === 'refused') return thinAirViolation(event, other.id);
  const wasConfirmed = other.outcome === 'ok' && other.finishedIndex < invokedIndex;
  const witnessOf = (): OperationRecord =>
    wasConfirmed ? other : operationEndedAt(history, account.knownAt(other.id));
  const merged = {
    missed: other.id,
    witness: kind === 'same-balance' ? null : witnessOf().id,
    rightBalance: balanceInReply(answer)! + correction,
  };
  return mergedValueViolation(event, seen!.id, merged, other.seen?.data === seen!.data);
}

/** Returns the operation whose completion is the event with the given index. */
function operationEndedAt(history: History, eventIndex: number): OperationRecord {
  let at = binarySearchFirst(0, history.length, (i) => history.at(i)!.invokedIndex > eventIndex);
  while (history.at(--at)!.finishedIndex !== eventIndex);
  return history.at(at)!;
}
