/**
 * Handles reads of nil, which can have two meanings. In the models of the Knossos checker, a read
 * of nil matches any value. But nil can also be an ordinary value. A user who names a Knossos model
 * has chosen the first meaning. If the model was only inferred, the meaning is unknown, so the
 * history must pass under both.
 */
import type { RecordedEvent, RecordedHistory, RecordedModel } from '../../../engine/internal.ts';
import type { BuiltHistory } from './built-history.ts';
import { isTransaction } from '../../../formats/history/transaction-steps.ts';

const LITERAL_MODELS: Partial<Record<RecordedModel, RecordedModel>> = {
  'cas-jepsen': 'cas-register',
  'multi-register': 'rw-register',
};

const readsNil = ({ type, f, value }: RecordedEvent): boolean =>
  type === 'ok' &&
  (f === 'txn' && isTransaction(value)
    ? value.some(([step, , seen]) => String(step).startsWith('r') && seen === null)
    : f === 'read' && value === null);

/**
 * Returns the history with a stricter data model, in which a read of nil matches only nil. Returns
 * null if the history never reads nil, if its model was named explicitly, or if there is no
 * stricter model.
 */
export function withLiteralNil({
  history,
  compatibleModels,
}: BuiltHistory): RecordedHistory | null {
  const model = compatibleModels.length > 0 && LITERAL_MODELS[history.model];
  return model && history.events.some(readsNil) ? { ...history, model } : null;
}
