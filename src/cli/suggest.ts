import { closestMatch } from 'leven';
import type { CliWords } from './text/index.ts';

const sortedLetters = (word: string): string => word.split('').sort().join('');

/** Adds "Did you mean …?" to `message` if `typed` is the start of just one known name, or a slip away from one. */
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
  // Edit distance counts two swapped letters as two slips, so "sede" would be as close to "mode" as to "seed".
  const swapped = names.find((name) => sortedLetters(name) === sortedLetters(word));
  const closest =
    completions.length === 1
      ? completions[0]
      : (swapped ?? closestMatch(word, names, { maxDistance: word.length > 3 ? 2 : 1 }));
  const name = known.find((one) => bare(one) === closest);
  return name === undefined ? message : `${message} ${usage.didYouMean({ name })}`;
}
