import type { OperationRecord, Scenario } from '../../engine/index.ts';
import { focusOf } from './focus.ts';

export interface StockSales {
  /** `paid` is the amount acknowledged as sold; `had` is the amount that was available. */
  readonly paid: number;
  readonly had: number;
}

/** Totals the sales of the key being viewed, or returns null if it is not a CRDT that counts a limited stock. */
export function soldOf(
  scenario: Scenario,
  history: () => readonly OperationRecord[],
): StockSales | null {
  const { kept: valueKind, merges, service, key, settings } = focusOf(scenario);
  if ((valueKind !== 'seats' && valueKind !== 'pieces') || !merges) return null;
  const moved = { pay: 0, add: 0 };
  for (const { op, outcome, service: asked } of history()) {
    if (outcome !== 'ok' || asked !== service || op.key !== key) continue;
    if (op.f === 'update' && op.change.kind !== 'act') moved[op.change.kind] += op.change.amount;
  }
  return { paid: moved.pay, had: settings.initial[key]! + moved.add };
}
