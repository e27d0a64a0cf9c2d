/**
 * Creates and restores a learner's attempt (a sitting) at the three questions that end a chapter.
 * The seed and the answers are stored, so that after a reload the learner continues with the next
 * question.
 */
import { practiceItem } from '../../content/chapters.ts';
import type { CourseChapter } from '../../content/chapters.ts';
import { markReachedEnd, resumeIndexStorageKey } from '../../path/marks.ts';
import { readProgressMark, writeProgressMark } from '../../../app/persistence/marks.ts';
import { tryOrNull } from '../../../app/my-work/library.ts';
import type { Storage } from '../../../app/state/storage.ts';
import { generateChapterSet, newSetNumber } from './set.ts';
import type { ChapterTopics } from './set.ts';
import { createQuizController, withAnswer } from './sitting.ts';
import type { QuizAnswer, QuizController } from './sitting.ts';

interface SavedSitting {
  readonly seed: number;
  /**
   * The version of the chapter's list of question topics. If it is absent, the attempt uses the
   * topics in `FIRST_EDITION`.
   */
  readonly edition?: number;
  readonly answers: readonly QuizAnswer[];
  readonly chosen?: string;
}

const EDITION = 2;

/**
 * The original topics of each chapter whose topics have since changed. A saved attempt stores a
 * seed instead of its questions. An old attempt therefore needs the original topics to generate the
 * same questions again.
 */
const FIRST_EDITION: Partial<Record<CourseChapter['id'], ChapterTopics>> = {
  modes: [
    ['majority', 'refuse'],
    ['repair', 'always ap'],
    ['product', 'always'],
  ],
  crdts: [
    ['merge', 'likes'],
    ['product', 'likes'],
    ['repair', 'always ap'],
  ],
  theorem: [
    ['read', 'boards'],
    ['product', 'refuse'],
    ['survive', 'quorum'],
  ],
};

function sittingAt(storage: Storage, chapter: CourseChapter, saved: SavedSitting): QuizController {
  const { seed, edition } = saved;
  const topics = (edition === undefined && FIRST_EDITION[chapter.id]) || chapter.questions;
  const item = practiceItem(chapter.id);
  const control = createQuizController(storage);
  control.start(generateChapterSet({ questions: topics }, seed), null);
  control.store.setState(saved.answers.reduce(withAnswer, control.store.getState()!));
  control.next();
  control.choose(saved.chosen);
  control.store.subscribe((sitting) => {
    const { answers, chosen, questions, size } = sitting!;
    writeProgressMark(
      storage,
      resumeIndexStorageKey(item),
      JSON.stringify({ seed, edition, answers, chosen }),
    );
    // The learner passes if every second try was right. The first `size` answers are first tries. A
    // wrong first try appends another question as a second try, so all later answers are second
    // tries.
    const isEarned = answers.slice(size).every(({ isRight }) => isRight);
    if (answers.length === questions.length) markReachedEnd(storage, item, isEarned);
  });
  return control;
}

export const startChapterQuiz = (storage: Storage, chapter: CourseChapter): QuizController =>
  sittingAt(storage, chapter, { seed: newSetNumber(), edition: EDITION, answers: [] });

/**
 * Restores the learner's saved attempt at the chapter's questions. Returns null if nothing is
 * stored, or if the stored data is damaged.
 */
export const restoreChapterQuiz = (
  storage: Storage,
  chapter: CourseChapter,
): QuizController | null =>
  tryOrNull(() => {
    const saved: SavedSitting = JSON.parse(
      readProgressMark(storage, resumeIndexStorageKey(practiceItem(chapter.id))) ?? '',
    );
    return Number.isInteger(saved.seed) ? sittingAt(storage, chapter, saved) : null;
  });
