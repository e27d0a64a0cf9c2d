import type { InsideMessages } from './inspector/en/index.ts';
import { catalogueLoader } from './datatypes/catalogue-loader.ts';

export type { InsideMessages };

/** Lazy-loads the messages for the event log, replica inspector and model card. */
export const loadInside = catalogueLoader({
  en: () => import('./inspector/en/index.ts'),
  'hi-Latn': () => import('./inspector/hi-latn/index.ts'),
  hi: () => import('./inspector/hi/index.ts'),
});
