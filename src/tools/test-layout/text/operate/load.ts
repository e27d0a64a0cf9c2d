import { catalogueLoader } from '../../../../ui/text/catalogue.ts';

/** Loads the texts of the operator's tools: the incident monitor and the failure tests. */
export const loadOperateText = catalogueLoader({
  en: () => import('./en.ts'),
  'hi-Latn': () => import('./hi-latn.ts'),
  hi: () => import('./hi.ts'),
});
