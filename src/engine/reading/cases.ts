/**
 * Breaks a reading (a named number measured from a run) down into "cases". A case is an operation
 * or account that contributes to the reading's value, together with its amount.
 */
import { sum } from 'd3-array';
import { actionFieldsOf } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import { isAnswered } from '../history/history.ts';
import type { Key, Micros, Outcome } from '../model.ts';
import { paymentAmountOf } from '../money/reconciliation.ts';
import { moneyTotalsOf, openPaymentsIn } from '../money/money.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { evaluateReading } from './evaluate.ts';
import { needsRerun, measurementsIn } from './definitions.ts';
import { CONFLICT_KIND_BY_DISCREPANCY, findDiscrepancies, convergedValuesOf } from './measures.ts';
import { selectOperations } from './select.ts';
import type { DiscrepancyFilter, Reading } from './types.ts';

/**
 * The maximum number of cases to list for each kind of case, such as overdrafts. It is also the
 * maximum number of operations to list for one case.
 */
export const MAX_LISTED_CASES = 50;

interface CaseOperation {
  readonly operationId: number;
  readonly client: string;
  readonly site: string;
  readonly at: Micros;
  readonly isRead: boolean;
  readonly outcome: Outcome | null;
  readonly why: OperationRecord['why'];
  /** The requested payment amount, or 0 if the operation is not a payment. */
  readonly amount: number;
}

/** One item behind a reading's value, such as a single overdraft. */
export interface ReadingCase {
  readonly service: string;
  readonly key: Key;
  /**
   * The operations that make up this case. The list is empty if the case is just an account's
   * balance.
   */
  readonly operations: readonly CaseOperation[];
  readonly amount: number;
  /** For an overdraft, the account's balance before the payments that overdrew it. */
  readonly balanceBefore?: number | undefined;
  /**
   * When the payment was applied to the account. It is set only for a payment that was applied
   * late.
   */
  readonly postedAt?: Micros | undefined;
}

export interface ReadingCaseGroup {
  readonly kind: NonNullable<DiscrepancyFilter['kind']> | 'unanswered' | null;
  /** The number of cases in the group, including those that are left out of `listedCases`. */
  readonly count: number;
  /** The total amount of all the cases in the group, including those that are not listed. */
  readonly amount: number;
  /**
   * The cases to display. Cases with a manual or scripted request come first. Apart from that, the
   * list is in time order.
   */
  readonly listedCases: readonly ReadingCase[];
}

interface Found extends Omit<ReadingCase, 'operations'> {
  readonly kind: ReadingCaseGroup['kind'];
  readonly operations: readonly OperationRecord[];
}

function paidBy(record: OperationRecord): number {
  const payment = record.op.f === 'update' ? actionFieldsOf(record.op.change, 'pay-to') : null;
  return payment ? Number(payment['amount']) : paymentAmountOf(record);
}

const ofOperation = (record: OperationRecord, kind: Found['kind'] = null): Found => ({
  kind,
  service: record.service,
  key: record.op.key,
  operations: [record],
  amount: paidBy(record),
});

const ofAccount = (service: string, key: Key, amount: number): Found => ({
  kind: null,
  service,
  key,
  operations: [],
  amount,
});

/**
 * Returns the payments that were credited without a debit, or that ended with a debit and no
 * credit.
 */
export function unbalancedPayments(run: Simulation): Found[] {
  const money = moneyTotalsOf(run);
  const open = new Set(openPaymentsIn(run).map(({ id }) => id));
  return run.history.flatMap((record) => {
    const { taken = false, given = false } = money?.posted(record.id) ?? {};
    if (taken === given || (taken && open.has(record.id))) return [];
    return [{ ...ofOperation(record), amount: given ? paidBy(record) : -paidBy(record) }];
  });
}

const DISCREPANCIES = Object.keys(
  CONFLICT_KIND_BY_DISCREPANCY,
) as (keyof typeof CONFLICT_KIND_BY_DISCREPANCY)[];

function find(reading: Reading, run: Simulation): Found[] {
  const record = (id: number): OperationRecord => run.operation(id)!;
  // If the reading is measured on a rerun with other settings, there are no operations to list from
  // this run.
  if (measurementsIn(reading).some(needsRerun)) return [];
  const measured = 'op' in reading ? undefined : reading;
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- any other measure's cases are its operations
  switch (measured?.measure) {
    case 'discrepancies':
    case 'discrepancyAmount':
      return findDiscrepancies(run, measured).found.map((conflict) => ({
        kind: DISCREPANCIES.find((kind) => CONFLICT_KIND_BY_DISCREPANCY[kind] === conflict.kind)!,
        service: record(conflict.payments[0]?.id ?? -1)?.service ?? '',
        key: conflict.key,
        operations: conflict.payments.map(({ id }) => record(id)),
        amount: conflict.rupees,
        balanceBefore: conflict.from,
        postedAt: conflict.paidAt,
      }));
    case 'availability':
      return selectOperations(run, measured)
        .filter((request) => request.outcome !== null && !isAnswered(request))
        .map((request) => ofOperation(request, 'unanswered'));
    case 'stored':
      return (
        convergedValuesOf(run, measured)?.map((stored) =>
          ofAccount(stored.service, stored.key, stored.value),
        ) ?? []
      );
    case 'moneyCreated':
      return unbalancedPayments(run);
    case 'moneyInTransit': {
      const money = moneyTotalsOf(run);
      return openPaymentsIn(run)
        .filter(({ id }) => money?.posted(id).taken === true && !money.posted(id).given)
        .map(({ id }) => ofOperation(record(id)));
    }
    case 'cancelledCreditSpent':
      return (moneyTotalsOf(run)?.spentCredits ?? []).map(({ account, rupees }) =>
        ofAccount(account.split(':')[0]!, account, rupees),
      );
    default:
      // The `stored` measure reads replica state, so its value cannot be traced to individual operations.
      if (measurementsIn(reading).some(({ measure }) => measure === 'stored')) return [];
      return evaluateReading(reading, run).operations.map((id) => ofOperation(record(id)));
  }
}

/**
 * Lists, in groups, the operations or accounts that make up a reading. Does not modify the
 * simulation.
 */
export function readingCasesOf(reading: Reading, run: Simulation): ReadingCaseGroup[] {
  const { clients, sites } = run.scenario;
  const described = (record: OperationRecord): CaseOperation => ({
    operationId: record.id,
    client: clients[record.client]!.id,
    site: sites[record.place]!.id,
    at: record.invokedAt,
    isRead: record.op.f === 'read',
    outcome: record.outcome,
    why: record.why,
    amount: paidBy(record),
  });
  const isOwn = ({ operations }: Found): boolean => operations.some(({ byHand }) => byHand);
  const found = find(reading, run);
  return [...new Set(found.map(({ kind }) => kind))].map((kind) => {
    const all = found.filter((item) => item.kind === kind);
    const listedCases = [...all.filter(isOwn), ...all.filter((item) => !isOwn(item))]
      .slice(0, MAX_LISTED_CASES)
      .map(({ service, key, amount, balanceBefore, postedAt, operations }) => ({
        service,
        key,
        amount,
        balanceBefore,
        postedAt,
        operations: operations.slice(0, MAX_LISTED_CASES).map(described),
      }));
    return { kind, count: all.length, amount: sum(all.map(({ amount }) => amount)), listedCases };
  });
}
