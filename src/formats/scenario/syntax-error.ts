/**
 * Diagnoses JSON syntax errors. It combines the parser's error code with the text around the error
 * to recognize common mistakes, such as curly quotes or a missing comma.
 */

import { createScanner, printParseErrorCode } from 'jsonc-parser';
import type { ParseError } from 'jsonc-parser';

export interface JsonSyntaxError {
  /** The kind of syntax error, as a key of the translated `flaws` messages. */
  readonly why: string;
  readonly found: string;
  readonly offset: number;
}

/** Number of characters inspected and quoted on each side of the error. */
const AROUND = 20;

/**
 * The recognizable kinds of error, each with patterns for the text before and after the error
 * position. The first match wins.
 */
const PATTERNS: readonly (readonly [why: string, before: RegExp, behind: RegExp])[] = [
  ['doubled-quotes', /""$/, /^\w/],
  ['doubled-quotes', /"$/, /^"/],
  ['inner-quotes', /"$/, /^[^\s,:}\]]/],
  ['curly-quotes', /$/, /^[“”„‟«»‘’‚]/],
  ['single-quotes', /$/, /^['`´]/],
  ['bare-unit', /\d\s*$/, /^(?:us|µs|μs|ms|s|min|h)\b/],
  ['number', /\d[, ]?$/, /^(?:_?\d|x[\da-f])/i],
  ['number', /$/, /^[+.]+\d/],
  ['bare-name', /$/, /^[\w-]+\s*:/],
];

const BY_CODE: Readonly<Record<string, string>> = {
  InvalidNumberFormat: 'number',
  UnexpectedEndOfNumber: 'number',
  UnexpectedEndOfString: 'open-quotes',
  InvalidEscapeCharacter: 'escape',
  InvalidUnicode: 'escape',
  InvalidSymbol: 'word',
  ColonExpected: 'colon',
  CommaExpected: 'comma',
  EndOfFileExpected: 'more',
};

export function firstSyntaxError(
  text: string,
  errors: readonly ParseError[],
): JsonSyntaxError | null {
  const codes = errors.map(({ error }) => printParseErrorCode(error));
  // Ignore `InvalidCharacter` errors, so that a string may contain literal tabs.
  const first = codes.findIndex((code) => code !== 'InvalidCharacter');
  if (first < 0) return null;
  if (text.trim() === '') return { why: 'empty', found: '', offset: 0 };
  const code = codes[first]!;
  const { offset, length } = errors[first]!;
  if (code === 'UnexpectedEndOfComment') return syntaxErrorAt(text, offset, 'open-comment');
  const scanner = createScanner(text, true);
  scanner.scan();
  const begins = scanner.getTokenOffset();
  if (!/[{["]/.test(text.charAt(begins))) return syntaxErrorAt(text, begins, 'beginning');
  const before = text.slice(0, offset).slice(-AROUND);
  const behind = text.slice(offset);
  if (code === 'CommaExpected' && /^[}\]]/.test(behind))
    return syntaxErrorAt(text, offset, 'closing');
  const isLast = text.slice(offset + length).trim() === '';
  if (isLast && codes.some((errorCode) => errorCode.startsWith('Close'))) {
    return syntaxErrorAt(text, offset, 'cut-off');
  }
  const pattern = PATTERNS.find(([, left, right]) => left.test(before) && right.test(behind));
  if (pattern) return syntaxErrorAt(text, offset, pattern[0]);
  // The text starts with a field name, so the outer braces are missing.
  if (text.charAt(begins) === '"') return syntaxErrorAt(text, begins, 'beginning');
  const why = (isLast && code === 'InvalidSymbol' ? 'more' : BY_CODE[code]) ?? 'nothing';
  const syntaxError = syntaxErrorAt(text, offset, why);
  // If a comma is missing, point to the end of the previous value, which may be on an earlier line.
  return why === 'comma'
    ? { ...syntaxError, offset: text.slice(0, offset).trimEnd().length }
    : syntaxError;
}

function syntaxErrorAt(text: string, offset: number, why: string): JsonSyntaxError {
  // Quote a malformed number from its start: for "15,000", the parser has already consumed "15".
  const taken = why === 'number' ? /[\d., ]*$/.exec(text.slice(0, offset).slice(-AROUND))![0] : '';
  const begins = offset - taken.trimStart().length;
  const behind = text.slice(begins, offset + AROUND);
  const found = /^(?:"[^"\r\n]*"?|\d[\w., ]*\w|[\w.+-]+|\S)/.exec(behind)?.[0] ?? '';
  const shown = found.replace(/^"(.+?)"?$/, '$1').replace(/\p{C}/gu, '\ufffd');
  return { why, found: shown, offset: begins };
}
