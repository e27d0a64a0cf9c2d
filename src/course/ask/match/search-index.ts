/**
 * Ranks the entries for a question. MiniSearch's BM25 gives each a score, which rises if the entry explains a symptom
 * that the question describes. A weak match is still listed, since a reader can skip it, but is called not covered.
 */
import { least } from 'd3-array';
import MiniSearch from 'minisearch';
import type { SearchResult } from 'minisearch';
import type { SearchEntry, SearchKind } from '../../../ui/kit/search-entry.ts';
import { SIGN_WORDS, explanationsOf, namesOtherSubject } from '../symptoms/recognize.ts';
import { isClose } from './closeness.ts';
import { Spelling } from './spelling.ts';
import { isConcept, termsIn, termsOf, wordsOf } from './terms.ts';

export const LONGEST_QUERY = 500;
const MOST_HITS = 8;
/** A question that is not covered gets only this many. */
const MOST_DISTANT_HITS = 3;
/** Each sign of a symptom adds this share of the best score to the entry that explains it. */
const SHARE_PER_SIGN = 0.4;
/** A database that the question names is always within this many places. */
const NAMED_DATABASE_PLACE = 3;
/** So is the lesson with the step that fits best. */
const FITTING_STEP_PLACE = 3;
const FEWEST_CONCEPTS_OF_STEP = 5;
/** In words. */
const SHORTEST_QUOTATION = 4;

const BOOSTS = { title: 2, wordings: 1.5, summary: 1, text: 0.3 };
/** These are written as answers. The others, which mention a subject in passing, count half. */
const ANSWERS: readonly SearchKind[] = [
  'question',
  'interview',
  'database',
  'term',
  'page',
  'system',
];
const SEPARATOR = '|';

interface Hit {
  readonly key: string;
  /** The index of the entry's part, or null for the entry as a whole. */
  readonly part: number | null;
}

export interface Results {
  readonly hits: readonly Hit[];
  /** False if no hit is close enough to be an answer. */
  readonly isCovered: boolean;
}

/** An entry in one language. */
interface Document {
  readonly key: string;
  readonly kind: SearchKind;
  /** The title, then each alias and wording, as their words. */
  readonly names: readonly string[];
  /** The terms of the entry's own text, then those of each part. */
  readonly passages: readonly ReadonlySet<string>[];
  /** If the parts are steps, the words of each, with a space before every word. */
  readonly stepTexts: readonly string[];
  /** The aliases of each part, as `spelled` gives them. */
  readonly partNames: readonly (readonly string[])[];
  /** For a term of the glossary, the terms of its title and of each alias. */
  readonly defines: readonly string[];
}

export const keyOf = ({ kind, id }: SearchEntry): string => `${kind}/${id}`;

const weightOf = ({ kind }: Document): number => (ANSWERS.includes(kind) ? 1 : 0.5);

/** The order of the documents is that in which the languages happened to load, so it must break no tie. */
const byKey = (a: Document, b: Document): number =>
  weightOf(b) - weightOf(a) || a.key.localeCompare(b.key, 'en');

/** Keeps what the terms drop, so that “w: 1”, “w=1” and “W1” are one name. */
const spelled = (text: string): string =>
  ` ${text
    .toLowerCase()
    .match(/[\p{L}\p{M}]+|\p{N}+/gu)
    ?.join(' ')} `;

/** A part wins by its longest name in the query, or else by having more of the terms than the entry's own text has. */
function bestPart(
  { passages, partNames }: Document,
  terms: readonly string[],
  query: string,
): Hit['part'] {
  const lengths = partNames.map((names) =>
    Math.max(0, ...names.filter((name) => query.includes(name)).map((name) => name.length)),
  );
  if (lengths.some(Boolean)) return lengths.indexOf(Math.max(...lengths));
  const counts = passages.map((passage) => terms.filter((term) => passage.has(term)).length);
  const best = counts.indexOf(Math.max(...counts));
  return best === 0 ? null : best - 1;
}

/**
 * The step that quotes the question, or else the shortest one that has all of its terms. BM25 would miss it, because
 * one step counts for little in its lesson's long text.
 */
function fittingStep(
  documents: readonly Document[],
  terms: readonly string[],
  words: readonly string[],
) {
  // Many steps mention any few concepts, so those alone do not point to one.
  const isSpecific = terms.length >= (terms.every(isConcept) ? FEWEST_CONCEPTS_OF_STEP : 2);
  const quotation = ` ${words.join(' ')}`;
  const steps = documents.flatMap((document) =>
    document.stepTexts.flatMap((text, part) => {
      const passage = document.passages[part + 1]!;
      if (words.length >= SHORTEST_QUOTATION && text.includes(quotation))
        return { document, part, rank: 0 };
      const fits = isSpecific && terms.every((term) => passage.has(term));
      return fits ? { document, part, rank: passage.size } : [];
    }),
  );
  return least(steps, ({ rank }) => rank);
}

export class SearchIndex {
  private readonly documents: Document[] = [];
  /** The terms of all titles, aliases and wordings. */
  private readonly subjects = new Set<string>();
  private readonly spelling = new Spelling(SIGN_WORDS);
  private readonly index = new MiniSearch<Record<string, string | number>>({
    fields: Object.keys(BOOSTS),
    tokenize: (terms) => terms.split(SEPARATOR),
    searchOptions: {
      boost: BOOSTS,
      boostDocument: (id: number) => weightOf(this.documents[id]!),
    },
  });

