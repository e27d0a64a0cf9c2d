/** The page and the command line use the field's terms, and none of the private words that stood for them. */
import { describe, expect, test } from 'vitest';
import { SOURCE_FILES, textsOf } from './texts.ts';

/** Each retired wording, the term to use, and a sentence that must be found. */
const RETIRED: readonly (readonly [RegExp, string, string])[] = [
  [
    /(one|two|same) stor(y|ies)|ek( hi)? kahani|एक( ही)? कहानी|दो कहानि/iu,
    'linearizable',
    'One story?',
  ],
  [/\brules?\b(?! out)|\bniyam|नियम/iu, 'mode', 'Change the rule.'],
  [/right,?.or.nothing|sahi, warna nahi|सही, वरना नहीं/iu, 'CP', 'Right, or nothing'],
  [/podcast|episode|पॉडकास्ट/iu, 'often said', 'A podcast on CAP says'],
  [/\bcopies\b|कॉपिय/iu, 'replicas', 'Five copies agree.'],
  [
    // A replica is glossed as a copy of the data, and linearizable as one copy; copying is a verb.
    /(?<!(one|single|own|teacher’s|ek hi|ek|data ki|[Aa]pni|to|not|be|us) )\bcopy\b(?! (of|the|it|link|kar|ki?jiye|ho|nahi))|(?<!(एक ही|एक|डेटा की|अपनी) )कॉपी(?! (कर|कीजिए|हो|नहीं))/u,
    'replica',
    'Her copy cannot ask.',
  ],
  [/contradiction/iu, 'violation', 'A contradiction'],
  [/out.of.date/iu, 'stale', 'An out-of-date answer'],
  [/(?<!(the|causal|and|its) )\bfutures?\b/iu, 'branch', 'Another future'],
  [/\bmistakes?\b/iu, 'injected bug', 'Switch a mistake on'],
  [/\bladder\b|compare notes/iu, 'consistency models, anti-entropy', 'They compare notes.'],
  [/विभाजन|बँटवारा|\bvibhajan|\bbat?n?wara/iu, 'network partition', 'नेटवर्क का विभाजन'],
  [/\b[CA] gaya\b/u, 'Availability tooti', 'A gaya'],
];

/** Identifiers in released output, which are not sentences. */
const CODES = new Set(['too-many-copies']);

const termsFor = (text: string): string[] =>
  RETIRED.filter(([wording]) => wording.test(text)).map(([, term]) => term);

describe('retired words', () => {
  test.each(RETIRED)('%s is found', (_, term, planted) => {
    expect(termsFor(planted)).toContain(term);
  });

  test('a gloss may use the plain word', () => {
    expect(
      termsFor('Linearizable: as if there were one copy. A replica is a copy of the data.'),
    ).toEqual([]);
  });

  test('are in no text', () => {
    const found = SOURCE_FILES.filter(
      ([file, code]) => /^words\/|\/text\//.test(file) || code.includes("'hi-Latn'"),
    ).flatMap(([file, code]) =>
      textsOf(code, file)
        .filter(([, text]) => !CODES.has(text))
        .flatMap(([, text]) => termsFor(text).map((term) => `${file}: ${text}  →  ${term}`)),
    );
    expect(found.join('\n')).toBe('');
  });
});
