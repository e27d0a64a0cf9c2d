import { catalogueLoader } from './datatypes/catalogue-loader.ts';

export type { OperationLabel, ProofMessages } from './proof/en.ts';

/** Lazy-loads the messages for the "See why" panel. */
export const loadProof = catalogueLoader({
  en: () => import('./proof/en.ts'),
  'hi-Latn': () => import('./proof/hi-latn.ts'),
  hi: () => import('./proof/hi.ts'),
});
