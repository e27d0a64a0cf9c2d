import type { EditorMessages } from './editor/en.ts';
import type { Language } from './load.ts';

export type { EditorMessages };

/** Lazy-loads the scenario editor's messages. */
export async function loadEditor(language: Language): Promise<EditorMessages> {
  if (language === 'hi-Latn') return (await import('./editor/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./editor/hi.ts')).hi;
  return (await import('./editor/en.ts')).en;
}
