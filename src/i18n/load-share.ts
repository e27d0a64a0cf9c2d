import { catalogueLoader } from './datatypes/catalogue-loader.ts';
import type { ShareMessages } from './share/en.ts';

export type { ShareMessages };

/** Lazy-loads the messages for sharing and export. */
export const loadShare = catalogueLoader({
  en: () => import('./share/en.ts'),
  'hi-Latn': () => import('./share/hi-latn.ts'),
  hi: () => import('./share/hi.ts'),
});
