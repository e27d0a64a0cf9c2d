import { ledgerOf } from '../datatypes/ledger/record.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { Key, OperationId } from '../model.ts';
import type { DynamoJournalRecord } from '../protocol/dynamo/types.ts';
import type { RaftJournalRecord } from '../protocol/raft/messages.ts';

/**
 * Returns true if the replica's disk may hold the payment, whether or not the payment has been
 * applied.
 */
export function mayHavePaymentOnDisk(replica: ReplicaView, key: Key, id: OperationId): boolean {
  const { protocol, state, journal } = replica;
  if (protocol.agreesBy === 'log') {
    return (
      // A crashed replica's state cannot be inspected, so assume that it has the payment.
      !state ||
      (journal as readonly RaftJournalRecord[]).some(
        (record) =>
          'entries' in record &&
          record.entries.some((entry) => 'request' in entry && entry.request.id === id),
      )
    );
  }
  if (state) return false;
  const held = (journal as readonly DynamoJournalRecord[])
    .flatMap((record) => (record.kind === 'applied' ? record.version : []))
    .findLast((version) => version.key === key);
  return held !== undefined && ledgerOf(held.value).entries.some((entry) => entry.id === id);
}
