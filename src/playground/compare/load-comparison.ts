import { loadCompareMessages } from '../../ui/compare/text/load.ts';
import type { CompareMessages } from '../../ui/compare/text/en.ts';
import type { ChunkLoader } from '../../ui/kit/lazy.ts';

type ComparisonModule = { readonly text: CompareMessages } & typeof import('./comparison-view.tsx');

export const loadComparisonView: ChunkLoader<ComparisonModule> = async (language) => {
  const [text, parts] = await Promise.all([
    loadCompareMessages(language),
    import('./comparison-view.tsx'),
  ]);
  return { text, ...parts };
};
