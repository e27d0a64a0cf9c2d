import { loadCompareMessages } from '../../i18n/compare/load.ts';
import type { CompareMessages } from '../../i18n/compare/en.ts';
import type { Load } from '../../kit/lazy.ts';

type Kit = { readonly text: CompareMessages } & typeof import('./comparison-view.tsx');

export const loadComparisonView: Load<Kit> = async (language) => {
  const [text, parts] = await Promise.all([
    loadCompareMessages(language),
    import('./comparison-view.tsx'),
  ]);
  return { text, ...parts };
};
