import type { Language } from './load.ts';
import type { ProblemMessages } from './problems/en.ts';

export type { ProblemMessages };

/** Lazy-loads the error messages for invalid links and files. */
export async function loadProblems(language: Language): Promise<ProblemMessages> {
  if (language === 'hi-Latn') return (await import('./problems/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./problems/hi.ts')).hi;
  return (await import('./problems/en.ts')).en;
}
