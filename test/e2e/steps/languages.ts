import type { Page } from '@playwright/test';
import { en } from '../../../src/i18n/en.ts';
import type { Messages } from '../../../src/i18n/en.ts';
import { hiLatn } from '../../../src/i18n/hi-latn.ts';
import { hi } from '../../../src/i18n/hi.ts';
import type { Language } from '../../../src/i18n/load.ts';

export const CATALOGUES: Readonly<Record<Language, Messages>> = {
  en,
  'hi-Latn': hiLatn,
  hi,
};

/** Stores a language preference before the page loads. It overrides the language in a share link. */
export const presetLanguage = (
  page: Page,
  language: Language,
  openingSeen: boolean,
): Promise<unknown> =>
  page.addInitScript(
    (stored) => (localStorage['cap-local'] = stored),
    JSON.stringify({ language, openingSeen }),
  );
