import type { FaultMessages } from './faults/en.ts';
import type { Language } from './load.ts';

export type { FaultMessages };

/** Lazy-loads the messages about faults. */
export async function loadFaultMessages(language: Language): Promise<FaultMessages> {
  if (language === 'hi-Latn') return (await import('./faults/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./faults/hi.ts')).hi;
  return (await import('./faults/en.ts')).en;
}
