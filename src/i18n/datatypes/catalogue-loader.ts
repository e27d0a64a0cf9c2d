/** Lazy-loads a catalogue for a language and a kind of value, by default money. */
import type { Language } from '../language.ts';
import type { ValueKind } from './record.ts';

type File<T> = () => Promise<{ readonly about: (name: ValueKind) => T }>;

/** Builds a loader from one dynamic import per language. The loader rejects if its import fails. */
export const catalogueLoader =
  <T>(files: Readonly<Record<Language, File<T>>>) =>
  async (language: Language, name: ValueKind = 'rupees'): Promise<T> =>
    (await files[language]()).about(name);
