/** Payments that no copy shows now, and that a disk may bring back. */
import { ledgerOf } from '../data/ledger/record.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import type { Key, OperationId } from '../model.ts';
import type { DynamoRecord } from '../protocol/dynamo/types.ts';
import type { RaftRecord } from '../protocol/raft/messages.ts';

/** In a log, even if nobody has applied it since a restart; or in the wallet that a crashed copy will wake with. */
export function isOnDisk(replica: ReplicaView, key: Key, id: OperationId): boolean {
  const { protocol, state, journal } = replica;
  if (protocol.agreesBy === 'log') {
    return (
      // What its snapshot holds cannot be read while it is down.
      !state ||
      (journal as readonly RaftRecord[]).some(
        (record) =>
          'entries' in record &&
          record.entries.some((entry) => 'request' in entry && entry.request.id === id),
      )
    );
  }
  if (state) return false;
  const held = (journal as readonly DynamoRecord[])
    .flatMap((record) => (record.kind === 'applied' ? record.version : []))
    .findLast((version) => version.key === key);
  return held !== undefined && ledgerOf(held.value).entries.some((entry) => entry.id === id);
}
