import type { CapMessages } from './cap/en.ts';
import type { Language } from './load.ts';

export type { CapMessages };

/** Lazy-loads the messages that explain C, A and P. */
export async function loadCap(language: Language): Promise<CapMessages> {
  if (language === 'hi-Latn') return (await import('./cap/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./cap/hi.ts')).hi;
  return (await import('./cap/en.ts')).en;
}
