import { catalogueLoader } from '../catalogue.ts';

export const loadInspectorMessages = catalogueLoader({
  en: () => import('./en/index.ts'),
  'hi-Latn': () => import('./hi-latn/index.ts'),
  hi: () => import('./hi/index.ts'),
});
