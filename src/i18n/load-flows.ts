/** The sentences about flows and the marks on their maps: fetched with the first run that has any. */
import type { FlowMessages } from './flows/en.ts';
import type { Language } from './load.ts';

export type { FlowMessages } from './flows/en.ts';

/** Rejects when their file cannot be fetched. */
export async function loadFlowWords(language: Language): Promise<FlowMessages> {
  if (language === 'hi-Latn') return (await import('./flows/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./flows/hi.ts')).hi;
  return (await import('./flows/en.ts')).en;
}
