/** The sentences of lessons and of all around them: fetched when somebody wants to learn. */
import type { CardMessages } from './card/en.ts';
import type { LearnMessages as Around } from './learn/en.ts';
import type { FigureMessages, LessonMessages } from './lessons/en.ts';
import type { WordsLanguage } from './load.ts';

export interface LearnMessages extends Around, CardMessages {
  readonly lessons: LessonMessages;
  readonly figures: FigureMessages;
}

/** Resolves to that language's sentences; rejects when their file cannot be fetched. */
export async function loadLearn(language: WordsLanguage): Promise<LearnMessages> {
  if (language === 'hi-Latn') return (await import('./learn/all-hi-latn.ts')).all;
  if (language === 'hi') return (await import('./learn/all-hi.ts')).all;
  return (await import('./learn/all-en.ts')).all;
}
