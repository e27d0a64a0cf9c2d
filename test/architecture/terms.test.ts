import { describe, expect, test } from 'vitest';
import { SOURCE_FILES, textsOf } from './texts.ts';

/** Each entry: a retired wording, its replacement, and an example that must be flagged. */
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
    // "Copy" is allowed as a verb and in the definitions of replica and linearizable.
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

/** Released machine-readable codes that contain a retired word. They cannot be renamed, so the check skips them. */
const CODES = new Set(['too-many-copies']);

const termsFor = (text: string): string[] =>
  RETIRED.filter(([wording]) => wording.test(text)).map(([, term]) => term);

describe('the check for outdated terms in user-visible text', () => {
  test.each(RETIRED)('detects each outdated term in a sample text: %s', (_, term, planted) => {
    expect(termsFor(planted)).toContain(term);
  });

  test('allows the otherwise banned word “copy” in a sentence that defines a term', () => {
    expect(
      termsFor('Linearizable: as if there were one copy. A replica is a copy of the data.'),
    ).toEqual([]);
  });

  test('finds no outdated term in any of the app’s text', () => {
    const found = SOURCE_FILES.filter(
      ([file, code]) => /^i18n\/|\/text\//.test(file) || code.includes("'hi-Latn'"),
    ).flatMap(([file, code]) =>
      textsOf(code, file)
        .filter(([, text]) => !CODES.has(text))
        .flatMap(([, text]) => termsFor(text).map((term) => `${file}: ${text}  →  ${term}`)),
    );
    expect(found.join('\n')).toBe('');
  });
});
