/** Parses and validates the values of command-line options. */
import { createLenientMatcher, parseMicros } from '../engine/internal.ts';
import type { Micros, Run, Language } from '../engine/internal.ts';
import { LINK_LANGUAGES } from '../formats/link/link.ts';
import type { CliWords } from './text/index.ts';
import { withSuggestion } from './suggest.ts';
import { UsageError } from './usage.ts';

const UNTIL_MAX: Micros = 86_400_000_000;

/** Finds `--lang` without parsing the other arguments, so that their errors can be translated. */
export function languageFromArgs(argv: readonly string[]): Language {
  const at = argv.findIndex((word) => word === '--lang' || word.startsWith('--lang='));
  const named = argv[at] === '--lang' ? argv[at + 1] : argv[at]?.slice('--lang='.length);
  return createLenientMatcher(LINK_LANGUAGES)(named ?? '') ?? 'en';
}

export function parseChoice<T extends string>(
  words: CliWords,
  option: string,
  value: string,
  allowed: readonly T[],
): T {
  const meant = createLenientMatcher(allowed)(value);
  if (meant !== undefined) return meant;
  const list = allowed.join(', ');
  const message = words.usage.oneOf({ option, allowedValues: list, givenArgument: value });
  throw new UsageError(withSuggestion(message, value, allowed, words));
}

export function parseIntegerOption(
  words: CliWords,
  option: string,
  text: string,
  min: number,
  max: number,
): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= min && value <= max) return value;
  const limits = { min: String(min), max: String(max) };
  throw new UsageError(words.usage.whole({ option, ...limits, givenArgument: text }));
}

export function parseUntilOption(words: CliWords, text: string): Micros {
  const micros = Math.round(parseMicros(text.toLowerCase()) ?? 0);
  if (micros >= 1 && micros <= UNTIL_MAX) return micros;
  throw new UsageError(words.usage.until({ givenArgument: text }));
}

/** Parses `path=value` into a setting. The value is a boolean, a number or a string, such as "250 ms". */
export function parseSetOption(words: CliWords, text: string): Run['settings'][number] {
  const at = text.indexOf('=');
  if (at <= 0) throw new UsageError(words.usage.setting({ givenArgument: text }));
  return { path: text.slice(0, at), value: scalar(text.slice(at + 1)) };
}

function scalar(text: string): string | number | boolean {
  if (text === 'true' || text === 'false') return text === 'true';
  if (/^-?\d+(\.\d+)?(e-?\d+)?$/i.test(text)) return Number(text);
  // Round to whole microseconds, because a shell script may pass a computed time such as 1/3 ms.
  const micros = parseMicros(text);
  return micros === null || Number.isInteger(micros) ? text : `${Math.round(micros)} us`;
}
