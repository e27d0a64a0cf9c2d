/** Turns text in any of the three languages into index terms: concepts, and the stems of other words. */
import { CONCEPTS } from './concepts.ts';
import { NEGATIONS, STOP_PHRASES, STOP_WORDS } from './stop-words.ts';

/** Lower case, and without the nukta and chandrabindu, which many keyboards lack. */
export const wordsOf = (text: string): string[] =>
  text
    .normalize('NFKD')
    // Numbered machines, such as “node1”.
    .replaceAll(/\b(node|server|replica|dc)\d+\b/gi, '$1')
    .replaceAll(/[\u0300-\u036f\u093c\u200c\u200d]/g, '')
    .replaceAll('\u0901', '\u0902')
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

const HINDI_ENDING = /(?<=..)(?:्स|ियों|ियां|ेंगे|ेगा|ेगी|ों|ें|[तन]?(?:ा|ी|े))$/u;
/** Loan words are written with either vowel of each pair. */
const SAME_VOWELS = new Map([
  ['ी', 'ि'],
  ['ू', 'ु'],
  ['ॉ', 'ा'],
  ['ै', 'े'],
]);
/** Only listed verbs, since their endings are also those of many English words. */
const HINGLISH_VERB =
  /^(likh|padh|jeet|laut|jhel|toot|bach|kho|kat|gir)(?:[tny]?[aei]|y?eg[ai]|e?nge|ein)$/;

/** Hinglish has no fixed spelling: phir and fir, wapas and vapas, zyada and jyada, kyun and kyu, logon and logo. */
const SAME_SPELLINGS = [
  [/ph/g, 'f'],
  [/w/g, 'v'],
  [/z(?=.)/g, 'j'],
  [/ee/g, 'i'],
  [/oo/g, 'u'],
  [/(?<=..(?:[ou]|ei))n$/, ''],
  [/(?<=..)(?:ei|ey)$/, 'e'],
  [/(?<=...)(.)\1|(a)a/g, '$1$2'],
] as const;

function strip(spelled: string): string {
  if (/\p{Script=Devanagari}/u.test(spelled))
    return spelled
      .replace(HINDI_ENDING, '')
      .replaceAll(/./gu, (one) => SAME_VOWELS.get(one) ?? one);
  const word = spelled.replace(HINGLISH_VERB, '$1');
  const singular = word.replace(/(?<=..)ie[sd]$/, 'y').replace(/(?<![su])s$/, '');
  const bare = singular.replace(/(?<=.{3})(?:ing|ed|e)$|(?<=.{5})ly$/, '');
  return SAME_SPELLINGS.reduce(
    (folded, [from, to]) => folded.replace(from, to),
    word.length < 4 ? word : bare,
  );
}

const STEMS = new Map<string, string>();

/** Strips regular endings, and folds spellings. The entries repeat their words often, so stems are cached. */
export const stemOf = (word: string): string =>
  STEMS.get(word) ?? STEMS.set(word, strip(word)).get(word)!;

const stemsOf = (text: string): string[] => wordsOf(text).map(stemOf);

/** Marks a concept's term, so that no plain word equals it. */
export const termOfConcept = (concept: string): string => `#${concept}`;

export const isConcept = (term: string): boolean => term.startsWith('#');

const CONCEPT_PHRASES = Object.entries(CONCEPTS).flatMap(([concept, synonyms]) =>
  [concept, ...synonyms.split(', ')]
    .filter(Boolean)
    .map((one) => [one, termOfConcept(concept)] as const),
);

export const CONCEPT_WORDS = CONCEPT_PHRASES.flatMap(([phrase]) => wordsOf(phrase));

/** By their stems. A stop phrase has the term ''. */
const PHRASES = new Map(
  [...CONCEPT_PHRASES, ...STOP_PHRASES.map((phrase) => [phrase, ''] as const)].map(
    ([phrase, term]) => [stemsOf(phrase).join(' '), term],
  ),
);
const LONGEST_PHRASE = 5;
/** For the first stem of each phrase, the stems that can follow it. This rules out most words quickly. */
const SECOND_STEMS = new Map<string, Set<string>>();
for (const phrase of PHRASES.keys()) {
  const [first, second] = phrase.split(' ');
  if (second) SECOND_STEMS.set(first!, (SECOND_STEMS.get(first!) ?? new Set()).add(second));
}

const STOP_STEMS = new Set(stemsOf(STOP_WORDS));
/** A stop word may share its stem with a concept, as “case” does with CAS. */
const EXACT_STOP_WORDS = new Set(wordsOf(STOP_WORDS));

const NEGATING = new Set(wordsOf(NEGATIONS));
/** In words, as in “cannot replicate to the majority”. */
const NEGATION_REACH = 4;
const QUORUM = termOfConcept('quorum');
const MINORITY = termOfConcept('minority');

export function termsIn(words: readonly string[]): string[] {
  const stems = words.map(stemOf);
  const terms: string[] = [];
  for (let at = 0; at < stems.length;) {
    const stem = stems[at]!;
    const conceptOf = (count: number) =>
      PHRASES.get(count === 1 ? stem : stems.slice(at, at + count).join(' '));
    const mayStartPhrase = SECOND_STEMS.get(stem)?.has(stems[at + 1]!) ?? false;
    let length = mayStartPhrase ? Math.min(LONGEST_PHRASE, stems.length - at) : 1;
    while (length > 1 && conceptOf(length) === undefined) length--;
    const isPlain = stem.length > 1 && !STOP_STEMS.has(stem) && !/^\d+(?:ms?|s)?$/.test(stem);
    const term = conceptOf(length) ?? (isPlain ? stem : undefined);
    if (term && (length > 1 || !EXACT_STOP_WORDS.has(words[at]!))) terms.push(term);
    if (
      term === QUORUM &&
      words.slice(Math.max(0, at - NEGATION_REACH), at).some((word) => NEGATING.has(word))
    )
      terms.push(MINORITY);
    at += length;
  }
  return terms;
}

export const termsOf = (text: string): string[] => termsIn(wordsOf(text));
