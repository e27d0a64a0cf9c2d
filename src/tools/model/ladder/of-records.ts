import { INITIAL_WRITER } from '../../../engine/checker/weak/dependencies.ts';
import { transactionsOfRecords } from '../../../engine/checker/weak/of-records.ts';
import type { OperationRecord } from '../../../engine/history/history.ts';
import { checkConsistencyModels } from './ladder.ts';
import type { ConsistencyModelVerdicts, LadderOperation } from './types.ts';

/**
 * Checks a simulated history against every consistency model, with each client as a session.
 *
 * Requests that had no effect, or got no reply, are left out. The indices in the result therefore
 * refer to the returned `records`, and not to `all`.
 *
 * Every simulated reply identifies the version that it read. `hasImpossibleValue` must return true
 * if the reply's value does not match that version. Such a reply violates every model.
 */
export function checkSimulatedHistoryModels(
  all: readonly OperationRecord[],
  hasImpossibleValue: (record: OperationRecord) => boolean,
): { readonly records: readonly OperationRecord[]; readonly ladder: ConsistencyModelVerdicts } {
  const judged = transactionsOfRecords(all)
    .map((transaction, index) => ({ transaction, record: all[index]! }))
    .filter(({ transaction }) => transaction.accesses.length > 0);
  const isWrite = (index: number): boolean =>
    judged[index]!.transaction.accesses.some(({ f }) => f === 'write');
  const sourcesOf = (reader: number): number[] | null => {
    const { transaction, record } = judged[reader]!;
    const read = transaction.accesses.find(({ f }) => f === 'read');
    if (hasImpossibleValue(record)) return [];
    if (!read) return null;
    if (read.value === null) return [INITIAL_WRITER];
    const source = judged.findIndex((other) => other.record.id === read.value);
    return source >= 0 && source !== reader && isWrite(source) ? [source] : [];
  };
  const operations = judged.map(
    ({ transaction: { session, accesses, certain, call, end } }, index): LadderOperation => ({
      session,
      key: accesses[0]!.key,
      isWrite: isWrite(index),
      sources: sourcesOf(index),
      isOpen: !certain,
      call: call!,
      end: end!,
    }),
  );
  return {
    records: judged.map(({ record }) => record),
    ladder: checkConsistencyModels(operations, true),
  };
}
