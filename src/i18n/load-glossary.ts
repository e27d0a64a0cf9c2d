import type { GlossaryMessages } from './glossary/en.ts';
import type { Language } from './load.ts';

export type { GlossaryMessages };

export async function loadGlossary(language: Language): Promise<GlossaryMessages> {
  if (language === 'hi-Latn') return (await import('./glossary/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./glossary/hi.ts')).hi;
  return (await import('./glossary/en.ts')).en;
}
