/** A system's text templates. A placeholder `{name}` is replaced by the value of the metric `name`. */
export type Language = 'en' | 'hi-Latn' | 'hi';

export type SystemText = Readonly<Record<string, string>>;

/**
 * Matches `{metric}`; `{metric|one|other}`, which adds a singular or plural noun to the value; or `{metric|named}`, which
 * adds the names of the results that it counts.
 */
export const PLACEHOLDER = /\{([^{}|]+)(?:\|([^{}|]*)\|([^{}|]*)|\|(named))?\}/g;

export const readingsInTemplate = (template: string): string[] =>
  [...template.matchAll(PLACEHOLDER)].map(([, name]) => name!);

/** Fallback order for a missing translation. */
const FALLBACKS: readonly Language[] = ['en', 'hi-Latn', 'hi'];

/** A system file's text in `language`. Missing sentences fall back to other languages. */
export function textIn(
  texts: Partial<Record<Language, SystemText>> | undefined,
  language: Language,
): SystemText {
  const weakestFirst = [language, ...FALLBACKS].toReversed();
  return Object.fromEntries(weakestFirst.flatMap((one) => Object.entries(texts?.[one] ?? {})));
}
