/**
 * Decides whether the search results are close enough to a question to be offered as its answer. If
 * they are, the question is "covered". Otherwise the page says "Not covered here".
 *
 * A short question is covered if one of the best results contains all of the question's terms. Any
 * other question gets a score. The score rises with known concepts (see concepts.ts), with terms
 * that a result contains, and with a recognized symptom. The score falls with unknown words, and
 * with any subject that the app does not teach.
 */
import { max, sum } from 'd3-array';
import { DATABASE_IDS } from '../../content/answers/databases.ts';
import { isConceptTerm, indexTermsOfText } from './terms.ts';

/**
 * Concepts that are so common, such as "replica" and "error", that almost any question about
 * databases has one. They are therefore only weak evidence that the app covers a question.
 */
const EVERYDAY_TERMS = new Set(
  indexTermsOfText(
    `${DATABASE_IDS.join(' ')} mysql database relational replica replication leader follower client network error wrong
    old new two three four five version add read write crash recover log latency kill forward lack transaction example`,
  ),
);

/**
 * Matches a word that identifies a question as Hindi or Hinglish. Such questions are not penalized
 * for unknown words, because the index has far fewer words in these languages than in English.
 */
const HINDI_WORD =
  /\p{Script=Devanagari}|^(?:hai|hain|hoga|kya|kyun?|kaise|ka|ke|ki|ko|mein|nahi)$/u;

interface Evidence {
  readonly words: readonly string[];
  readonly terms: readonly string[];
  /** For each search result, best first, the terms of the question that the result contains. */
  readonly matched: readonly (readonly string[])[];
  /**
   * Returns true if the term is a concept, or occurs in the title or an alternative wording of some
   * search entry.
   */
  readonly isKnown: (term: string) => boolean;
  readonly hasSymptom: boolean;
  readonly hasOtherSubject: boolean;
}

/**
 * The points that each kind of evidence adds to a question's score. A total of at least 1 means
 * that the question is covered.
 */
const POINTS = {
  concept: 1,
  everydayConcept: 0.25,
  matchedTerm: 0.5,
  unknownWord: -0.5,
  symptom: 2,
  otherSubject: -2,
};

/** The number of top results that count as evidence. A user reads about this many. */
const TOP_MATCH_COUNT = 3;

/** Returns whether the search results are close enough to the question to count as an answer. */
export function isQuestionCovered(evidence: Evidence): boolean {
  const { words, terms, matched, isKnown, hasSymptom, hasOtherSubject } = evidence;
  const matchedCount =
    max(matched.slice(0, TOP_MATCH_COUNT), (matchedTerms) => matchedTerms.length) ?? 0;
  // The question is covered if one top result contains all of its terms. But a long question may
  // consist mostly of ignored words, and its one or two terms could match by chance. So also
  // require that one term is a concept, or that there are at least half as many terms as words.
  const isMostlyTerms = terms.some(isConceptTerm) || 2 * terms.length >= words.length;
  if (matchedCount === terms.length && isMostlyTerms && !hasOtherSubject) return matchedCount > 0;
  const isHindi = words.some((word) => HINDI_WORD.test(word));
  const isUnknown = (term: string): boolean => !isHindi && !isKnown(term);
  const isSpecificConcept = (term: string): boolean =>
    isConceptTerm(term) && !EVERYDAY_TERMS.has(term);
  // If the question has an unknown word but neither a symptom nor a specific concept, the unknown
  // word is probably its real subject. Report such a question as not covered.
  if (!hasSymptom && !terms.some(isSpecificConcept) && terms.some(isUnknown)) return false;
  const pointsOf = (term: string): number => {
    if (isConceptTerm(term))
      return isSpecificConcept(term) ? POINTS.concept : POINTS.everydayConcept;
    return isUnknown(term) ? POINTS.unknownWord : 0;
  };
  const points =
    sum(terms, pointsOf) +
    matchedCount * POINTS.matchedTerm +
    (hasSymptom ? POINTS.symptom : 0) +
    (hasOtherSubject ? POINTS.otherSubject : 0);
  return points >= 1;
}
