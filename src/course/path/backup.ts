/**
 * Exports and imports the learner's progress in the course, for the _Export everything_ backup.
 * Progress is stored as "marks", which are small key-value entries in browser storage.
 */
import { solvedStepKey } from '../lesson/finished.ts';
import { SELF_STUDY_LESSONS } from '../lesson/talks.ts';
import { BUILT_IN_SCENARIO_NAMES } from '../../app/run/systems.ts';
import type { Storage } from '../../app/state/storage.ts';
import {
  CHAPTERS,
  INTERVIEW_QUESTIONS,
  COURSE_PATH,
  puzzleItem,
  systemItem,
} from '../content/chapters.ts';
import { GUIDED_SCENES, courseItemOfLesson } from '../content/classics/guided.ts';
import { PUZZLE_IDS } from '../../whiteboard/model.ts';
import { WHITEBOARD_STORIES } from '../content/stories/index.ts';
import {
  endedStorageKey,
  finishedStorageKey,
  resumeIndexStorageKey,
  predictedStorageKey,
  rehearsedStorageKey,
} from './marks.ts';
import {
  LAST_COURSE_ITEM_MARK,
  readProgressMark,
  writeProgressMark,
} from '../../app/persistence/marks.ts';

const MAX_MARK_LENGTH = 1000;

const allMarks = (): string[] => [
  LAST_COURSE_ITEM_MARK,
  ...[
    ...COURSE_PATH,
    ...CHAPTERS.flatMap(({ optional }) => [...optional]),
    ...WHITEBOARD_STORIES.map(courseItemOfLesson),
    ...PUZZLE_IDS.map(puzzleItem),
    ...BUILT_IN_SCENARIO_NAMES.map(systemItem),
  ].flatMap((item) => [
    finishedStorageKey(item),
    endedStorageKey(item),
    resumeIndexStorageKey(item),
  ]),
  ...BUILT_IN_SCENARIO_NAMES.map(systemItem).map(predictedStorageKey),
  ...INTERVIEW_QUESTIONS.map(rehearsedStorageKey),
  ...[...SELF_STUDY_LESSONS, ...GUIDED_SCENES].flatMap((lesson) =>
    lesson.steps.map((_, stepIndex) => solvedStepKey({ lesson, stepIndex })),
  ),
];

export const exportProgressMarks = (storage: Storage): Record<string, string> =>
  Object.fromEntries(
    allMarks()
      .map((mark) => [mark, readProgressMark(storage, mark)])
      .filter(([, value]) => value),
  );

/**
 * Imports progress from a backup. It only adds missing entries and advances saved positions, so an
 * old backup cannot undo any progress.
 */
export function importProgressMarks(storage: Storage, data: unknown): void {
  for (const mark of allMarks()) {
    const own = readProgressMark(storage, mark);
    const added = (data as Record<string, unknown> | null)?.[mark];
    if (typeof added !== 'string' || added.length > MAX_MARK_LENGTH) continue;
    if (!own || (mark.startsWith('place-') && Number(added) > Number(own)))
      writeProgressMark(storage, mark, added);
  }
}
