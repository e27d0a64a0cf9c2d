import { catalogueLoader } from './datatypes/catalogue-loader.ts';
import type { PanelMessages } from './panels/en.ts';

export type { PanelMessages };

/** Lazy-loads the messages for the About and Keys panels. */
export const loadPanels = catalogueLoader({
  en: () => import('./panels/en.ts'),
  'hi-Latn': () => import('./panels/hi-latn.ts'),
  hi: () => import('./panels/hi.ts'),
});
