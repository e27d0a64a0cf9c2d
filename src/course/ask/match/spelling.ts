/** Corrects misspelt words, and completes the word that is being typed. */
import MiniSearch from 'minisearch';
import { STOP_WORDS } from './stop-words.ts';
import { CONCEPT_WORDS, stemOf, splitSearchWords } from './terms.ts';

const MIN_CORRECTED_LENGTH = 5;
const MIN_LENGTH_FOR_TWO_ERRORS = 9;
const MAX_CORRECTED_LENGTH = 24;

/**
 * Returns every variant of the word with two adjacent letters swapped. A swap is a single typo, but
 * the fuzzy search uses Levenshtein distance, which counts it as two errors. So the swapped
 * variants are looked up separately.
 */
const swapsOf = (word: string): string[] =>
  Array.from(
    { length: word.length - 1 },
    (_, at) => word.slice(0, at) + word[at + 1]! + word[at]! + word.slice(at + 2),
  );

export class SpellingCorrector {
  private readonly knownStems = new Set<string>();
  /**
   * The words to which a typo may be corrected: concepts, words of titles, and stop words. If every
   * indexed word were allowed, almost any unrelated word would be "corrected" to a similar one.
   */
  private readonly targets = new Set<string>();
  /**
   * An index of `targets` for fuzzy and prefix searches. It is filled on demand, because most
   * questions have no misspelt word.
   */
  private readonly targetIndex = new MiniSearch<{ id: string }>({ fields: ['id'] });

  constructor(knownWords: readonly string[]) {
    this.learn(knownWords);
    this.addTargets([...CONCEPT_WORDS, ...splitSearchWords(STOP_WORDS)]);
  }

  /** Records words as correctly spelt, so that they are never corrected, and returns them. */
  learn(words: readonly string[]): readonly string[] {
    for (const word of words) this.knownStems.add(stemOf(word));
    return words;
  }

  addTargets(words: readonly string[]): void {
    for (const word of this.learn(words)) this.targets.add(word);
  }

  /**
   * Returns the word corrected, or unchanged if it is known or nothing is similar. If
   * `isUnfinished` is set, the user is still typing the word, so completing it is tried first.
   */
  correct(word: string, isUnfinished: boolean): string {
    const { length } = word;
    if (length > MAX_CORRECTED_LENGTH || this.knownStems.has(stemOf(word))) return word;
    const completed = isUnfinished && length > 2 && this.nearest(word, { prefix: true });
    if (completed) return completed;
    const swapped = length > 3 && swapsOf(word).find((variant) => this.targets.has(variant));
    if (swapped) return swapped;
    if (length < MIN_CORRECTED_LENGTH) return word;
    return this.nearest(word, { fuzzy: length < MIN_LENGTH_FOR_TWO_ERRORS ? 1 : 2 }) ?? word;
  }

  /**
   * Finds the word in `targets` that best matches `word` and has the same first letter. People
   * seldom mistype the first letter, so a target with a different one is probably a different word.
   */
  private nearest(word: string, options: { prefix: true } | { fuzzy: number }): string | undefined {
    const { targets, targetIndex } = this;
    for (const id of [...targets].slice(targetIndex.documentCount)) targetIndex.add({ id });
    return targetIndex
      .search(word, options)
      .map(({ id }) => id as string)
      .find((target) => target[0] === word[0]);
  }
}
