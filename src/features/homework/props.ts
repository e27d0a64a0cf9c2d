import type { PuzzleMessages } from '../../content/puzzles/text/en.ts';
import type { HomeworkMessages } from '../../i18n/homework/en.ts';
import type { LessonTextContext } from '../../views/lessons/lesson-text.ts';

export interface TextProps {
  readonly text: HomeworkMessages;
  readonly lessonText: LessonTextContext;
  readonly puzzleText: PuzzleMessages;
}
