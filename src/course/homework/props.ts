import type { PuzzleMessages } from '../../whiteboard/model.ts';
import type { HomeworkMessages } from './text/en.ts';
import type { LessonTextContext } from '../lesson/views/lesson-text.ts';

export interface HomeworkTextProps {
  readonly text: HomeworkMessages;
  readonly lessonText: LessonTextContext;
  readonly puzzleText: PuzzleMessages;
}
