import { closestMatch } from 'leven';
import type { CliWords } from './text/index.ts';

const sortedLetters = (word: string): string => word.split('').sort().join('');

/**
 * Appends "Did you mean …?" to `message` if `typed` is a prefix of exactly one known name, or looks
 * like a typo of a known name.
 */
export function withSuggestion(
  message: string,
  typed: string,
  known: readonly string[],
  { usage }: CliWords,
): string {
  const bare = (name: string): string => name.replace(/^-+/, '').toLowerCase();
  const word = bare(typed);
  const names = known.map(bare);
  if (word.length < 3) return message;
  const completions = names.filter((name) => name.startsWith(word));
  // Prefer a name with the same letters in another order. Edit distance counts two swapped letters
  // as two edits, so "sede" would be as close to "mode" as to "seed".
  const swapped = names.find((name) => sortedLetters(name) === sortedLetters(word));
  const closest =
    completions.length === 1
      ? completions[0]
      : (swapped ?? closestMatch(word, names, { maxDistance: word.length > 3 ? 2 : 1 }));
  const name = known.find((candidate) => bare(candidate) === closest);
  return name === undefined ? message : `${message} ${usage.didYouMean({ name })}`;
}
