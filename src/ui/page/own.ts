/** The pages of their own that kinds of systems have, by `LookedAt.own`. */
import type { LoadOwn } from '../base/about.ts';

export const loadOwn: LoadOwn = async (_name, words, language) =>
  (await import('./payments/index.ts')).paymentsPage(words, language);
