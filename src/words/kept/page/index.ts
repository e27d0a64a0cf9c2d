/** The page's catalogue about what is no money. */
import type { Messages } from '../../en.ts';
import type { WordsLanguage } from '../../language.ts';
import type { KeptName } from '../record.ts';
import { withThose } from './partly.ts';
import { termsOf } from './terms.ts';
import type { TermTemplates } from './terms.ts';

/** `darkens`: it answers only as long as what it knows is new enough. Rejects when its sentences cannot be fetched. */
export async function wordsAbout(
  words: Messages,
  language: WordsLanguage,
  name: KeptName,
  darkens = false,
  templates: TermTemplates = {},
): Promise<Messages> {
  const { about, darkening } = await (language === 'en'
    ? import('./en.ts')
    : language === 'hi'
      ? import('./hi.ts')
      : import('./hi-latn.ts'));
  const all = withThose(words, about(name, termsOf(templates)));
  return darkens ? withThose(all, darkening) : all;
}
