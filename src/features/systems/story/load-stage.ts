import type { Language } from '../../../engine/internal.ts';
import { loadStoryMessages } from './text/load.ts';

export async function loadSystemStage(language: Language) {
  const [{ SystemStage }, text] = await Promise.all([
    import('./system-stage.tsx'),
    loadStoryMessages(language),
  ]);
  return { SystemStage, text };
}
