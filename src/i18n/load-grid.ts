/** The sentences of the grid, fetched with that panel. */
import type { GridMessages } from './grid/en.ts';
import type { Language } from './load.ts';

export type { GridMessages };

export async function loadGrid(language: Language): Promise<GridMessages> {
  if (language === 'hi-Latn') return (await import('./grid/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./grid/hi.ts')).hi;
  return (await import('./grid/en.ts')).en;
}
