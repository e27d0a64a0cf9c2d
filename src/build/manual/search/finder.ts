import MiniSearch from 'minisearch';
import type { Passage } from './passages.ts';

export interface ManualSearchHit extends Passage {
  /**
   * An excerpt around the first match, in three parts: the text before, the match, and the text
   * after.
   */
  readonly excerpt: readonly [string, string, string];
}

const WORD = /[\p{L}\p{M}\p{N}]+/gu;
const BEFORE = 50;
const AFTER = 110;

/**
 * The factor by which a passage's score is multiplied if it contains the query as an exact phrase.
 */
const PHRASE_BOOST = 5;

function excerptOf(
  text: string,
  phrase: RegExp,
  terms: readonly string[],
): ManualSearchHit['excerpt'] {
  const match =
    phrase.exec(text) ??
    [...text.matchAll(WORD)].find(([word]) => terms.includes(word.toLowerCase()));
  const start = match?.index ?? 0;
  const word = match?.[0] ?? '';
  const end = start + word.length;
  const before = text.slice(Math.max(0, start - BEFORE), start);
  const after = text.slice(end, end + AFTER);
  return [
    start > BEFORE ? before.replace(/^\S*/, '…') : before,
    word,
    end + AFTER < text.length ? after.replace(/\s\S*$/, ' …') : after,
  ];
}

/**
 * Indexes the passages and returns a search function. The function finds the passages that contain
 * every word of a query, best first. A query word may be incomplete or contain a typo.
 */
export function createManualSearch(
  passages: readonly Passage[],
): (query: string) => ManualSearchHit[] {
  const index = new MiniSearch<Passage & { id: number }>({
    fields: ['title', 'heading', 'text', 'page'],
    extractField: (passage, field) =>
      field === 'title' ? (passage.heading ? '' : passage.page) : passage[field as 'id' | 'text'],
    tokenize: (text) => text.match(WORD) ?? [],
    searchOptions: {
      boost: { title: 4, heading: 3, page: 0.5 },
      combineWith: 'AND',
      prefix: (term) => term.length > 1,
      fuzzy: (term) => (term.length > 4 ? 0.2 : false),
    },
  });
  index.addAll(passages.map((passage, id) => ({ ...passage, id })));
  return (query) => {
    const words = query.match(WORD) ?? [];
    const phrase = new RegExp(`(?<!\\p{L})${words.join('\\W+')}`, 'iu');
    const boostDocument = (id: number): number => {
      const { page, heading, text } = passages[id]!;
      return phrase.test(heading || page) || phrase.test(text) ? PHRASE_BOOST : 1;
    };
    return index.search(query, { boostDocument }).map(({ id, terms }) => {
      const passage = passages[id as number]!;
      return { ...passage, excerpt: excerptOf(passage.text, phrase, terms) };
    });
  };
}
