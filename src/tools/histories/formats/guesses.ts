/**
 * Detects when a verdict would depend on a doubtful guess about the file: its initial state, or the
 * meaning of its operations.
 */
import type { RecordedEvent } from '../../../engine/internal.ts';
import type { BuiltHistory } from './built-history.ts';
import { isMap } from './models.ts';

/** The values, as JSON, with which tests commonly initialise every key. */
const USUAL_STARTS: ReadonlySet<string> = new Set(['null', '0', '""', '[]', '{}']);

/**
 * Returns true if a bank's first successful read ends before any transfer begins, and so shows the
 * initial balances.
 */
function readsBeforeTransfers(events: readonly RecordedEvent[]): boolean {
  const first = events.find(({ type, f }) => f === 'transfer' || type === 'ok');
  return first?.f !== 'transfer';
}

/**
 * Returns true if the history passes only because its initial state `init` was guessed.
 *
 * The guess is chosen to fit the reads, so it explains any first read, even a corrupt one. A pass
 * therefore counts only if the history also passes from a usual initial state. In a usual state,
 * all keys are nil, all are 0, or all have the same empty value.
 *
 * `holdsFrom` checks the history from a given initial state.
 */
export function dependsOnGuessedInitialState(
  { history: { model, events }, initialCandidates }: BuiltHistory,
  init: unknown,
  holdsFrom: (start: unknown) => boolean,
): boolean {
  if (initialCandidates.length === 0) return false;
  // A bank's initial balances are a guess unless they are read before the transfers. If they could
  // not be inferred at all (`init` is null), return false, because a separate warning already
  // reports that.
  if (model === 'bank') return init !== null && !readsBeforeTransfers(events);
  const isKeyed = initialCandidates.some(({ key }) => key !== null);
  const isTable = isKeyed || model === 'multi-register';
  const values = isTable && isMap(init) ? Object.values(init) : [init];
  const guessed = new Set(values.map((value) => JSON.stringify(value)));
  const usual = [...guessed].filter((value) => USUAL_STARTS.has(value));
  // If all keys start with the same usual value (`isShared`), the guess can be trusted. A
  // `multi-register` is excluded because its `init` omits the keys that start as nil, so a single
  // value in `init` does not mean that all keys have it.
  const isShared = guessed.size === 1 && usual.length === 1 && model !== 'multi-register';
  if (guessed.size === 0 || isShared) return false;
  const startWith = (value: unknown): unknown =>
    isKeyed ? Object.fromEntries(initialCandidates.map(({ key }) => [String(key), value])) : value;
  return ![...new Set([...usual, 'null', '0'])].some((value) =>
    holdsFrom(startWith(JSON.parse(value))),
  );
}

/**
 * Returns true if the parser has probably guessed the operations wrongly. Some files identify
 * operations by number, and the parser assumes a meaning for each number. That assumption is
 * doubtful if an operation has fields that do not fit its assumed meaning.
 */
export const hasGuessedOperations = ({ compatibleModels, warnings }: BuiltHistory): boolean =>
  // `compatibleModels` is empty if the user named the data model. That confirms what the numbers
  // mean, so the operations are not doubted.
  compatibleModels.length > 0 &&
  warnings.some(({ kind }) => kind === 'numbered-operations') &&
  warnings.some(
    ({ kind, parameters }) =>
      kind === 'unread-field' && /^(?:In|Out)put\./.test(String(parameters['field'])),
  );
