import { describe, expect, test } from 'vitest';
import { dialForStep } from '../../../../src/course/lesson/lesson-dials.ts';
import { CHAPTERS, courseItemKey } from '../../../../src/course/content/chapters.ts';
import { CLASSIC_SCENES } from '../../../../src/course/content/classics/index.ts';
import { LESSONS } from '../../../../src/course/content/lessons/index.ts';
import { areAllConditionsMet, readingNamesIn } from '../../../../src/engine/internal.ts';
import {
  LessonEvaluator,
  isGoalReached,
  evaluateLessonStep,
  parseLesson,
  readingNamesForExercise,
  trySettingCombinations,
  evaluateLessonSteps,
} from '../../../../src/course/model.ts';
import { checkExerciseRules } from '../../../../src/formats/lesson/exercise-rules.ts';
import { scenesOf, withSeed, solutionScene } from '../../../../src/formats/lesson/scenes.ts';
import type { Lesson } from '../../../../src/formats/lesson/types.ts';
import { textKeysOfStep } from '../../../../src/course/model/lesson/step-checks.ts';
import { LINK_LANGUAGES, decodeLink } from '../../../../src/formats/link/link.ts';
import {
  SELF_STUDY_LESSONS,
  TALK_PLAN,
  TALK_LENGTHS_MINUTES,
  builtInLesson,
  segmentMinutes,
  stepsOfTalk,
} from '../../../../src/course/lesson/talks.ts';
import { loadLessonText } from '../../../../src/course/lesson/views/text/load.ts';
import { sized } from '../../../tiers.ts';

import solutions from './solutions.json' with { type: 'json' };
import { WORDS } from '../../../limits.ts';

/**
 * How many extra random seeds to test a lesson with. The three lessons with background traffic take 1 s per run, so
 * they get extra seeds only in `npm run prove`.
 */
const seedsOf = ({ id }: Lesson): number =>
  sized(['likes', 'boards', 'sunny'].includes(id) ? 0 : 1, 20);

/** The intended answer to each prediction question. The lesson data does not store these. */
const RIGHT: Readonly<Record<string, readonly string[]>> = {
  refuse: ['ashaOnly'],
  always: ['rs200'],
  likes: ['none'],
  boards: ['lastBefore'],
  pending: ['rs400'],
  sunny: ['more'],
  quorum: ['nobody'],
  lock: ['bothPaid'],
  down: ['pending'],
  beat: ['no'],
  story: ['north', 'no', 'rs200'],
};

const UNSOLVABLE = ['quorum andRight', 'beat choose'];

describe.each(LESSONS)('the built-in lesson $id', (lesson) => {
  test('makes only statements that its simulated runs confirm, on every seed tested', () => {
    const seeds = [
      lesson.run.seed,
      ...Array.from({ length: seedsOf(lesson) }, (_, i) =>
        i + 1 < lesson.run.seed ? i + 1 : i + 2,
      ),
    ];
    for (const seed of seeds) {
      const steps = [...evaluateLessonSteps(withSeed(lesson, seed))].map((marked, i) => ({
        ...lesson.steps[i]!,
        marked,
      }));
      const right = steps.flatMap(({ bet, marked }) =>
        marked.right.map((i) => bet!.options[i]!.label),
      );
      const untrue = steps.filter(({ marked }) => !marked.holds);
      const solved = steps.filter(
        ({ exercise, marked }) => exercise && areAllConditionsMet(exercise.goal, marked.readings),
      );
      expect({ seed, untrue, solved }).toEqual({ seed, untrue: [], solved: [] });
      const readings = JSON.stringify(
        steps.flatMap(({ bet, marked }) => (bet ? marked.readings : [])),
      );
      expect(
        right,
        `the right options on seed ${seed} by ${readings}, against RIGHT in this file`,
      ).toEqual(RIGHT[lesson.id] ?? []);
    }
  });

  test.each(LINK_LANGUAGES)(
    'passes the validation for user-written lessons, in the language %s',
    async (language) => {
      const all: Record<string, Record<string, string>> = (await loadLessonText(language)).lessons;
      const words = all[lesson.id] ?? {};
      const missing = ['title', 'aim', ...lesson.steps.flatMap(textKeysOfStep)].filter(
        (key) => !words[key],
      );
      expect(
        missing,
        `keys missing from src/course/content/lessons/text/${language.toLowerCase()}.ts`,
      ).toEqual([]);
      const written = { ...lesson, text: { [language]: words } };
      expect(parseLesson(JSON.parse(JSON.stringify(written)))).toEqual({
        ok: true,
        value: written,
      });
      const used = lesson.steps.flatMap((step) => [
        ...textKeysOfStep(step),
        ...(step.exercise?.settings?.flatMap(({ values }) => values) ?? []),
      ]);
      const unused = Object.keys(words).filter((key) => !['title', 'aim', ...used].includes(key));
      expect(unused, 'texts that no step uses').toEqual([]);
      expect(
        Object.values(words).filter((text) => text.split(/\s+/).length > WORDS.lessonText),
      ).toEqual([]);
      for (const { caption = '', assertions = [] } of lesson.steps) {
        const filled = [...words[caption]!.matchAll(/\{(.+?)\}/g)].map(([, name]) => name);
        expect(readingNamesIn(assertions)).toEqual(expect.arrayContaining(filled));
      }
    },
  );
});

