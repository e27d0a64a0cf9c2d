/** The sentences of the list of decisions, fetched with that panel. */
import type { DecisionMessages } from './decisions/en.ts';
import type { Language } from './load.ts';

export type { DecisionMessages };

export async function loadDecisions(language: Language): Promise<DecisionMessages> {
  if (language === 'hi-Latn') return (await import('./decisions/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./decisions/hi.ts')).hi;
  return (await import('./decisions/en.ts')).en;
}
