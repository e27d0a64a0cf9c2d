/** Plans for classroom talks: the built-in lesson steps that each talk covers, in order. */
import { findAnswerByLessonId, lessonOfAnswer } from '../content/answers/list.ts';
import { CLASSIC_SCENES } from '../content/classics/index.ts';
import { LESSONS } from '../content/lessons/index.ts';
import type { ScriptedAnswer } from '../content/answers/list.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import { GUIDED_SCENES } from '../content/classics/guided.ts';
import { RECORDINGS_LESSON } from '../content/lessons/recordings.ts';
import { WHITEBOARD_STORIES } from '../content/stories/index.ts';

/** The lengths of the available talks, in minutes. */
export const TALK_LENGTHS_MINUTES = [10, 20, 45] as const;

/** The id of the step that closes every talk. */
export const TALK_END_STEP_ID = 'talk-end';

export const builtInLesson = (id: string): Lesson | undefined => {
  const answer = findAnswerByLessonId(id);
  if (answer) return lessonOfAnswer(answer);
  return [
    ...LESSONS,
    ...CLASSIC_SCENES,
    ...GUIDED_SCENES,
    ...WHITEBOARD_STORIES,
    RECORDINGS_LESSON,
  ].find((lesson) => lesson.id === id);
};

/**
 * Returns the `ScriptedAnswer` that the lesson plays, or undefined if it plays none. An `ScriptedAnswer` is a
 * built-in demonstration of a common question, a safeguard, a bug or a database.
 */
export const scriptedAnswerOf = (lesson: Lesson): ScriptedAnswer | undefined =>
  builtInLesson(lesson.id) === lesson ? findAnswerByLessonId(lesson.id) : undefined;

/**
 * Returns true if the lesson ends with a "Try it yourself" button, as answers to questions and
 * whiteboard stories do.
 */
export const endsWithTryItYourself = (lesson: Lesson): boolean =>
  scriptedAnswerOf(lesson) !== undefined || WHITEBOARD_STORIES.includes(lesson);

/**
 * The lessons listed for self-study. Excludes the lesson `story`, which repeats the app's
 * first-visit introduction for classroom use.
 */
export const SELF_STUDY_LESSONS: readonly Lesson[] = LESSONS.filter(({ id }) => id !== 'story');

/**
 * Returns true for a built-in lesson that is not one of the main lessons. Examples are whiteboard
 * stories and answers to questions. The steps of such a lesson add no history entries, so the
 * browser's Back button leaves the lesson at once.
 */
export const isShortLesson = (lesson: Lesson): boolean =>
  builtInLesson(lesson.id) === lesson && !LESSONS.includes(lesson);

/**
 * The teacher's plan for a talk, with one row per segment. `minutes` has the segment's duration in
 * each of the three talks, which last 10, 20 and 45 minutes (`TALK_LENGTHS_MINUTES`). A duration of
 * 0 skips the segment.
 *
 * If a segment has a step that draws a conclusion from an exercise, it must include that exercise
 * too. The presenter then plays the exercise's solution with the remote.
 */
export const TALK_PLAN = [
  { id: 'intro', lesson: null, steps: [], minutes: [1, 2, 2] },
  { id: 'cut', lesson: 'story', steps: [0, 1], minutes: [2, 2, 3] },
  { id: 'pay', lesson: 'story', steps: [2], minutes: [2, 2, 3] },
  { id: 'repair', lesson: 'story', steps: [3, 4, 5], minutes: [2, 2, 4] },
  { id: 'election', lesson: 'election-guided', steps: [0, 1, 2, 3, 4], minutes: [0, 0, 4] },
  { id: 'likes', lesson: 'likes', steps: [0, 1, 2], minutes: [0, 2, 3] },
  { id: 'pending', lesson: 'pending', steps: [0, 1, 2, 3, 4], minutes: [0, 3, 4] },
  { id: 'retry', lesson: 'pending', steps: [5, 6], minutes: [0, 0, 2] },
  // Step 4 comes before step 3, so that the class sees a stale read before the interactive figure
  // that counts stale reads.
  { id: 'sunny', lesson: 'sunny', steps: [0, 1, 2, 4, 3], minutes: [2, 3, 4] },
  { id: 'levels', lesson: 'quorum', steps: [0, 1, 2, 4, 5, 6], minutes: [0, 0, 4] },
  { id: 'overlap', lesson: 'lock', steps: [0, 1, 2], minutes: [0, 0, 3] },
  { id: 'beat', lesson: 'beat', steps: [0, 1, 2, 4, 5], minutes: [0, 3, 4] },
  { id: 'databases', lesson: 'recordings', steps: [0, 1], minutes: [0, 0, 3] },
  { id: 'card', lesson: null, steps: [], minutes: [1, 1, 2] },
] as const;

export type TalkSegment = (typeof TALK_PLAN)[number];

export interface LessonStepRef {
  readonly lesson: Lesson;
  readonly stepIndex: number;
}

export const segmentMinutes = (row: TalkSegment, talkMinutes: number): number =>
  row.minutes[TALK_LENGTHS_MINUTES.findIndex((talk) => talk === talkMinutes)] ?? 0;

export const segmentsOfTalk = (talkMinutes: number): readonly TalkSegment[] =>
  TALK_PLAN.filter((row) => segmentMinutes(row, talkMinutes) > 0);

const stopsIn = ({ lesson, steps }: TalkSegment): readonly LessonStepRef[] =>
  steps.map((stepIndex) => ({ lesson: builtInLesson(lesson!)!, stepIndex }));

/** True if the step is in a segment for which the class works in pairs. */
export const isPairWorkStep = (stop: LessonStepRef): boolean =>
  TALK_PLAN.some((row) => row.id === 'levels' && indexOfLessonStep(stopsIn(row), stop) >= 0);

/**
 * Returns the lesson steps of the talk that lasts `talkMinutes` minutes, or an empty list if there
 * is no such talk.
 */
export const stepsOfTalk = (talkMinutes: number): readonly LessonStepRef[] =>
  segmentsOfTalk(talkMinutes).flatMap(stopsIn);

export const indexOfLessonStep = (
  stops: readonly LessonStepRef[],
  { lesson, stepIndex }: LessonStepRef,
): number => stops.findIndex((stop) => stop.lesson === lesson && stop.stepIndex === stepIndex);

/**
 * Returns the next (`direction` 1) or previous (-1) step, which may be in another lesson, or null
 * if there is none.
 */
export function adjacentLessonStep(
  stop: LessonStepRef,
  talkMinutes: number,
  direction: 1 | -1,
): LessonStepRef | null {
  const { lesson, stepIndex } = stop;
  const stops = stepsOfTalk(talkMinutes);
  const here = indexOfLessonStep(stops, stop);
  if (here >= 0) return stops[here + direction] ?? null;
  if (lesson.steps[stepIndex + direction]) return { lesson, stepIndex: stepIndex + direction };
  const series = [SELF_STUDY_LESSONS, CLASSIC_SCENES].find((lessons) => lessons.includes(lesson));
  const next = direction > 0 && series?.[series.indexOf(lesson) + 1];
  return next ? { lesson: next, stepIndex: 0 } : null;
}
