/** All lesson-related messages: the lesson UI, the card, lesson texts and figures. */
import type { CardMessages } from './card/en.ts';
import type { LessonUiMessages as Around } from './learn/en.ts';
import type { FigureMessages, LessonMessages } from './lessons/en.ts';
import type { Language } from './load.ts';

export interface LearnMessages extends Around, CardMessages {
  readonly lessons: LessonMessages;
  readonly figures: FigureMessages;
}

/** Lazy-loads all lesson-related messages. */
export async function loadLearn(language: Language): Promise<LearnMessages> {
  if (language === 'hi-Latn') return (await import('./learn/all-hi-latn.ts')).all;
  if (language === 'hi') return (await import('./learn/all-hi.ts')).all;
  return (await import('./learn/all-en.ts')).all;
}
