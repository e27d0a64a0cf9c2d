/** The pages of their own that kinds of systems have, by `LookedAt.own`. */
import type { LoadOwn } from '../base/about.ts';

export const loadOwn: LoadOwn = async (name, words, language) =>
  name === 'bill'
    ? (await import('./bill/index.ts')).billPage(words, language)
    : (await import('./payments/index.ts')).paymentsPage(words, language);
