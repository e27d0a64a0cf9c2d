/**
 * Lists all answers. An answer pairs a subject with a scene, which is a short scripted run that
 * demonstrates it. The subject is a common question, a protocol safeguard, a bug, or a setting of a
 * real database. This file also converts each answer to a lesson, so that the lesson player can
 * play it.
 */
import type { Lesson } from '../../../formats/lesson/types.ts';
import { SECOND } from '../../../engine/model.ts';
import type { SafeguardId } from '../../../engine/safeguards/list.ts';
import { BUG_SCENES } from './bugs.ts';
import type { TaughtBug } from '../../../engine/safeguards/scripted-bugs.ts';
import { DATABASE_MODELS } from './database-models.ts';
import type { DatabaseModelId } from './database-models.ts';
import { DATABASES, DATABASE_IDS } from './databases.ts';
import type { DatabaseId } from './databases.ts';
import { LESSON_EXCERPTS, lessonOfExcerpt } from './excerpts.ts';
import type { LessonExcerpt } from './excerpts.ts';
import { LEADER_SCENES } from './leaders.ts';
import { LOCK_SCENES } from './locks.ts';
import { ANSWER_LESSON_ID_PREFIX } from '../../../formats/lesson/answer-prefix.ts';
import { SCENE_BY_QUESTION, QUESTION_IDS } from './questions.ts';
import type { QuestionId } from './questions.ts';
import { QUORUM_SCENES } from './quorums.ts';
import { READ_SCENES } from './reads.ts';
import { SAFEGUARD_SCENES } from './safeguards.ts';
import { lessonOfScript, stepTimingsOf } from './script.ts';
import type { SceneScript } from './script.ts';

const SCENES = {
  ...LEADER_SCENES,
  ...LOCK_SCENES,
  ...READ_SCENES,
  ...QUORUM_SCENES,
  ...SAFEGUARD_SCENES,
  ...BUG_SCENES,
  ...LESSON_EXCERPTS,
};

/** The id of a scene, which is a short scripted run. */
export type SceneId = keyof typeof SCENES;

/** What an answer explains. */
export type AnswerSubject =
  | { readonly question: QuestionId }
  | { readonly safeguard: SafeguardId }
  | { readonly bug: TaughtBug }
  | { readonly database: DatabaseId; readonly setting: string };

export interface ScriptedAnswer {
  /** The answer's id, which appears in URLs. */
  readonly id: string;
  readonly subject: AnswerSubject;
  readonly scene: SceneId | DatabaseModelId;
}

/**
 * Returns the kebab-case id of the subject's answer, such as `safeguard-pre-vote` or
 * `redis-min-replicas`.
 */
export function answerIdOf(subject: AnswerSubject): string {
  if ('question' in subject) return subject.question;
  const parts =
    'database' in subject ? [subject.database, subject.setting] : Object.entries(subject)[0]!;
  return parts.join('-').replaceAll(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`);
}

const answer = (subject: AnswerSubject, scene: ScriptedAnswer['scene']): ScriptedAnswer => ({
  id: answerIdOf(subject),
  subject,
  scene,
});

export const SCRIPTED_ANSWERS: readonly ScriptedAnswer[] = [
  ...QUESTION_IDS.map((question) => answer({ question }, SCENE_BY_QUESTION[question])),
  ...(Object.keys(SAFEGUARD_SCENES) as SafeguardId[]).map((id) => answer({ safeguard: id }, id)),
  ...(Object.keys(BUG_SCENES) as TaughtBug[]).map((bug) => answer({ bug }, bug)),
  ...DATABASE_IDS.flatMap((database) =>
    Object.entries<DatabaseModelId | null>(DATABASES[database].settings).flatMap(
      ([setting, model]) => (model ? answer({ database, setting }, model) : []),
    ),
  ),
];

/** Returns the definition of the scene that the answer plays. */
export const sceneOfAnswer = ({ subject, scene }: ScriptedAnswer): SceneScript | LessonExcerpt =>
  'database' in subject
    ? DATABASE_MODELS[scene as DatabaseModelId].scene
    : SCENES[scene as SceneId];

export const findAnswerById = (id: string): ScriptedAnswer | undefined =>
  SCRIPTED_ANSWERS.find((candidate) => candidate.id === id);

export const lessonIdOfAnswer = ({ id }: ScriptedAnswer): string => ANSWER_LESSON_ID_PREFIX + id;

/**
 * Returns the answer that the lesson with this id plays, or undefined if the lesson is not an
 * answer.
 */
export const findAnswerByLessonId = (lessonId: string): ScriptedAnswer | undefined =>
  lessonId.startsWith(ANSWER_LESSON_ID_PREFIX)
    ? findAnswerById(lessonId.slice(ANSWER_LESSON_ID_PREFIX.length))
    : undefined;

/**
 * Caches each answer's lesson. Built-in lessons are recognised by object identity, so a lesson must
 * be built only once.
 */
const lessons = new Map<ScriptedAnswer, Lesson>();

/** Returns the lesson that plays the answer's scene. */
export function lessonOfAnswer(source: ScriptedAnswer): Lesson {
  const id = lessonIdOfAnswer(source);
  const scene = sceneOfAnswer(source);
  if (!lessons.has(source))
    lessons.set(source, 'picks' in scene ? lessonOfExcerpt(id, scene) : lessonOfScript(id, scene));
  return lessons.get(source)!;
}

/** Returns how long the subject's answer takes to play, in real seconds. */
export function answerDurationSeconds(subject: AnswerSubject): number {
  const source = findAnswerById(answerIdOf(subject))!;
  const scene = sceneOfAnswer(source);
  const steps = 'picks' in scene ? lessonOfAnswer(source).steps : stepTimingsOf(scene);
  return Math.round(
    steps.reduce((sum, { duration = 0, speed = 1 }) => sum + duration / speed / SECOND, 0),
  );
}
