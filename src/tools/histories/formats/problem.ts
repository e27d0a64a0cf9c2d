/**
 * Defines the errors that parsing a history file can report. Each is a kind with parameters, which
 * `../problem-text.ts` turns into a sentence.
 */
import { unwrapEdnInJson } from '../../../engine/internal.ts';
import type { ExplainedProblem } from '../../model/textbook/examples.ts';

export type HistoryFileProblemKind =
  | 'unknown-format'
  | 'no-history'
  | 'no-beginning'
  | 'not-utf-8'
  | 'not-json'
  | 'breaks-off'
  | 'spread'
  | 'unclosed'
  | 'unopened'
  | 'mismatched'
  | 'not-edn'
  | 'odd-map'
  | 'twice'
  | 'too-deep'
  | 'too-long'
  | 'too-many'
  | 'not-a-history'
  | 'jepsen-result'
  | 'not-an-event'
  | 'not-a-log-line'
  | 'missing'
  | 'wrong-type'
  | 'unknown-model'
  | 'unknown-operation'
  | 'not-in-porcupine'
  | 'unsuited'
  | 'not-causal'
  | 'only-registers'
  | 'not-transactional'
  | 'no-account'
  | 'busy'
  | 'gone'
  | 'completes-nothing'
  | 'other-operation'
  | 'operation-number'
  | 'unsuited-status'
  | 'returns-first'
  | 'unpaired';

export interface HistoryFileProblem {
  readonly kind: HistoryFileProblemKind;
  /** The line number in the file, counted from 1. */
  readonly line: number;
  /** The 0-based index of the faulty event, if the whole history is on one line. Otherwise null. */
  readonly eventIndex: number | null;
  /**
   * Values to insert into the error message. The value named `since` is the number of an earlier
   * line, or of an earlier event if the whole history is on one line.
   */
  readonly parameters: Readonly<Record<string, string | number>>;
  /**
   * The error from the parser of textbook notation, which is more precise than `kind`. Present only
   * if the text looks like a history in that notation.
   */
  readonly textbook?: ExplainedProblem;
}

/**
 * An error in a history file. It never leaves the parsers, which catch it and return a `broken`
 * record.
 */
export class HistoryFileError extends Error {
  readonly problem: HistoryFileProblem;

  constructor(
    kind: HistoryFileProblemKind,
    line: number,
    parameters: HistoryFileProblem['parameters'] = {},
    eventIndex: number | null = null,
  ) {
    super(`${kind} in line ${line}`);
    this.problem = { kind, line, eventIndex, parameters };
  }
}

/** Formats a value from the input for an error message, shortened to 60 characters. */
export function inputExcerpt(value: unknown): string {
  // Put quotes around a blank string, which would otherwise be invisible in the message.
  const text =
    typeof value === 'string' && value.trim() !== ''
      ? value
      : unwrapEdnInJson(JSON.stringify(value) ?? String(value));
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
}

export const wrongTypeError = (
  line: number,
  field: string,
  expected: string,
  found: unknown,
): HistoryFileError =>
  new HistoryFileError('wrong-type', line, { field, expected, found: inputExcerpt(found) });
