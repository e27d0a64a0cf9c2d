/** Which invariants a history can be held against, and what each says. */
import type { OperationRecord } from '../../history/history.ts';
import { byKey, operationsOf } from '../../history/recorded.ts';
import type { RecordedHistory, RecordedOperation } from '../../history/recorded.ts';
import type { Key } from '../../model.ts';
import { imported, isOfRegisters } from '../imported.ts';
import { judgeBank } from './bank.ts';
import type { Accounts, BankBreach, BankOptions } from './bank.ts';
import { judgeSet, judgeUniqueIds } from './collections.ts';
import type { SetJudged } from './collections.ts';
import { judgeCounter } from './counter.ts';
import { answersOf, invariant } from './invariant.ts';
import type { Breach, Invariant } from './invariant.ts';
import { judgeQueue } from './queue.ts';
import type { QueueBreach } from './queue.ts';
import { judgeBalances, judgeBookings, judgeSales } from './wallets.ts';

/** Absent: the history is of something else. */
export interface DomainJudged {
  readonly bank?: Invariant<BankBreach>;
  readonly set?: SetJudged;
  readonly queue?: Invariant<QueueBreach>;
  readonly counter?: Invariant<'counter'>;
  readonly uniqueIds?: Invariant<'twice'>;
  readonly doubleBooking?: Invariant<'double-booking'>;
  readonly overselling?: Invariant<'overselling'>;
  readonly negative?: Invariant<'negative'>;
}

/** Of which operations an invariant says anything. */
export type Scope = (record: OperationRecord) => boolean;

/** Of a run. `initial`: what each key of a service held at first. */
export function judgeDomain(
  records: readonly OperationRecord[],
  initial: (service: string, key: Key) => number,
  scopes: Partial<Record<'doubleBooking' | 'overselling', Scope>> = {},
): DomainJudged {
  // A breach names operations by position, so the others keep theirs, as operations without effect.
  const within = (scope: Scope = () => true): readonly OperationRecord[] =>
    records.map((record) => (scope(record) ? record : { ...record, outcome: 'failed' }));
  return {
    doubleBooking: judgeBookings(within(scopes.doubleBooking)),
    overselling: judgeSales(within(scopes.overselling), initial),
    negative: judgeBalances(records),
  };
}

/** Of an imported history. */
export function judgeRecordedDomain(
  history: RecordedHistory,
  options: BankOptions = {},
): DomainJudged {
  const { model, init, events } = history;
  const operations = operationsOf(events);
  const ids = judgeUniqueIds(operations);
  const handedOut = ids.checked > 0 ? { uniqueIds: ids } : {};
  if (model === 'bank') {
    // Where the first balances are not known, the first read says what the total is.
    const first = init ?? answersOf(operations).find(({ f }) => f === 'read')?.answered ?? {};
    return { bank: judgeBank(first as Accounts, operations, options) };
  }
  if (model === 'set') return { ...handedOut, set: judgeSet(operations) };
  if (model === 'queue' || model === 'unordered-queue') {
    return { queue: judgeQueue(init as readonly unknown[], operations) };
  }
  if (model === 'counter') return { ...handedOut, counter: judgeCounter(Number(init), operations) };
  if (!isOfRegisters(model)) return handedOut;
  return { ...handedOut, doubleBooking: judgeRecordedBookings(history, operations) };
}

/** Key by key: the records of a whole long history would outlive many garbage collections. */
function judgeRecordedBookings(
  history: RecordedHistory,
  operations: readonly RecordedOperation[],
): Invariant<'double-booking'> {
  const events = byKey(history.events);
  const firsts: Breach<'double-booking'>[] = [];
  let [checked, breaches] = [0, 0];
  for (const [key, own] of byKey(operations)) {
    if (own.every(({ f }) => f === 'read' || f === 'write')) continue;
    const found = judgeBookings(imported({ ...history, events: events.get(key)! })!.records);
    checked += found.checked;
    breaches += found.breaches;
    if (!found.first) continue;
    const { at, blame } = found.first;
    firsts.push({ ...found.first, at: own[at]!.index, blame: blame.map((one) => own[one]!.index) });
  }
  firsts.sort((a, b) => operations[a.at]!.end - operations[b.at]!.end);
  return { ...invariant(checked, firsts), breaches };
}
