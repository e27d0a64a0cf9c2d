import { catalogueLoader } from './datatypes/catalogue-loader.ts';
import type { PresenterMessages } from './presenter/en.ts';

export type { PresenterMessages };
export type { DailyPrice } from './price/en.ts';

/** Lazy-loads the messages for presenter view. */
export const loadPresenterMessages = catalogueLoader({
  en: () => import('./presenter/en.ts'),
  'hi-Latn': () => import('./presenter/hi-latn.ts'),
  hi: () => import('./presenter/hi.ts'),
});
