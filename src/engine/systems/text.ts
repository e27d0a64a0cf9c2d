/** A system's sentences: templates by key, in which `{name}` stands for the value of a reading. */
export type Language = 'en' | 'hi-Latn' | 'hi';

export type SystemText = Readonly<Record<string, string>>;

/** `{reading}`, or `{reading|one|other}` for the value followed by a noun in the right number. */
export const PLACEHOLDER = /\{([^{}|]+)(?:\|([^{}|]*)\|([^{}|]*))?\}/g;

/** The names of the readings that a template shows. */
export const readingsIn = (template: string): string[] =>
  [...template.matchAll(PLACEHOLDER)].map(([, name]) => name!);

/** Loads `NAME/text/LANGUAGE.ts`. Rejects if there is no such built-in system. */
export async function loadText(name: string, language: Language): Promise<SystemText> {
  const file = language.toLowerCase();
  return ((await import(`./${name}/text/${file}.ts`)) as { text: SystemText }).text;
}

/** The order in which languages stand in for a missing one. */
const FALLBACKS: readonly Language[] = ['en', 'hi-Latn', 'hi'];

/** A file's text for a reader. A sentence that it lacks in their language comes from another. */
export function textIn(
  texts: Partial<Record<Language, SystemText>> | undefined,
  language: Language,
): SystemText {
  const weakestFirst = [language, ...FALLBACKS].toReversed();
  return Object.fromEntries(weakestFirst.flatMap((one) => Object.entries(texts?.[one] ?? {})));
}
