import type { CityMessages } from './city/en.ts';
import type { Language } from './load.ts';

export type { CityMessages };

/** Lazy-loads the messages for the panels that change topology and load. */
export async function loadCity(language: Language): Promise<CityMessages> {
  if (language === 'hi-Latn') return (await import('./city/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./city/hi.ts')).hi;
  return (await import('./city/en.ts')).en;
}
