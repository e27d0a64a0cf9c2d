import { catalogueLoader } from '../../../../ui/text/catalogue.ts';
import type { Language } from '../../../../ui/text/load.ts';

export const loadLessonText = catalogueLoader({
  en: () => import('./all-en.ts'),
  'hi-Latn': () => import('./all-hi-latn.ts'),
  hi: () => import('./all-hi.ts'),
});

/**
 * Loads the lesson texts together with the texts of the answers to common questions, which ordinary
 * lessons do not need.
 */
export const loadLessonTextWithAnswers = async (language: Language) =>
  (await import('./answers.ts')).withAnswerTexts(await loadLessonText(language), language);
