/**
 * Checks the wallets, stocks and seats of a run for three kinds of violation:
 * - double booking: two acknowledged updates replaced the same version
 * - overselling: more was paid out than was ever available
 * - negative: a client saw a balance below zero
 */
import type { OperationRecord } from '../../history/history.ts';
import type { Key } from '../../model.ts';
import { summariseBreaches } from './invariant.ts';
import type { InvariantBreach, InvariantJudgement } from './invariant.ts';

type IndexedRecord = OperationRecord & { readonly at: number };

function answeredOf(records: readonly OperationRecord[]): readonly IndexedRecord[] {
  return records
    .map((record, at): IndexedRecord => ({ ...record, at }))
    .filter(({ outcome }) => outcome === 'ok' || outcome === 'declined')
    .toSorted((a, b) => a.finishedIndex - b.finishedIndex);
}

export function judgeDoubleBookings(
  records: readonly OperationRecord[],
): InvariantJudgement<'double-booking'> {
  const taken = new Map<string, number>();
  const breaches: InvariantBreach<'double-booking'>[] = [];
  let checked = 0;
  for (const { at, op, service, outcome, seen } of answeredOf(records)) {
    const from = op.f === 'cas' ? op.expected : seen?.id;
    if (outcome !== 'ok' || (op.f !== 'update' && op.f !== 'cas') || from === undefined) continue;
    checked++;
    // Qualify the version id with the service and key, because all initial versions share one id.
    const version = `${service}/${op.key} ${from}`;
    const other = taken.get(version);
    if (other === undefined) taken.set(version, at);
    else {
      const rest = { of: op.key, found: 2, expected: 1 };
      breaches.push({ kind: 'double-booking', at, blame: [other], ...rest });
    }
  }
  return summariseBreaches(checked, breaches);
}

interface Stock {
  /** Upper bound on the money or stock that was ever available under this key. */
  maxAvailable: number;
  sold: number;
  readonly sales: { readonly at: number; readonly amount: number }[];
}

/**
 * Checks that the acknowledged payments from each key never exceed its initial amount plus
 * everything added to it.
 */
export function judgeOverselling(
  records: readonly OperationRecord[],
  initial: (service: string, key: Key) => number,
): InvariantJudgement<'overselling'> {
  const stocks = new Map<string, Stock>();
  // Collect the keys that a write or a compare-and-set overwrites, so that the check can skip them.
  // After an overwrite, the amount available can no longer be computed from the adds and payments.
  const written = new Set(
    records
      .filter(({ op }) => op.f === 'write' || op.f === 'cas')
      .map(({ service, op }) => `${service}/${op.key}`),
  );
  const breaches: InvariantBreach<'overselling'>[] = [];
  let checked = 0;
  for (const { record, at, isCompletion } of eventsInOrder(records)) {
    const { op, service, outcome } = record;
    const name = `${service}/${op.key}`;
    if (op.f !== 'update' || op.change.kind === 'act') continue;
    if (outcome === 'failed' || written.has(name)) continue;
    let stock = stocks.get(name);
    if (!stock)
      stocks.set(name, (stock = { maxAvailable: initial(service, op.key), sold: 0, sales: [] }));
    const { kind, amount } = op.change;
    // Count an add when it is invoked, because it may take effect at once. Count a payment only
    // when it is acknowledged, because only then is it certain. A reported oversell is therefore
    // always real.
    if (kind === 'add' && !isCompletion) stock.maxAvailable += Math.max(amount, 0);
    if (kind !== 'pay' || !isCompletion || outcome !== 'ok') continue;
    checked++;
    stock.sold += amount;
    const { maxAvailable: expected, sold: found, sales } = stock;
    if (found > expected) {
      const blame = fewestSalesExceeding(sales, expected - amount);
      breaches.push({ kind: 'overselling', at, blame, of: op.key, found, expected });
    }
    sales.push({ at, amount });
  }
  return summariseBreaches(checked, breaches);
}

function fewestSalesExceeding(sales: Stock['sales'], left: number): readonly number[] {
  const found: number[] = [];
  let sum = 0;
  for (const { at, amount } of sales.toSorted((a, b) => b.amount - a.amount)) {
    if (sum > left) break;
    sum += amount;
    found.push(at);
  }
  return found.toSorted((a, b) => a - b);
}

interface InvocationOrCompletion {
  readonly record: OperationRecord;
  readonly at: number;
  readonly isCompletion: boolean;
}

function eventsInOrder(records: readonly OperationRecord[]): readonly InvocationOrCompletion[] {
  const moments: InvocationOrCompletion[] = [];
  records.forEach((record, at) => {
    moments[record.invokedIndex] = { record, at, isCompletion: false };
    if (record.outcome !== null) moments[record.finishedIndex] = { record, at, isCompletion: true };
  });
  return moments.filter(() => true);
}

export function judgeNegativeBalances(
  records: readonly OperationRecord[],
): InvariantJudgement<'negative'> {
  const answered = answeredOf(records);
  const breaches: InvariantBreach<'negative'>[] = [];
  for (const { at, op, seen, data } of answered) {
    const found = Math.min(seen?.data ?? 0, data ?? 0);
    if (found >= 0) continue;
    breaches.push({ kind: 'negative', at, blame: [], of: op.key, found, expected: 0 });
  }
  return summariseBreaches(answered.length, breaches);
}
