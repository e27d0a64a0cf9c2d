/**
 * Converts each operation in a run's history to a transaction, with one session per client. A write's value is its
 * operation id. Failed operations and unanswered reads become empty transactions.
 */
import type { OperationRecord } from '../../history/history.ts';
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { VersionId } from '../../model.ts';
import type { TransactionAccess, ValueOfKey, WeakModelTransaction } from './transactions.ts';

export function transactionsOfRecords(records: readonly OperationRecord[]): WeakModelTransaction[] {
  return records.map((record) => {
    const { client: session, outcome, invokedIndex: call, finishedIndex } = record;
    const certain = outcome === 'ok' || outcome === 'declined';
    const end = certain ? finishedIndex : Infinity;
    return { session, certain, accesses: accessesOf(record), call, end };
  });
}

function accessesOf({
  id,
  op,
  service,
  outcome,
  seen,
}: OperationRecord): readonly TransactionAccess[] {
  const key = `${service}/${op.key}`;
  const read = (value: VersionId): TransactionAccess => ({ f: 'read', key, value: held(value) });
  const write: TransactionAccess = { f: 'write', key, value: id };
  switch (outcome) {
    case 'failed':
      return [];
    case 'declined':
      // A declined update has still read a version. A declined compare-and-set shows only that
      // `expected` was not current, so it does not count as a read.
      return seen && op.f !== 'cas' ? [read(seen.id)] : [];
    case 'ok':
      if (op.f === 'cas') return [read(op.expected), write];
      return [...(seen ? [read(seen.id)] : []), ...(op.f === 'read' ? [] : [write])];
    case 'unknown':
    case null:
      if (op.f === 'read') return [];
      // The outcome is unknown, so no reply says what the operation read, and only its write is
      // listed. The exception is a compare-and-set: if it succeeded, it must have read `expected`.
      return op.f === 'cas' ? [read(op.expected), write] : [write];
  }
}

const held = (version: VersionId): ValueOfKey => (version === INITIAL_VERSION_ID ? null : version);
