import { catalogueLoader } from './datatypes/catalogue-loader.ts';
import type { MeterMessages } from './meters/en.ts';

export type { MeterMessages };

/** Lazy-loads the messages for the meters' detail drawers. */
export const loadMeters = catalogueLoader({
  en: () => import('./meters/en.ts'),
  'hi-Latn': () => import('./meters/hi-latn.ts'),
  hi: () => import('./meters/hi.ts'),
});
