import type { Language } from './load.ts';
import type { JudgeMessages } from './consistency/en.ts';

export type { JudgeMessages };

/** Lazy-loads the messages for the history-checking panels. */
export async function loadJudge(language: Language): Promise<JudgeMessages> {
  if (language === 'hi-Latn') return (await import('./consistency/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./consistency/hi.ts')).hi;
  return (await import('./consistency/en.ts')).en;
}
