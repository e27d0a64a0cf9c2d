import type { Messages } from '../../en.ts';
import type { Language } from '../../../../engine/internal.ts';
import type { ValueSubject } from '../record.ts';
import { withOverrides } from './partly.ts';

const FILES = {
  en: () => import('./en.ts'),
  'hi-Latn': () => import('./hi-latn.ts'),
  hi: () => import('./hi.ts'),
};

/**
 * Loads a function that rewords the page's messages for a kind of value, such as seats instead of
 * rupees. That function takes a flag `boundsStaleness`, which must be true if replicas refuse reads
 * when their data is too stale.
 */
export async function loadRewording(language: Language) {
  const { forValueKind, boundedStalenessOverrides } = await FILES[language]();
  return (words: Messages, subject: ValueSubject, boundsStaleness = false): Messages => {
    if (subject === 'rupees') return { ...words, subject };
    const all = withOverrides({ ...words, subject }, forValueKind(subject));
    return boundsStaleness ? withOverrides(all, boundedStalenessOverrides) : all;
  };
}
