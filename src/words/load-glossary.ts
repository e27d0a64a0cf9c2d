/** The glossary's sentences: fetched when an entry or the panel is opened. */
import type { GlossaryMessages } from './glossary/en.ts';
import type { WordsLanguage } from './load.ts';

export type { GlossaryMessages };

/** Resolves to that language's sentences; rejects when their file cannot be fetched. */
export async function loadGlossary(language: WordsLanguage): Promise<GlossaryMessages> {
  if (language === 'hi-Latn') return (await import('./glossary/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./glossary/hi.ts')).hi;
  return (await import('./glossary/en.ts')).en;
}
