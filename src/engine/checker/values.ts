/**
 * Checks amounts and declines against the data type. The linearizability checker compares only version ids, so by
 * itself it would accept a payment that adds, or a service that declines everything.
 */
import type { ByKey } from '../history/by-key.ts';
import { ByOperation } from '../history/by-operation.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import type { History } from '../history/recorder.ts';
import { INITIAL } from '../model.ts';
import type { Change, Content, Value } from '../model.ts';
import { thinAir } from './evidence.ts';
import type { Violation, WrongValue } from './verdict.ts';

/** The sequential specification of one key. */
export interface ValueRules {
  readonly initial: number;
  /** Null if the change must be declined. */
  readonly change: (seen: Content, change: Change) => Content | null;
  /**
   * Whether all who see an update's version must see one amount. Not so under the built-in protocols, where a retry at
   * another coordinator keeps its id and may start from another balance.
   */
  readonly hasOneValuePerUpdate: boolean;
}

const compare = (
  kind: WrongValue['kind'],
  expected: number | null,
  actual: number | null,
): WrongValue | null => (expected === actual ? null : { kind, expected, actual });

export class ValueChecker {
  /** The amount first shown for each update's version, by its acknowledgement or by a read. */
  private shown = new ByOperation<Content>();

  /** Processes the next event. Keys without rules are not checked. */
  push(
    event: HistoryEvent,
    rulesByKey: ByKey<ValueRules> | undefined,
    history: Pick<History, 'operation'>,
  ): Violation | null {
    const rules = event.type === 'ok' && rulesByKey?.get(event.service, event.key);
    if (!rules) return null;
    const record = history.operation(event.operation)!;
    const { seen, id } = record;
    const wrongValue =
      (seen && this.checkSeen(seen, rules, history)) ?? this.checkResult(record, rules);
    return wrongValue && { ...thinAir(event, seen?.id ?? id), wrongValue };
  }

  clone(): ValueChecker {
    const copy = new ValueChecker();
    copy.shown = this.shown.clone();
    return copy;
  }

  private checkSeen(
    seen: Value,
    rules: ValueRules,
    history: Pick<History, 'operation'>,
  ): WrongValue | null {
    if (seen.id === INITIAL) return compare('invented', rules.initial, seen.data);
    const op = history.operation(seen.id)?.op;
    // A version that nobody wrote is left to the linearizability checker.
    if (!op || op.f === 'read') return null;
    if (op.f !== 'update') return compare('invented', op.data, seen.data);
    return rules.hasOneValuePerUpdate ? this.checkSameAsShown(seen) : null;
  }

  private checkResult(
    { id, op, outcome, seen, data }: OperationRecord,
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
    const differs = rules.hasOneValuePerUpdate ? this.checkSameAsShown({ id, data: actual }) : null;
    return compare('result', expected.data, actual) ?? differs;
  }

  private checkSameAsShown(version: Value): WrongValue | null {
    const first = this.shown.get(version.id);
    if (first) return compare('invented', first.data, version.data);
    this.shown.set(version.id, version);
    return null;
  }
}
