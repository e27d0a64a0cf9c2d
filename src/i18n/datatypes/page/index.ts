import type { Messages } from '../../en.ts';
import type { Language } from '../../../engine/internal.ts';
import type { ValueKind } from '../record.ts';
import { withOverrides } from './partly.ts';
import { termsOf } from './terms.ts';
import type { TermTemplates } from './terms.ts';

/**
 * Adapts the UI messages (`words`) to the kind of value that is stored, such as seats instead of rupees. `darkens` is
 * true if replicas refuse reads when their data is too stale.
 */
export async function wordsAbout(
  words: Messages,
  language: Language,
  name: ValueKind,
  darkens = false,
  templates: TermTemplates = {},
): Promise<Messages> {
  const { about, darkening } = await (language === 'en'
    ? import('./en.ts')
    : language === 'hi'
      ? import('./hi.ts')
      : import('./hi-latn.ts'));
  const all = withOverrides(words, about(name, termsOf(templates)));
  return darkens ? withOverrides(all, darkening) : all;
}
