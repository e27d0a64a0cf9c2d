import type { Language } from './load.ts';
import type { BugMessages } from './bugs/en.ts';

export type { BugMessages };

/** Lazy-loads the messages about injected bugs. */
export async function loadBugMessages(language: Language): Promise<BugMessages> {
  if (language === 'hi-Latn') return (await import('./bugs/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./bugs/hi.ts')).hi;
  return (await import('./bugs/en.ts')).en;
}
