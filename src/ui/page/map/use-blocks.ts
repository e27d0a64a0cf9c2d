import { loadBlockWords } from '../../../i18n/catalogues.ts';
import type { Language } from '../../../i18n/load.ts';
import { useApp } from '../../base/context.ts';
import { useLazy } from '../../base/lazy.ts';

async function load(language: Language) {
  const [code, says] = await Promise.all([import('./blocks.tsx'), loadBlockWords(language)]);
  return { ...code, says };
}

/** The code and text that draw blocks. Null until loaded, and while the service on the map has none. */
export function useBlocks() {
  const hasBlocks = useApp(({ slice }) => slice.blockTree !== undefined);
  const loaded = useLazy(hasBlocks ? load : null);
  return hasBlocks ? loaded : null;
}
