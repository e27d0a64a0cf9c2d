import { catalogueLoader } from '../../../../ui/text/catalogue.ts';

/** Loads the texts of the page that compares consistency levels. */
export const loadDecideText = catalogueLoader({
  en: () => import('./en.ts'),
  'hi-Latn': () => import('./hi-latn.ts'),
  hi: () => import('./hi.ts'),
});