test('the chapters in src/course/content/chapters.ts hold every lesson and scene once, and one system each', () => {
  const all = CHAPTERS.flatMap(({ items, optional }) => [...items, ...optional]);
  const played = all.filter(({ kind }) => kind === 'lesson' || kind === 'scene');
  expect(played.map(courseItemKey).toSorted()).toEqual(
    [...SELF_STUDY_LESSONS, ...CLASSIC_SCENES].map(({ id }) => id).toSorted(),
  );
  for (const { items } of CHAPTERS)
    expect(items.filter(({ kind }) => kind === 'system')).toHaveLength(1);
});

test('the position of an option does not give a bet away', () => {
  const positions = LESSONS.flatMap(({ id, steps }) =>
    steps
      .flatMap(({ bet }) => bet ?? [])
      .map(({ options }, index) => options.findIndex(({ label }) => label === RIGHT[id]?.[index])),
  );
  for (const position of [0, 1, 2])
    expect(positions.filter((one) => one === position).length / positions.length).toBeGreaterThan(
      0.25,
    );
});

test.each(LESSONS)(
  'the conclusion of the lesson $id asserts something that is untrue before anything has happened',
  (lesson) => {
    // A dial has runs of its own, so a step that only shows one says nothing of the lesson's.
    const last = lesson.steps.findLastIndex(
      ({ assertions }, index) => assertions ?? !dialForStep(lesson, index),
    );
    const scene = scenesOf(lesson)[last]!;
    expect(evaluateLessonStep(lesson.steps[last]!, { ...scene, until: 1 }).holds).toBe(false);
  },
);

