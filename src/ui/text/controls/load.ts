import { catalogueLoader } from '../catalogue.ts';

export const loadControlMessages = catalogueLoader({
  en: () => import('./en.ts'),
  'hi-Latn': () => import('./hi-latn.ts'),
  hi: () => import('./hi.ts'),
});
