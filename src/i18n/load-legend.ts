import type { LegendMessages } from './legend/en.ts';
import type { Language } from './load.ts';

export async function loadLegendWords(language: Language): Promise<LegendMessages> {
  if (language === 'hi-Latn') return (await import('./legend/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./legend/hi.ts')).hi;
  return (await import('./legend/en.ts')).en;
}
