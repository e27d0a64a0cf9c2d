/** Finds the guesses about a file that are too doubtful to base a verdict on. */
import { firstUnder } from '../../engine/internal.ts';
import type { BuiltHistory } from './builder.ts';
import type { SuspectInitialValue } from './initial.ts';

/** The inferred initial values that may instead have been read from a later write, or from another key. */
export const doubtfulInitialValues = (
  { initialCandidates }: BuiltHistory,
  init: unknown,
): readonly SuspectInitialValue[] =>
  initialCandidates
    .flatMap(({ suspectValues = [] }) => suspectValues)
    .filter(({ key, value }) => JSON.stringify(firstUnder(init, key)) === JSON.stringify(value));

/** The initial state with nil in place of the `doubts`. */
export const withoutDoubts = (init: unknown, doubts: readonly SuspectInitialValue[]): unknown =>
  doubts.some(({ key }) => key === null)
    ? null
    : { ...(init as object), ...Object.fromEntries(doubts.map(({ key }) => [String(key), null])) };

/** True if operations were identified by number, yet have fields that the assumed operations lack. */
export const hasGuessedOperations = ({ compatibleModels, warnings }: BuiltHistory): boolean =>
  // Naming the model leaves `compatibleModels` empty, and confirms the guess.
  compatibleModels.length > 0 &&
  warnings.some(({ kind }) => kind === 'numbered-operations') &&
  warnings.some(
    ({ kind, parameters }) =>
      kind === 'unread-field' && /^(?:In|Out)put\./.test(String(parameters['field'])),
  );
