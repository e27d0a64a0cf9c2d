/** The sentences of a system's choice row, scoreboard and cases. */
import type { ControlMessages } from './controls/en.ts';
import type { Language } from './language.ts';

export type { ControlMessages };

/** Resolves to that language's sentences; rejects when their file cannot be fetched. */
export async function loadControls(language: Language): Promise<ControlMessages> {
  if (language === 'hi-Latn') return (await import('./controls/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./controls/hi.ts')).hi;
  return (await import('./controls/en.ts')).en;
}
