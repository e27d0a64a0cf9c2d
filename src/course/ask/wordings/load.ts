/**
 * Loads alternative phrasings for search entries, by entry key. They are indexed but never
 * displayed, so they keep the informal spellings that users type.
 */
import type { Language } from '../../../ui/text/load.ts';

type Wordings = Readonly<Record<string, readonly string[]>>;

const FILES: Readonly<Record<Language, () => Promise<{ readonly default: Wordings }>>> = {
  en: () => import('./en.json'),
  'hi-Latn': () => import('./hi-latn.json'),
  hi: () => import('./hi.json'),
};

export const loadSearchWordings = async (language: Language): Promise<Wordings> =>
  (await FILES[language]()).default;
