/**
 * Checks application invariants, such as "no double booking" or "no lost queue item", on a
 * simulated run (`judgeDomain`) or on an imported history (`judgeRecordedDomain`).
 */

import type { OperationRecord } from '../../history/history.ts';
import { groupByKey, recordedOperationsOf } from '../../history/recorded.ts';
import type { RecordedHistory, RecordedOperation } from '../../history/recorded.ts';
import type { Key } from '../../model.ts';
import { toOperationRecords, isRegisterModel } from '../imported.ts';
import { judgeBank } from './bank.ts';
import type { AccountBalances, BankBreachKind, BankOptions } from './bank.ts';
import { judgeSet, judgeUniqueIds } from './collections.ts';
import type { SetJudgement } from './collections.ts';
import { judgeCounter } from './counter.ts';
import { successfulOperations, summariseBreaches } from './invariant.ts';
import type { InvariantBreach, InvariantJudgement } from './invariant.ts';
import { judgeQueue } from './queue.ts';
import type { QueueBreachKind } from './queue.ts';
import { judgeNegativeBalances, judgeDoubleBookings, judgeOverselling } from './wallets.ts';

/**
 * The result for each application invariant. An invariant that does not apply to the history is
 * absent.
 */
export interface DomainJudgements {
  readonly bank?: InvariantJudgement<BankBreachKind>;
  readonly set?: SetJudgement;
  readonly queue?: InvariantJudgement<QueueBreachKind>;
  readonly counter?: InvariantJudgement<'counter'>;
  readonly uniqueIds?: InvariantJudgement<'twice'>;
  readonly doubleBooking?: InvariantJudgement<'double-booking'>;
  readonly overselling?: InvariantJudgement<'overselling'>;
  readonly negative?: InvariantJudgement<'negative'>;
}

export type OperationPredicate = (record: OperationRecord) => boolean;

/**
 * Checks the operations of a simulated run for double bookings, overselling and negative balances.
 * `scopes` can limit a check to some of the operations.
 */
export function judgeDomain(
  records: readonly OperationRecord[],
  initial: (service: string, key: Key) => number,
  scopes: Partial<Record<'doubleBooking' | 'overselling', OperationPredicate>> = {},
): DomainJudgements {
  // To exclude an operation from a check, mark it as failed. Removing it would shift the reported indices.
  const within = (scope: OperationPredicate = () => true): readonly OperationRecord[] =>
    records.map((record) => (scope(record) ? record : { ...record, outcome: 'failed' }));
  return {
    doubleBooking: judgeDoubleBookings(within(scopes.doubleBooking)),
    overselling: judgeOverselling(within(scopes.overselling), initial),
    negative: judgeNegativeBalances(records),
  };
}

/**
 * Checks an imported history against the application invariants of its data type, such as a bank, a
 * set or a queue.
 */
export function judgeRecordedDomain(
  history: RecordedHistory,
  options: BankOptions = {},
): DomainJudgements {
  const { model, init, events } = history;
  const operations = recordedOperationsOf(events);
  const ids = judgeUniqueIds(operations);
  const idResults = ids.checked > 0 ? { uniqueIds: ids } : {};
  if (model === 'bank') {
    // If the initial balances are unknown, take the total from the first read.
    const first =
      init ?? successfulOperations(operations).find(({ f }) => f === 'read')?.answered ?? {};
    return { bank: judgeBank(first as AccountBalances, operations, options) };
  }
  if (model === 'set') return { ...idResults, set: judgeSet(operations, init) };
  if (model === 'queue' || model === 'unordered-queue') {
    return { queue: judgeQueue(init as readonly unknown[], operations) };
  }
  if (model === 'counter') return { ...idResults, counter: judgeCounter(Number(init), operations) };
  if (!isRegisterModel(model)) return idResults;
  return { ...idResults, doubleBooking: judgeRecordedBookings(history, operations) };
}

/**
 * Checks a history for double bookings. It handles one key at a time, to reduce the time spent on
 * garbage collection.
 */
function judgeRecordedBookings(
  history: RecordedHistory,
  operations: readonly RecordedOperation[],
): InvariantJudgement<'double-booking'> {
  const events = groupByKey(history.events);
  const firsts: InvariantBreach<'double-booking'>[] = [];
  let checked = 0;
  let breaches = 0;
  for (const [key, own] of groupByKey(operations)) {
    if (own.every(({ f }) => f === 'read' || f === 'write')) continue;
    const found = judgeDoubleBookings(
      toOperationRecords({ ...history, events: events.get(key)! })!.records,
    );
    checked += found.checked;
    breaches += found.breaches;
    if (!found.first) continue;
    const { at, blame } = found.first;
    firsts.push({
      ...found.first,
      at: own[at]!.index,
      blame: blame.map((position) => own[position]!.index),
    });
  }
  firsts.sort((a, b) => operations[a.at]!.end - operations[b.at]!.end);
  return { ...summariseBreaches(checked, firsts), breaches };
}
