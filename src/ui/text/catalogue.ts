import type { ValueSubject } from './datatypes/record.ts';
import type { Language } from './load.ts';

/**
 * A translation module. Normally it exports its messages as `en`, `hiLatn` or `hi`. If the messages
 * depend on the kind of stored value, such as rupees or seats, it exports a function `forValueKind`
 * that builds them.
 */
type CatalogueFile<T> =
  | { readonly forValueKind: (subject: ValueSubject) => T }
  | { readonly forValueKind?: never; readonly en: T }
  | { readonly forValueKind?: never; readonly hiLatn: T }
  | { readonly forValueKind?: never; readonly hi: T };

/**
 * Creates a function that loads a catalogue in one language at a time, so that each language is a
 * separate chunk. The `__NO_SIDE_EFFECTS__` annotation lets the bundler drop unused loaders.
 */
/* @__NO_SIDE_EFFECTS__ */
export function catalogueLoader<T>(
  files: Readonly<Record<Language, () => Promise<CatalogueFile<T>>>>,
) {
  return async (language: Language, subject: ValueSubject = 'rupees'): Promise<T> => {
    const file = await files[language]();
    if (file.forValueKind) return file.forValueKind(subject);
    return 'en' in file ? file.en : 'hi' in file ? file.hi : file.hiLatn;
  };
}
