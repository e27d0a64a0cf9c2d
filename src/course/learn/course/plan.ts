/**
 * Estimates how long the course takes, and divides it into a one-week plan for interview
 * preparation.
 */
import { CHAPTERS, INTERVIEW_ITEM } from '../../content/chapters.ts';
import type { ChapterItem, CourseChapter, CourseItem } from '../../content/chapters.ts';
import type { InterviewQuestionId } from '../interview-page.tsx';

/** A section of the course overview: a chapter, or one day of the one-week plan. */
export interface CourseSection {
  readonly id: CourseChapter['id'] | 'rehearsal';
  readonly items: readonly CourseItem[];
  readonly optional: readonly ChapterItem[];
  /** Interview questions to answer aloud. */
  readonly aloud?: readonly InterviewQuestionId[];
}

/** The estimated minutes for each kind of course item, assuming half a minute per screen. */
export const MINUTES_PER_ITEM = {
  lesson: 4,
  scene: 2,
  system: 4,
  databases: 3,
  practice: 3,
  interview: 12,
};
const ALOUD_MINUTES = 2;
const SET_OF_TEN_MINUTES = 10;

/**
 * The extra interview question that the one-week plan asks in each chapter, besides the question
 * that ends the chapter.
 */
const ALSO_ALOUD: Readonly<Record<CourseChapter['id'], InterviewQuestionId>> = {
  modes: 'both',
  crdts: 'example',
  staleness: 'spanner',
  failures: 'failures',
  quorums: 'cassandra',
  theorem: 'acid',
};

/**
 * The seven days of the one-week plan: one day per chapter, and a final day to rehearse the
 * interview.
 */
export const ONE_WEEK_PLAN: readonly CourseSection[] = [
  ...CHAPTERS.map(({ id, items, interview }) => ({
    id,
    items: items.filter((item) => item !== INTERVIEW_ITEM),
    optional: [],
    aloud: [interview, ALSO_ALOUD[id]],
  })),
  { id: 'rehearsal', items: [INTERVIEW_ITEM], optional: [] },
];

export const estimatedMinutes = ({ id, items, aloud = [] }: CourseSection): number =>
  items.reduce((sum, { kind }) => sum + MINUTES_PER_ITEM[kind], 0) +
  aloud.length * ALOUD_MINUTES +
  (id === 'rehearsal' ? SET_OF_TEN_MINUTES : 0);
