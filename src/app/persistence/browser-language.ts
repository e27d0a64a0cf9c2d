import type { Language } from '../../engine/internal.ts';

/** The first supported browser language, or null. Must match the inline script in index.html. */
export function preferredLanguage(languages: readonly string[]): Language | null {
  for (const tag of languages) {
    if (/^hi-Latn/i.test(tag)) return 'hi-Latn';
    const [spoken] = /^(?:en|hi)(?=-|$)/i.exec(tag) ?? [];
    if (spoken) return spoken.toLowerCase() as 'en' | 'hi';
  }
  return null;
}
