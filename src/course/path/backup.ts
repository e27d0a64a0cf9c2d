/**
 * Exports and imports the learner's progress in the course, for the _Export everything_ backup.
 * Progress is stored as "marks", which are small key-value entries in browser storage.
 */
import { solvedMark } from '../lesson/finished.ts';
import { NUMBERED } from '../lesson/talks.ts';
import { BUILT_IN_NAMES } from '../../app/run/systems.ts';
import type { Storage } from '../../app/state/storage.ts';
import {
  CHAPTERS,
  INTERVIEW_QUESTIONS,
  PATH,
  puzzleItem,
  systemItem,
} from '../content/chapters.ts';
import { COURSE_SCENES, itemOfLesson } from '../content/classics/guided.ts';
import { PUZZLE_IDS } from '../../whiteboard/model.ts';
import { STORIES } from '../content/stories/index.ts';
import { endedMark, finishedMark, placeMark, predictedMark, rehearsedMark } from './marks.ts';
import { COURSE_MARK, readMark, writeMark } from '../../app/persistence/marks.ts';

const MAX_MARK_LENGTH = 1000;

const allMarks = (): string[] => [
  COURSE_MARK,
  ...[
    ...PATH,
    ...CHAPTERS.flatMap(({ optional }) => [...optional]),
    ...STORIES.map(itemOfLesson),
    ...PUZZLE_IDS.map(puzzleItem),
    ...BUILT_IN_NAMES.map(systemItem),
  ].flatMap((item) => [finishedMark(item), endedMark(item), placeMark(item)]),
  ...BUILT_IN_NAMES.map(systemItem).map(predictedMark),
  ...INTERVIEW_QUESTIONS.map(rehearsedMark),
  ...[...NUMBERED, ...COURSE_SCENES].flatMap((lesson) =>
    lesson.steps.map((_, stepIndex) => solvedMark({ lesson, stepIndex })),
  ),
];

export const marksIn = (storage: Storage): Record<string, string> =>
  Object.fromEntries(
    allMarks()
      .map((mark) => [mark, readMark(storage, mark)])
      .filter(([, value]) => value),
  );

/**
 * Imports progress from a backup. It only adds missing entries and advances saved positions, so an
 * old backup cannot undo any progress.
 */
export function mergeMarks(storage: Storage, data: unknown): void {
  for (const mark of allMarks()) {
    const own = readMark(storage, mark);
    const added = (data as Record<string, unknown> | null)?.[mark];
    if (typeof added !== 'string' || added.length > MAX_MARK_LENGTH) continue;
    if (!own || (mark.startsWith('place-') && Number(added) > Number(own)))
      writeMark(storage, mark, added);
  }
}
