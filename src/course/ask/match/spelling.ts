/** Corrects misspelt words, and completes the word that is being typed. */
import MiniSearch from 'minisearch';
import { STOP_WORDS } from './stop-words.ts';
import { CONCEPT_WORDS, stemOf, wordsOf } from './terms.ts';

const SHORTEST_CORRECTED = 5;
const SHORTEST_WITH_TWO_ERRORS = 9;
const LONGEST_CORRECTED = 24;

/** Levenshtein distance counts two swapped letters as two errors, although it is one slip. */
const swapsOf = (word: string): string[] =>
  Array.from(
    { length: word.length - 1 },
    (_, at) => word.slice(0, at) + word[at + 1]! + word[at]! + word.slice(at + 2),
  );

export class Spelling {
  private readonly knownStems = new Set<string>();
  /** Only concepts, titles and stop words: among all words, any foreign one would have a near neighbour. */
  private readonly targets = new Set<string>();
  /** Finds targets that are near a word. It is filled on demand, because most questions have no misspelt word. */
  private readonly targetIndex = new MiniSearch<{ id: string }>({ fields: ['id'] });

  constructor(knownWords: readonly string[]) {
    this.learn(knownWords);
    this.addTargets([...CONCEPT_WORDS, ...wordsOf(STOP_WORDS)]);
  }

  /** A word that an entry has is never corrected. */
  learn(words: readonly string[]): readonly string[] {
    for (const word of words) this.knownStems.add(stemOf(word));
    return words;
  }

  addTargets(words: readonly string[]): void {
    for (const word of this.learn(words)) this.targets.add(word);
  }

  correct(word: string, isUnfinished: boolean): string {
    const { length } = word;
    if (length > LONGEST_CORRECTED || this.knownStems.has(stemOf(word))) return word;
    const completed = isUnfinished && length > 2 && this.nearest(word, { prefix: true });
    if (completed) return completed;
    const swapped = length > 3 && swapsOf(word).find((one) => this.targets.has(one));
    if (swapped) return swapped;
    if (length < SHORTEST_CORRECTED) return word;
    return this.nearest(word, { fuzzy: length < SHORTEST_WITH_TWO_ERRORS ? 1 : 2 }) ?? word;
  }

  /** People seldom get the first letter wrong, whereas different words often differ only there. */
  private nearest(word: string, options: { prefix: true } | { fuzzy: number }): string | undefined {
    const { targets, targetIndex } = this;
    for (const id of [...targets].slice(targetIndex.documentCount)) targetIndex.add({ id });
    return targetIndex
      .search(word, options)
      .map(({ id }) => id as string)
      .find((target) => target[0] === word[0]);
  }
}
