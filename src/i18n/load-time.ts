import { catalogueLoader } from './datatypes/catalogue-loader.ts';

export type { FateWord, TimeMessages } from './timeline/en.ts';

/** Lazy-loads the timeline's messages. */
export const loadTime = catalogueLoader({
  en: () => import('./timeline/en.ts'),
  'hi-Latn': () => import('./timeline/hi-latn.ts'),
  hi: () => import('./timeline/hi.ts'),
});