describe('the exercises of the built-in lessons', () => {
  const solvable = LESSONS.flatMap((lesson) =>
    lesson.steps.flatMap(({ caption, exercise }, index) =>
      exercise ? { name: `${lesson.id} ${caption}`, lesson, exercise, index } : [],
    ),
  ).filter(({ name }) => !UNSOLVABLE.includes(name));

  test.each(solvable)(
    'the solution that $name shows reaches its goal within its rules',
    ({ lesson, exercise, index }) => {
      const scene = scenesOf(lesson)[index]!;
      const solved = solutionScene(exercise, scene)!;
      const readings = new LessonEvaluator().read(
        readingNamesForExercise(exercise),
        solved,
        scene.before,
      );
      expect(isGoalReached(exercise.goal, readings), JSON.stringify(readings)).toBe(true);
      expect(checkExerciseRules(exercise, scene.run, solved.run).foul).toBeNull();
    },
  );

  test('every exercise has a recorded solution, unless it is deliberately unsolvable', () => {
    const all = LESSONS.flatMap(({ id, steps }) =>
      steps.flatMap((step) => (step.exercise ? `${id} ${step.caption}` : [])),
    );
    expect(Object.keys(solutions).toSorted(), 'the keys of solutions.json').toEqual(
      all.filter((name) => !UNSOLVABLE.includes(name)).toSorted(),
    );
  });

  test.each(Object.entries(solutions))(
    'the exercise %s is solved by the run in the share link recorded as its solution',
    (name, fragment) => {
      const link = decodeLink(fragment);
      if (!link.ok) throw new Error(link.problem.kind);
      const { run, playhead, lesson: place } = link.value;
      const lesson = builtInLesson(place!.source as string)!;
      const { caption, exercise } = lesson.steps[place!.step]!;
      const scene = scenesOf(lesson)[place!.step]!;
      expect(`${lesson.id} ${caption}`).toBe(name);
      const readings = new LessonEvaluator().read(
        readingNamesIn(exercise!.goal),
        { ...scene, run, until: playhead },
        null,
      );
      expect({ readings, isMet: areAllConditionsMet(exercise!.goal, readings) }).toEqual({
        readings,
        isMet: true,
      });
      expect(checkExerciseRules(exercise!, scene.run, run).foul).toBeNull();
    },
  );

  test('bounded staleness stops the majority too, and in return no read is over 10 s stale', () => {
    const boards = builtInLesson('boards')!;
    const solved = solutionScene(boards.steps[4]!.exercise!, scenesOf(boards)[4]!)!;
    const names = ['dadar.value', 'oldestMs'];
    const readings = new LessonEvaluator().read(names, solved, null);
    expect(readings['dadar.value']).toBeNull();
    expect(readings['oldestMs']).toBeGreaterThan(0);
    expect(readings['oldestMs']).toBeLessThanOrEqual(10_000);
  });

  test('in the quorum lesson, every choice of W and R that keeps the minority side available causes violations', () => {
    const quorum = builtInLesson('quorum')!;
    const step = quorum.steps.findIndex(({ caption }) => caption === 'andRight');
    const cells = [
      ...trySettingCombinations(quorum.steps[step]!.exercise!, scenesOf(quorum)[step]!),
    ];
    const answering = cells.filter(({ readings }) => readings['asha.outcome'] === 'ok');
    expect(cells).toHaveLength(25);
    expect(answering.map(({ readings }) => readings['violations'])).toEqual([2, 2, 2, 2]);
    expect(cells.filter(({ solves }) => solves)).toEqual([]);
  });
});

describe('the lesson that challenges the learner to beat the CAP theorem', () => {
  const beat = builtInLesson('beat')!;

  test('shows that every possible pair of replies to a write and a read loses consistency or availability', () => {
    const { judged } = [...evaluateLessonSteps(beat)].find(({ desk }) => desk)!.desk!;
    const lost = judged.map(({ answers, worlds }) => [
      answers.confirms,
      answers.replyValue,
      ...worlds.map(({ oneStory, refused }) => [...(oneStory ? [] : ['C']), ...refused].join(' ')),
    ]);
    expect(lost).toEqual([
      [true, 500, 'C', ''],
      [true, 100, '', 'C'],
      [true, null, 'ravi', 'ravi'],
      [false, 500, 'asha', ''],
      [false, 100, 'C asha', 'C'],
      [false, null, 'asha ravi', 'ravi'],
    ]);
  });

  test('the quiz’s answer comes from the simulation, so it changes when the partition is removed', () => {
    const steps = beat.steps.map((step) => ({
      ...step,
      interventions: step.interventions?.filter(({ kind }) => kind !== 'cut') ?? [],
    }));
    const asked = beat.steps.findIndex(({ bet }) => bet);
    const { right } = [...evaluateLessonSteps({ ...beat, steps })][asked]!;
    expect(right.map((i) => beat.steps[asked]!.bet!.options[i]!.label)).toEqual(['ifItWaits']);
  });
});

test.each(TALK_LENGTHS_MINUTES)(
  'the schedule of the %i-minute classroom talk adds up to that length and refers only to existing lesson steps',
  (talk) => {
    expect(TALK_PLAN.reduce((sum, row) => sum + segmentMinutes(row, talk), 0)).toBe(talk);
    expect(stepsOfTalk(talk).filter(({ lesson, stepIndex }) => !lesson.steps[stepIndex])).toEqual(
      [],
    );
  },
);

test.each(TALK_LENGTHS_MINUTES)(
  'the %i-minute talk shows the step that each conclusion follows',
  (talk) => {
    const stops = stepsOfTalk(talk);
    const conclusions = stops.filter(({ lesson, stepIndex }) => !lesson.steps[stepIndex + 1]);
    for (const stop of conclusions) {
      const { lesson, stepIndex } = stops[stops.indexOf(stop) - 1]!;
      const evidence = lesson.steps.findLastIndex(({ exercise, bet }) => exercise ?? bet);
      expect(lesson).toBe(stop.lesson);
      expect(stepIndex).toBeGreaterThanOrEqual(evidence);
    }
  },
);
