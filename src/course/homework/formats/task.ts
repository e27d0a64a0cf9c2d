/**
 * Defines the homework task that a teacher sets, and converts it to and from a link. A task saved
 * as a file holds just a title and that link.
 */
import { LESSONS } from '../../content/lessons/index.ts';
import { PUZZLES, PUZZLE_IDS, parsePuzzleId } from '../../../whiteboard/model.ts';
import type { PuzzleId } from '../../../whiteboard/model.ts';
import { migrateLesson } from '../../../engine/internal.ts';
import { parseLesson } from '../../model.ts';
import { scenesOf } from '../../../formats/lesson/scenes.ts';
import { CHALLENGES, CHALLENGE_RULES } from '../../../tools/model.ts';
import type { Problem } from '../../../engine/internal.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';
import type { ChallengeInput } from '../../../tools/model.ts';
import { queryIn } from '../../../formats/link/address.ts';
import { decodeLink, encodeLink } from '../../../formats/link/link.ts';
import type { LessonPosition, LinkContent, LinkProblem } from '../../../formats/link/link.ts';
import { readShortFragment } from '../../../formats/link/short-address.ts';
import { parseMigratedJson } from '../../../formats/scenario/migrated-json.ts';

export interface ExerciseTask {
  /**
   * The lesson that contains the exercise: either the id of a built-in lesson, or a whole custom
   * lesson.
   */
  readonly source: string | Lesson;
  readonly step: number;
}

export interface PuzzleTask {
  readonly puzzle: PuzzleId;
}

/**
 * A task that a teacher can set: a lesson's exercise, a whiteboard puzzle or a coding challenge.
 *
 * A challenge includes its starter code. The grading worker needs the code sandbox for a challenge,
 * and loads the sandbox only if its input contains code.
 */
export type HomeworkTask = ExerciseTask | PuzzleTask | ChallengeInput;

/**
 * Returns the puzzles that can be set as homework. The puzzle without a solution (its `par` is
 * null) is left out, because a student's link cannot prove that no solution exists.
 */
export const puzzleTasks = (): PuzzleTask[] =>
  PUZZLE_IDS.flatMap((puzzle) => (PUZZLES[puzzle].par === null ? [] : { puzzle }));

/**
 * Returns a task for each coding challenge that has a solution. These tasks are graded with the
 * full test, which plays fixed runs and also searches for a failing run.
 */
export const challengeTasks = (): ChallengeInput[] =>
  CHALLENGES.flatMap(({ id, starter, solution }) =>
    solution === null ? [] : { challenge: id, custom: { source: starter }, search: {} },
  );

/**
 * Returns true if the challenge tests liveness. Such a challenge ends some test runs with a
 * fault-free period (`calm`).
 */
const testsLiveness = ({ challenge }: ChallengeInput): boolean =>
  challenge !== 'beat-cap' && CHALLENGE_RULES[challenge].calm !== undefined;

/**
 * Returns the value of the `search` parameter in a task's link. The value records which test the
 * teacher set, so that older homework keeps its grades.
 * - 0: only the fixed runs.
 * - 1: also a search for safety violations.
 * - 2: also a test of liveness.
 */
const searchLevelOf = (task: ChallengeInput): number =>
  !task.search ? 0 : testsLiveness(task) && !task.search.safetyOnly ? 2 : 1;

/** Returns the part of the full test that a task omits, or null if it omits nothing. */
export const omittedChallengeCheck = ({ search }: ChallengeInput) =>
  search ? (search.safetyOnly ? 'liveness' : null) : 'search';

/**
 * Returns the task for the challenge with the given id. `level` selects its test (see
 * `searchLevelOf`). Level 0 normally skips the search for a failing run. The stages of the Raft
 * course are searched even at level 0, because teachers could never set them without the search.
 */
function challengeTaskById(id: string, level = 0): TaskResult {
  const task = challengeTasks().find(({ challenge }) => challenge === id);
  if (!task) return NO_TASK;
  const isStage = CHALLENGES.some((challenge) => challenge.id === id && 'section' in challenge);
  const { challenge, custom } = task;
  if (level === 0 && !isStage) return { ok: true, task: { challenge, custom } };
  return {
    ok: true,
    task: level < searchLevelOf(task) ? { ...task, search: { safetyOnly: true } } : task,
  };
}

export type TaskProblem =
  | { readonly kind: 'noTask' | 'severalTasks' }
  | { readonly kind: 'invalid'; readonly cause: Problem | LinkProblem };

