/**
 * Defines the chapters of the course and the order of their items. The file holds only ids, so that
 * a page can find the next item without loading the lessons.
 */

/** One required entry of the course, such as a lesson or a set of practice questions. */
export interface CourseItem {
  readonly kind: 'lesson' | 'scene' | 'system' | 'databases' | 'practice' | 'interview';
  /** The id of the lesson, scene or system. For a `practice` item, it is the id of the chapter. */
  readonly id: string;
}

/**
 * An item in a chapter: a course item or a puzzle. Puzzles are always optional, so that the learner
 * can finish the course by pressing only the main button.
 */
export type ChapterItem = CourseItem | { readonly kind: 'puzzle'; readonly id: string };

const lesson = (id: string): CourseItem => ({ kind: 'lesson', id });
const scene = (id: string): CourseItem => ({ kind: 'scene', id });
export const systemItem = (id: string): CourseItem => ({ kind: 'system', id });
const linkTo = ({ system }: { readonly system: string }): CourseItem => systemItem(system);
export const practiceItem = (id: string): CourseItem => ({ kind: 'practice', id });
export const puzzleItem = (id: string): ChapterItem => ({ kind: 'puzzle', id });
export const REAL_DATABASES_ITEM: CourseItem = { kind: 'databases', id: 'settings' };
export const INTERVIEW_ITEM: CourseItem = { kind: 'interview', id: 'questions' };

/** The ids of the interview questions, in the order in which the interview page shows them. */
export const INTERVIEW_QUESTIONS = [
  'example',
  'shop',
  'eventual',
  'both',
  'acid',
  'cassandra',
  'overlap',
  'pacelc',
  'timeout',
  'failures',
  'spanner',
  'proof',
] as const;

/**
 * The chapters in order. Links identify a chapter by its number.
 *
 * `questions` lists the chapter's practice questions as [kind, topic] pairs. A topic is a lesson
 * id, optionally followed by a consistency mode. The topic '' stands for any topic. `interview` is
 * the id of the chapter's interview question.
 */
export const CHAPTERS = [
  {
    id: 'modes',
    interview: 'shop',
    items: [
      lesson('refuse'),
      lesson('always'),
      linkTo({ system: 'flipkart' }),
      practiceItem('modes'),
    ],
    optional: [puzzleItem('stale-read')],
    questions: [
      ['majority', 'refuse'],
      ['lost', 'always'],
      ['product', 'always'],
    ],
  },
  {
    id: 'crdts',
    interview: 'eventual',
    items: [lesson('likes'), linkTo({ system: 'monsoon-2023' }), practiceItem('crdts')],
    optional: [],
    questions: [
      ['merge', 'likes'],
      ['product', ''],
      ['lost', 'always'],
    ],
  },
  {
    id: 'staleness',
    interview: 'pacelc',
    items: [
      lesson('boards'),
      scene('match-result'),
      lesson('sunny'),
      linkTo({ system: 'delivery' }),
      practiceItem('staleness'),
    ],
    optional: [puzzleItem('new-then-old')],
    questions: [
      ['read', 'boards'],
      ['latency', 'sunny cp'],
      ['read', 'refuse'],
    ],
  },
  {
    id: 'failures',
    interview: 'timeout',
    items: [
      lesson('pending'),
      lesson('down'),
      scene('election'),
      linkTo({ system: 'bank' }),
      practiceItem('failures'),
    ],
    optional: [
      puzzleItem('lost-write'),
      scene('two-leaders'),
      scene('split-vote'),
      scene('figure-8'),
    ],
    questions: [
      ['timeout', 'pending'],
      ['retry', 'pending'],
      ['crash', 'down'],
    ],
  },
  {
    id: 'quorums',
    interview: 'overlap',
    items: [
      lesson('quorum'),
      lesson('lock'),
      scene('strict-quorum'),
      linkTo({ system: 'cassandra-india' }),
      practiceItem('quorums'),
    ],
    optional: [puzzleItem('spend-twice')],
    questions: [
      ['quorum', 'quorum'],
      ['overlap', 'quorum'],
      ['race', 'lock'],
    ],
  },
  {
    id: 'theorem',
    interview: 'proof',
    items: [
      lesson('beat'),
      linkTo({ system: 'whatif' }),
      REAL_DATABASES_ITEM,
      practiceItem('theorem'),
      INTERVIEW_ITEM,
    ],
    optional: [puzzleItem('raft-read'), scene('proof')],
    questions: [
      ['read', 'boards'],
      ['product', ''],
      ['survive', 'quorum'],
    ],
  },
] as const;

export type CourseChapter = (typeof CHAPTERS)[number];

/** All required items of the course, in order. */
export const COURSE_PATH: readonly CourseItem[] = CHAPTERS.flatMap(({ items }) => items);

/**
 * Returns the storage key for the learner's progress on an item. The key is `kind-id`, except for
 * lessons and scenes. Their key is the id alone, because users' browsers have already stored
 * progress under it.
 */
export const courseItemKey = ({ kind, id }: ChapterItem): string =>
  kind === 'lesson' || kind === 'scene' ? id : `${kind}-${id}`;

/** Returns the item's index in `COURSE_PATH`, or -1 if it is not there. */
export const indexInCourse = (item: ChapterItem): number =>
  COURSE_PATH.findIndex((candidate) => courseItemKey(candidate) === courseItemKey(item));

/**
 * Returns the number of the item's chapter, counted from 1, or 0 if the item is not a required part
 * of the course.
 */
export const chapterNumberOf = (item: CourseItem): number =>
  CHAPTERS.findIndex(({ items }) =>
    items.some((candidate) => courseItemKey(candidate) === courseItemKey(item)),
  ) + 1;

/**
 * Returns the chapter that a query string such as `?learn=chapter-3` or `?practice=chapter-3`
 * names.
 */
export function chapterFromQuery(
  search: string,
  page: 'learn' | 'practice',
): CourseChapter | undefined {
  const value = new URLSearchParams(search).get(page) ?? '';
  return CHAPTERS[Number(/^chapter-(\d)$/i.exec(value)?.[1]) - 1];
}
