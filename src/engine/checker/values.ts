/**
 * Checks that replies obey the rules of the data type: each amount must be right, and so must each
 * decision to decline a payment. The linearizability checker compares only version ids. On its own,
 * it would accept a payment that increases the balance, or a service that declines everything.
 */
import type { ServiceKeyMap } from '../history/by-key.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import { INITIAL_VERSION_ID } from '../model.ts';
import type { Change, Content, Value } from '../model.ts';
import { thinAirViolation } from './evidence.ts';
import type { Violation, WrongValue } from './verdict.ts';

/** The sequential specification of one key. */
export interface ValueRules {
  readonly initial: number;
  /**
   * Returns the content after applying `change` to `seen`, or null if the change must be declined.
   */
  readonly change: (seen: Content, change: Change) => Content | null;
}

const compare = (
  kind: WrongValue['kind'],
  expected: number | null,
  actual: number | null,
): WrongValue | null => (expected === actual ? null : { kind, expected, actual });

/**
 * Returns a violation if a successful operation shows an impossible amount, or was wrongly accepted
 * or declined. Keys that have no entry in `rulesByKey` are not checked.
 */
export function findValueViolation(
  event: HistoryEvent,
  rulesByKey: ServiceKeyMap<ValueRules> | undefined,
  history: Pick<History, 'operation'>,
): Violation | null {
  const rules = event.type === 'ok' && rulesByKey?.get(event.service, event.key);
  if (!rules) return null;
  const record = history.operation(event.operation)!;
  const { seen, id } = record;
  const wrongValue = (seen && checkSeen(seen, rules, history)) ?? checkResult(record, rules);
  return wrongValue && { ...thinAirViolation(event, seen?.id ?? id), wrongValue };
}

function checkSeen(
  seen: Value,
  rules: ValueRules,
  history: Pick<History, 'operation'>,
): WrongValue | null {
  if (seen.id === INITIAL_VERSION_ID) return compare('invented', rules.initial, seen.data);
  const op = history.operation(seen.id)?.op;
  // Skip a version that nobody wrote, because the linearizability checker reports it.
  if (!op || op.f === 'read') return null;
  if (op.f !== 'update') return compare('invented', op.data, seen.data);
  // An update wrote this version, so its amount cannot be predicted here: a retry or a replay keeps
  // the update's id but may start from another balance. However, when a user-written protocol
  // stores a wrong amount, the engine attaches the right one to the value, as `derived` or
  // `appliedOnce`. Check the amount only in that case.
  if (seen.derived !== undefined) return compare('invented', seen.derived, seen.data);
  return seen.appliedOnce === undefined ? null : compare('result', seen.appliedOnce, seen.data);
}

function checkResult(
  { op, outcome, seen, data }: OperationRecord,
  rules: ValueRules,
): WrongValue | null {
  if (op.f === 'read') return null;
  if (op.f !== 'update') return data === undefined ? null : compare('result', op.data, data);
  if (!seen) return null;
  const expected = rules.change(seen, op.change);
  if (outcome === 'declined')
    return expected && { kind: 'decline', expected: expected.data, actual: seen.data };
  const actual = data ?? null;
  if (!expected) return { kind: 'overdraft', expected: seen.data, actual };
  return compare('result', expected.data, actual);
}
