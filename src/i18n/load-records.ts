import type { Language } from './load.ts';
import type { RecordMessages } from './history-io/en.ts';

export type { RecordMessages };

/** Lazy-loads the messages about imported histories. */
export async function loadRecords(language: Language): Promise<RecordMessages> {
  if (language === 'hi-Latn') return (await import('./history-io/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./history-io/hi.ts')).hi;
  return (await import('./history-io/en.ts')).en;
}
