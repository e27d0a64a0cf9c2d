import { catalogueLoader } from './datatypes/catalogue-loader.ts';
import type { SpaceTimeMessages } from './space-time/en.ts';

export type { SpaceTimeMessages };

/** Lazy-loads the space-time diagram's messages. */
export const loadSpaceTime = catalogueLoader({
  en: () => import('./space-time/en.ts'),
  'hi-Latn': () => import('./space-time/hi-latn.ts'),
  hi: () => import('./space-time/hi.ts'),
});
