import type { Language } from '../../../engine/internal.ts';
import { preloadChunk } from '../../../ui/kit/lazy.ts';
import type { ValueSubject } from '../../../ui/text/datatypes/record.ts';
import { loadStoryMessages } from './text/load.ts';

/** Loads the components that a system's page puts around the map: its side column and bottom bar. */
export async function loadSystemStage(language: Language, subject?: ValueSubject) {
  const [stage] = await Promise.all([
    import('./system-stage.tsx'),
    preloadChunk(loadStoryMessages, language, subject),
  ]);
  return { Column: stage.Column, Bar: stage.Bar };
}