export type TaskResult<Task = HomeworkTask> =
  | { readonly ok: true; readonly task: Task }
  | { readonly ok: false; readonly problem: TaskProblem };

const NO_TASK = { ok: false, problem: { kind: 'noTask' } } as const;
const invalid = (cause: Problem | LinkProblem): TaskResult<never> => ({
  ok: false,
  problem: { kind: 'invalid', cause },
});

export const resolveLesson = ({ source }: Pick<ExerciseTask, 'source'>): Lesson =>
  typeof source === 'string' ? LESSONS.find(({ id }) => id === source)! : source;

/**
 * Returns the exercises of a lesson that can be set as homework. The CAP proof is left out: it is
 * complete only when the student has tried every answer, and a link cannot show that.
 */
export const exerciseTasksOfLesson = (source: ExerciseTask['source']): ExerciseTask[] =>
  resolveLesson({ source }).steps.flatMap(({ exercise }, step) =>
    exercise && !exercise.capProof ? [{ source, step }] : [],
  );

function chosenExercise(source: ExerciseTask['source'], step?: number): TaskResult<ExerciseTask> {
  const all = exerciseTasksOfLesson(source);
  const task = all.length === 1 ? all[0] : all.find((exercise) => exercise.step === step);
  if (task) return { ok: true, task };
  return all.length === 0 ? NO_TASK : { ok: false, problem: { kind: 'severalTasks' } };
}

/**
 * Returns the exercise that a link's lesson and step refer to. The step is ignored if the lesson
 * has only one exercise.
 */
export function exerciseTaskAt(place: LessonPosition | null): TaskResult<ExerciseTask> {
  if (!place) return NO_TASK;
  const { source, step } = place;
  if (typeof source === 'string')
    return LESSONS.some(({ id }) => id === source) ? chosenExercise(source, step) : NO_TASK;
  const lesson = parseLesson(source);
  return lesson.ok ? chosenExercise(lesson.value, step) : invalid(lesson.problem);
}

/**
 * Returns the URL query or fragment that opens the task, or a student's attempt at it. Returns null
 * if the link would be too long.
 */
export function taskAddress(
  task: HomeworkTask,
  attempt?: Pick<LinkContent, 'run' | 'playhead'>,
): string | null {
  if ('puzzle' in task) return `?whiteboard=${task.puzzle}`;
  if ('challenge' in task)
    return `?code=${task.challenge}${task.search ? `&search=${searchLevelOf(task)}` : ''}`;
  const { run, from } = scenesOf(resolveLesson(task))[task.step]!;
  const link = encodeLink({ run, playhead: from, ...attempt, lesson: { ...task, talkMinutes: 0 } });
  return link.ok ? `#${link.value}` : null;
}

export const taskFileText = (title: string, link: string): string =>
  `${JSON.stringify({ version: 1, kind: 'task', title, link }, null, 2)}\n`;

export function readTaskFile(text: string): { title: string; link: string } | null {
  try {
    const { kind, title, link } = JSON.parse(text) as Record<string, unknown>;
    if (kind !== 'task' || typeof link !== 'string') return null;
    return { title: typeof title === 'string' ? title : '', link };
  } catch {
    return null;
  }
}

/**
 * Parses a task from a link, a short address such as `pending-4`, the text of a task file, or the
 * text of a lesson file.
 */
export function readTask(given: string): TaskResult {
  const text = (readTaskFile(given)?.link ?? given).trim();
  if (text.includes('{')) {
    const lesson = parseMigratedJson(given, migrateLesson, parseLesson);
    return lesson.ok ? chosenExercise(lesson.value) : invalid(lesson.problem);
  }
  const query = queryIn(text);
  const challenge = query.get('code');
  if (challenge)
    return challengeTaskById(challenge, Number(/^[12]$/.exec(query.get('search') ?? '')));
  const named = parsePuzzleId(query.get('whiteboard'));
  if (named) {
    const task = puzzleTasks().find(({ puzzle }) => puzzle === named);
    return task ? { ok: true, task } : NO_TASK;
  }
  const short = readShortFragment(text);
  if (short) return exerciseTaskAt(short.lesson);
  const link = decodeLink(text);
  if (!link.ok) return invalid(link.problem);
  const { value } = link;
  return value.challenge === undefined
    ? exerciseTaskAt(value.lesson)
    : challengeTaskById(value.challenge);
}
