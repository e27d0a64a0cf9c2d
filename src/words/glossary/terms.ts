/** Finds the glossary's terms in a text. They are in Latin letters in every language. */

/** Letters or a hyphen beside a match make it part of another word or of a name. */
const word = ({ source, flags }: RegExp): RegExp =>
  new RegExp(`(?<![\\w-])(?:${source})(?![\\w-])`, `g${flags}`);

/**
 * Abbreviations count in capitals only. A word with an everyday sense counts only in a context that excludes
 * that sense; before Devanagari, a word in Latin letters is always the term.
 */
const SPELLINGS = {
  cap: /CAP(?: theorem)?(?! Local)/,
  consistency: /consistency|lineariz(?:able|ability)/i,
  availability: /availability/i,
  partitionTolerance: /partition[ -]toleran(?:ce|t)/i,
  partition: /(?:network )?partition(?:s|ed)?/i,
  cp: /CP/,
  ap: /AP/,
  ca: /CA/,
  pacelc: /PACELC/,
  replica: /replicas?/i,
  mode: /(?<!(?:dark|light|failure|flight|private|room) )modes?/i,
  violation: /violations?/i,
  staleRead: /stale(?: reads?)?/i,
  latency: /latenc(?:y|ies)|p50|p99/i,
  models: /consistency models?|causal consistency/i,
  eventual: /eventual(?: consistency|ly consistent)/i,
  tunable: /tunable(?: consistency)?|consistency levels?|N, R,? (?:and |aur |और )?W/i,
  quorum: /quorums?|R \+ W > N/i,
  lww: /last[ -]write[ -]wins|LWW/i,
  crdt: /CRDTs?/,
  hintedHandoff: /hinted hand-?offs?/i,
  readRepair: /read[ -]repairs?/i,
  antiEntropy: /anti-entropy/i,
  leader: /leaders?/i,
  term: /(?<=\b(?:Raft|election|new|newer|higher|older|its|nay[ae]) )term|term(?= [\dऀ-ॿ])/i,
  log: /(?:Raft|replicated) logs?|log entr(?:y|ies)|(?<=\b(?:its|their) )logs?|log(?= [ऀ-ॿ])/i,
  splitBrain: /split[ -]brain/i,
  twoPhase: /2PC|two-phase commit/i,
  saga: /sagas?/i,
  idempotency: /idempoten(?:cy(?: keys?)?|ce|t)/i,
  breaker: /circuit breakers?/i,
  rpo: /RPO/,
  rto: /RTO/,
  branch: /branch(?:es)?(?<!(?:bank|बैंक).*)(?!.*(?:bank|बैंक))/i,
  bug: /(?:injected )?bugs?/i,
} as const;

export type Term = keyof typeof SPELLINGS;

/** In the glossary's order: the theorem first, related terms together. */
export const TERMS = Object.keys(SPELLINGS) as readonly Term[];

const PATTERNS = TERMS.map((term) => [term, word(SPELLINGS[term])] as const);

export interface Occurrence {
  readonly term: Term;
  readonly from: number;
  readonly to: number;
}

/** The first occurrence of each term, in the text's order. Of two that overlap, the earlier or longer counts. */
export function findTerms(text: string): readonly Occurrence[] {
  const all = PATTERNS.flatMap(([term, pattern]) =>
    [...text.matchAll(pattern)].map(({ index, 0: { length } }) => ({
      term,
      from: index,
      to: index + length,
    })),
  ).toSorted((a, b) => a.from - b.from || b.to - a.to);
  const first = new Map<Term, Occurrence>();
  let end = 0;
  for (const found of all) {
    if (found.from < end) continue;
    end = found.to;
    if (!first.has(found.term)) first.set(found.term, found);
  }
  return [...first.values()];
}