  /** Call it once for each language of the entry. */
  add(entry: SearchEntry, wordings: readonly string[] = []): void {
    const { kind, title, aliases = [], parts = [] } = entry;
    const read = (sentences: readonly string[] = []): string[] =>
      sentences.flatMap((sentence) => termsIn(this.spelling.learn(wordsOf(sentence))));
    const names = [title, ...aliases].map(wordsOf);
    const partTerms = parts.map(({ summary, text = [] }) => read([summary, ...text]));
    const own = { title: read([title]), summary: read([entry.summary]), text: read(entry.text) };
    const fields = {
      ...own,
      wordings: read([...aliases, ...wordings]),
      text: [...own.text, ...partTerms.flat()],
    };
    this.spelling.addTargets(names.flat());
    for (const term of [...fields.title, ...fields.wordings]) this.subjects.add(term);
    this.index.add({
      id: this.documents.length,
      ...Object.fromEntries(
        Object.entries(fields).map(([name, all]) => [name, all.join(SEPARATOR)]),
      ),
    });
    this.documents.push({
      key: keyOf(entry),
      kind,
      names: [...names, ...wordings.map(wordsOf)].map((words) => words.join(' ')),
      partNames: parts.map((part) => part.aliases?.map(spelled) ?? []),
      defines: kind === 'term' ? names.map((words) => termsIn(words).join()) : [],
      passages: [Object.values(own).flat(), ...partTerms].map((terms) => new Set(terms)),
      stepTexts: parts
        .filter(({ step }) => step !== undefined)
        .map(({ summary, text = [] }) => ` ${[summary, ...text].flatMap(wordsOf).join(' ')}`),
    });
  }

  search(query: string): Results {
    const typed = wordsOf(query.slice(0, LONGEST_QUERY));
    const isUnfinished = /[\p{L}\p{M}]$/u.test(query);
    const words = typed.map((word, at) =>
      this.spelling.correct(word, isUnfinished && at === typed.length - 1),
    );
    const terms = [...new Set(termsIn(words))];
    const phrase = typed.join(' ');
    const having = (test: (one: Document) => boolean) =>
      this.documents.filter(test).toSorted(byKey);
    const named = [
      ...having(({ names }) => names[0] === phrase),
      ...having(({ names }) => names.includes(phrase)),
      // “What is a quorum?” asks for nothing but the term.
      ...having(({ defines }) => terms.length > 0 && defines.includes(terms.join())),
    ];
    // While a name is being typed, its first words may all be stop words.
    const begun = having(({ names }) => phrase.length > 1 && names[0]!.startsWith(phrase));
    const databases = having(
      ({ kind, names }) => kind === 'database' && terms.includes(termsOf(names[0]!)[0]!),
    );
    const found = this.index.search(terms.join(SEPARATOR));
    const isOfOurField =
      terms.some((term) => isConcept(term) || this.subjects.has(term)) ||
      terms.every((term) => found.some(({ match }) => Object.hasOwn(match, term)));
    const matches = isOfOurField ? found : [];
    const explanations = explanationsOf({ words, terms });
    const ranked = this.rank(matches, explanations);
    const distinct = (all: readonly Document[]): Document[] =>
      all.filter(({ key }, at) => all.findIndex((other) => other.key === key) === at);
    const step = fittingStep(
      having(({ stepTexts }) => stepTexts.length > 0),
      terms,
      typed,
    );
    const scored = distinct([...named, ...ranked, ...begun]);
    const listed = step
      ? distinct(scored.toSpliced(FITTING_STEP_PLACE - 1, 0, step.document))
      : scored;
    const others = listed.filter(({ key }) => databases.every((database) => database.key !== key));
    const ahead = others.slice(0, Math.max(1, NAMED_DATABASE_PLACE - distinct(databases).length));
    const first = listed.filter((one) => ahead.includes(one) || !others.includes(one));
    const isCovered =
      named.length + begun.length > 0 ||
      step !== undefined ||
      isClose({
        words,
        terms,
        matched: matches.map(({ queryTerms }) => queryTerms),
        isKnown: (term) => isConcept(term) || this.subjects.has(term),
        hasSymptom: explanations.size > 0,
        hasOtherSubject: namesOtherSubject({ words, terms }),
      });
    const partOf = (one: Document): Hit['part'] => {
      if (named.some(({ key }) => key === one.key)) return null;
      return one.key === step?.document.key ? step.part : bestPart(one, terms, spelled(phrase));
    };
    const hits = distinct([...first, ...listed])
      .slice(0, isCovered ? MOST_HITS : MOST_DISTANT_HITS)
      .map((one) => ({ key: one.key, part: partOf(one) }));
    return { hits, isCovered };
  }

  /** An entry that explains a symptom is listed even if it shares no word with the question. */
  private rank(
    matches: readonly SearchResult[],
    explanations: ReadonlyMap<string, number>,
  ): Document[] {
    const scores = new Map(matches.map(({ id, score }) => [this.documents[id as number]!, score]));
    const scorePerSign = SHARE_PER_SIGN * (matches[0]?.score ?? 1);
    const scoreOf = (one: Document): number =>
      (scores.get(one) ?? 0) + (explanations.get(one.key) ?? 0) * scorePerSign;
    return this.documents
      .filter((document) => scoreOf(document) > 0)
      .toSorted((a, b) => scoreOf(b) - scoreOf(a) || byKey(a, b));
  }
}
