import { catalogueLoader } from '../catalogue.ts';

export const loadProblemMessages = catalogueLoader({
  en: () => import('./en.ts'),
  'hi-Latn': () => import('./hi-latn.ts'),
  hi: () => import('./hi.ts'),
});
