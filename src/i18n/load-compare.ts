import { catalogueLoader } from './datatypes/catalogue-loader.ts';

export type { ComparedDifferences, CompareMessages } from './compare/en.ts';

/** Lazy-loads the messages for the side-by-side comparison. */
export const loadCompareMessages = catalogueLoader({
  en: () => import('./compare/en.ts'),
  'hi-Latn': () => import('./compare/hi-latn.ts'),
  hi: () => import('./compare/hi.ts'),
});
