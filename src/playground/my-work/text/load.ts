import { catalogueLoader } from '../../../ui/text/catalogue.ts';

export const loadWorkMessages = catalogueLoader({
  en: () => import('./en.ts'),
  'hi-Latn': () => import('./hi-latn.ts'),
  hi: () => import('./hi.ts'),
});
