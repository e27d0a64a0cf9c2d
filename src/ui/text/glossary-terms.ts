/** Finds glossary terms in a text. Terms are written in Latin script in every language. */

const word = ({ source, flags }: RegExp): RegExp =>
  new RegExp(`(?<![\\w-])(?:${source})(?![\\w-])`, `g${flags}`);

/**
 * The regular expression for each glossary term. Some terms are also everyday English words. To
 * avoid false matches, those are matched only inside a technical phrase or in Hindi text.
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
  paxos: /Paxos|(?:LOCAL_)?SERIAL|[Cc]onditional writes?|[Ll]ightweight transactions?/,
  ballot: /ballots?/i,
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

export type GlossaryTerm = keyof typeof SPELLINGS;

/** All terms in glossary order: the theorem first, related terms together. */
export const GLOSSARY_TERMS = Object.keys(SPELLINGS) as readonly GlossaryTerm[];

const PATTERNS = GLOSSARY_TERMS.map((term) => [term, word(SPELLINGS[term])] as const);

export interface TermOccurrence {
  readonly term: GlossaryTerm;
  readonly startIndex: number;
  readonly endIndex: number;
}

/**
 * Returns the first occurrence of each term, in text order. If matches overlap, the one that starts
 * first wins. If they start together, the longer one wins.
 */
export function findTerms(text: string): readonly TermOccurrence[] {
  const all = PATTERNS.flatMap(([term, pattern]) =>
    [...text.matchAll(pattern)].map(({ index, 0: { length } }) => ({
      term,
      startIndex: index,
      endIndex: index + length,
    })),
  ).toSorted((a, b) => a.startIndex - b.startIndex || b.endIndex - a.endIndex);
  const first = new Map<GlossaryTerm, TermOccurrence>();
  let end = 0;
  for (const found of all) {
    if (found.startIndex < end) continue;
    end = found.endIndex;
    if (!first.has(found.term)) first.set(found.term, found);
  }
  return [...first.values()];
}
