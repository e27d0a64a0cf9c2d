/** Candidate labels for an operation's bar, longest first. The diagram uses the first that fits. */
import type { OperationRecord } from '../../../../engine/internal.ts';
import { amountAsked, ticketText, wordsOf } from '../../../../wording/phone-text.ts';
import type { DiagramTextContext } from './text-context.ts';

export function operationForms(
  context: DiagramTextContext,
  record: OperationRecord,
): readonly string[] {
  const host = context.scenario.clients[record.client]?.host ?? '';
  const { headline } = ticketText(context.words, record, host);
  const { outcome, flowReply } = wordsOf(context.words, record);
  // A flow's amount is money, and would be taken for a number of the things that it buys.
  const value = record.op.f === 'read' ? (record.seen?.data ?? null) : amountAsked(record);
  const amount = flowReply || value === null ? '' : outcome.sees({ valueSeen: value });
  // Append the amount to the status text (`headline`). A pending operation's status already includes the amount.
  const long = record.outcome === null || amount === '' ? headline : `${headline} ${amount}`;
  return [long, amount, headline].filter((form) => form !== '');
}
