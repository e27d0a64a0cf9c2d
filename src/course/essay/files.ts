import type { Language } from '../../ui/text/load.ts';

/**
 * The file name of the standalone essay page in each language, relative to the site's cap/ folder.
 */
export const ESSAY_FILE_NAMES: Readonly<Record<Language, string>> = {
  en: '',
  'hi-Latn': 'hinglish.html',
  hi: 'hindi.html',
};
