/**
 * A language in which a system's text can be written. `hi-Latn` is Hinglish: Hindi in the Latin
 * script.
 */
export type Language = 'en' | 'hi-Latn' | 'hi';

/**
 * A system's text templates, by key. A placeholder `{name}` is replaced by the value of the reading
 * `name`, a number measured from the run.
 */
export type SystemText = Readonly<Record<string, string>>;

/**
 * Matches a placeholder in a text template:
 * - `{reading}` shows the value of that reading.
 * - `{reading|one|other}` adds a singular or plural noun to the value.
 * - `{reading|named}` adds the names of the request results that the reading counts.
 */
export const PLACEHOLDER_PATTERN = /\{([^{}|]+)(?:\|([^{}|]*)\|([^{}|]*)|\|(named))?\}/g;

export const readingsInTemplate = (template: string): string[] =>
  [...template.matchAll(PLACEHOLDER_PATTERN)].map(([, name]) => name!);

/** The order in which other languages are tried if a translation is missing. */
const FALLBACKS: readonly Language[] = ['en', 'hi-Latn', 'hi'];

/** Returns a system file's text in `language`. Missing sentences fall back to other languages. */
export function systemTextInLanguage(
  texts: Partial<Record<Language, SystemText>> | undefined,
  language: Language,
): SystemText {
  const weakestFirst = [language, ...FALLBACKS].toReversed();
  return Object.fromEntries(
    weakestFirst.flatMap((candidate) => Object.entries(texts?.[candidate] ?? {})),
  );
}
