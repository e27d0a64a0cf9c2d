import { describe, expect, test } from 'vitest';
import {
  SCRIPTED_ANSWERS,
  lessonOfAnswer,
  sceneOfAnswer,
} from '../../../../src/course/content/answers/list.ts';
import { parseLesson, evaluateLessonSteps } from '../../../../src/course/model.ts';
import { scenesOf, withSeed } from '../../../../src/formats/lesson/scenes.ts';
import type { Run } from '../../../../src/engine/internal.ts';
import type { Lesson, LessonStep } from '../../../../src/formats/lesson/types.ts';
import type { Scene } from '../../../../src/formats/lesson/scenes.ts';
import { evaluateLessonStep } from '../../../../src/course/model/lesson/walk.ts';
import { loadLessonTextWithAnswers } from '../../../../src/course/lesson/views/text/load.ts';
import { sized } from '../../../tiers.ts';
import { lessonAt } from './played.ts';

const SCENES = SCRIPTED_ANSWERS.filter(
  (answer, index) => SCRIPTED_ANSWERS.findIndex(({ scene }) => scene === answer.scene) === index,
);
const holdsIn = (step: LessonStep, scene: Scene, change: Partial<Run>): boolean =>
  evaluateLessonStep(
    { assertions: step.assertions! },
    { ...scene, run: { ...scene.run, ...change } },
  ).holds;

describe.each(SCENES)('the scene $scene', (answer) => {
  const lesson = lessonOfAnswer(answer);
  const isExcerpt = 'picks' in sceneOfAnswer(answer);

  test('has two to four steps, each with conditions that hold, and nothing to bet on or to do', () => {
    expect(lesson.steps.length).toBeOneOf([2, 3, 4]);
    for (const { bet, exercise, gate, assertions = [] } of lesson.steps) {
      expect(bet ?? exercise ?? gate).toBeUndefined();
      expect(assertions).not.toEqual([]);
    }
    // The lessons' own tests say on which other seeds their steps hold.
    const others = isExcerpt ? [] : sized([], [2, 3, 4, 5]).map((seed) => withSeed(lesson, seed));
    for (const one of [lesson, ...others])
      expect(
        [...evaluateLessonSteps(one)].filter(({ holds }) => !holds).map(({ readings }) => readings),
      ).toEqual([]);
  });

  const contrasts = lesson.steps.flatMap(({ restart }, index) =>
    restart && !isExcerpt ? index : [],
  );
  test.each(contrasts)('step %i and the one before it each fail in the other’s run', (index) => {
    const [before, after] = scenesOf(lesson).slice(index - 1) as [Scene, Scene];
    expect(holdsIn(lesson.steps[index]!, after, before.run)).toBe(false);
    expect(holdsIn(lesson.steps[index - 1]!, before, after.run)).toBe(false);
  });
});

test.each([
  ['slow-disk', 'raft.diskStallsLeader', false],
  ['failover-loss', 'raft.members', ['andheri', 'bkc', 'vashi', 'worli', 'nariman-point']],
  ['knows-stale', 'raft.maxAge', 60_000_000],
  ['write-at-one', 'write', 'QUORUM'],
  ['partial-partition', 'raft.preVote', false],
  ['follower-read', 'raft.reads', 'read-index'],
  ['quorum-linearizable', 'readRepair', 'blocking'],
  ['retry', 'retry.id', 'new'],
])('the decisive step of %s fails if %s is %j', (id, field, value) => {
  const lesson = lessonAt(id);
  const scene = scenesOf(lesson).at(-1)!;
  const path = `services.main.${field}`;
  const settings = [
    ...scene.run.settings.filter((setting) => setting.path !== path),
    { path, value },
  ];
  expect(holdsIn(lesson.steps.at(-1)!, scene, { settings })).toBe(false);
});

test.each(['en', 'hi-Latn', 'hi'] as const)(
  'with its words in %s, every answer is a valid lesson file',
  async (language) => {
    const text = await loadLessonTextWithAnswers(language);
    const all = text.lessons as Record<string, Record<string, string>>;
    for (const answer of SCRIPTED_ANSWERS) {
      const lesson = lessonOfAnswer(answer);
      const words = all[lesson.id]!;
      expect(words['answer'], answer.id).toBeTruthy();
      const file: Lesson = { ...lesson, text: { [language]: words } };
      expect(parseLesson(file), answer.id).toMatchObject({ ok: true });
    }
  },
);
