import { catalogueLoader } from '../../../i18n/catalogue.ts';

export const loadLearn = catalogueLoader({
  en: () => import('./all-en.ts'),
  'hi-Latn': () => import('./all-hi-latn.ts'),
  hi: () => import('./all-hi.ts'),
});
