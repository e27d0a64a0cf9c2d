import type { Language } from './load.ts';
import type { TunableMessages } from './tunable/en.ts';

export type { TunableMessages };

/** Lazy-loads the quorum settings panel's messages. */
export async function loadTunable(language: Language): Promise<TunableMessages> {
  if (language === 'hi-Latn') return (await import('./tunable/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./tunable/hi.ts')).hi;
  return (await import('./tunable/en.ts')).en;
}
