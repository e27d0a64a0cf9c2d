/** Candidate labels for an operation's bar, longest first. The diagram uses the first that fits. */
import type { OperationRecord } from '../../../../engine/internal.ts';
import { rupees } from '../../../../i18n/format.ts';
import { amountAsked, balanceInReply, ticketText } from '../../../../wording/phone-text.ts';
import type { DiagramTextContext } from './text-context.ts';

export function operationForms(
  context: DiagramTextContext,
  record: OperationRecord,
): readonly string[] {
  const host = context.scenario.clients[record.client]?.host ?? '';
  const { headline } = ticketText(context.words, record, host);
  const balance = balanceInReply(record);
  const amount =
    record.op.f !== 'read' ? rupees(amountAsked(record)) : balance === null ? '' : rupees(balance);
  // Append the amount to the status text (`headline`). A pending operation's status already includes the amount.
  const long = record.outcome === null || amount === '' ? headline : `${headline} ${amount}`;
  return [long, amount, headline].filter((form) => form !== '');
}
