import type { Language } from '../../engine/internal.ts';

/**
 * Returns the first of the browser's languages that the app supports, or null. This logic must
 * match the inline script in index.html.
 */
export function preferredLanguage(languages: readonly string[]): Language | null {
  for (const tag of languages) {
    if (/^hi-Latn/i.test(tag)) return 'hi-Latn';
    const [code] = /^(?:en|hi)(?=-|$)/i.exec(tag) ?? [];
    if (code) return code.toLowerCase() as 'en' | 'hi';
  }
  return null;
}
