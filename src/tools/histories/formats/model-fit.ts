/**
 * Checks that a history's events and initial state fit its data model, such as a register or a set.
 */
import type { RecordedEvent, RecordedModel } from '../../../engine/internal.ts';
import { toBalanceMap } from './balances.ts';
import { inferInitialCandidates, likeliestInitialState } from './initial.ts';
import { findModelMismatch, findInitialStateMismatch, OPERATIONS_BY_MODEL } from './models.ts';
import { HistoryFileError, inputExcerpt } from './problem.ts';
import { withSortedKeys } from './raw-event.ts';
import type { HistoryWarningCollector } from './warnings.ts';
import type { HistoryMetadata } from './built-history.ts';

/** Throws if the data model has no such operation, or if the value does not suit the operation. */
export function checkEventFitsModel(
  model: RecordedModel,
  event: RecordedEvent,
  line: number,
): void {
  const found = findModelMismatch(model, event);
  if (found === null) return;
  const { f, value } = event;
  if (found.expected === null) {
    const known = Object.keys(OPERATIONS_BY_MODEL[model]).join(', ');
    throw new HistoryFileError('unknown-operation', line, {
      f: inputExcerpt(f),
      model,
      known,
    });
  }
  const parameters = { f, expected: found.expected, found: inputExcerpt(value) };
  throw new HistoryFileError('unsuited', line, parameters);
}

/**
 * Returns the initial state that the file declares, or else the likeliest of the `candidates` that
 * the events allow. `absent` has the keys that were reported as not found. Throws if no initial
 * state fits the model.
 */
export function resolveInitialState(
  { init, model: named }: HistoryMetadata,
  model: RecordedModel,
  events: readonly RecordedEvent[],
  absent: Parameters<typeof inferInitialCandidates>[2],
  line: number,
  warnings: HistoryWarningCollector,
) {
  // For a register, `init: null` is a real initial value. For other models, it means "no initial value given".
  const hasInit =
    init !== undefined && (init !== null || findInitialStateMismatch(model, null) === null);
  const possible = hasInit
    ? []
    : inferInitialCandidates(model, events, absent, named !== undefined);
  if (possible.some(({ values }) => values.length === 0)) {
    throw new HistoryFileError('no-beginning', line, { model });
  }
  const first = hasInit
    ? withSortedKeys(model === 'bank' ? toBalanceMap(init) : init)
    : likeliestInitialState(possible);
  const expected = findInitialStateMismatch(model, first);
  if (model === 'bank' && first === null) warnings.add('unknown-balances', null);
  else if (expected) {
    throw new HistoryFileError('unsuited', line, {
      f: 'init',
      expected,
      found: inputExcerpt(first),
    });
  }
  return { state: first, candidates: possible };
}
