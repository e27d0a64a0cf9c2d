/** The built-in lessons: true of their runs, one right option under any weather, solvable, and short. */
import { describe, expect, test } from 'vitest';
import {
  LESSONS,
  Reader,
  allMet,
  conductIn,
  parseLesson,
  readingsIn,
  scenesOf,
  trySpace,
  walk,
  withSeed,
  wordsOf,
} from '../../src/engine/index.ts';
import type { Lesson } from '../../src/engine/index.ts';
import { LANGUAGES, decodeLink } from '../../src/share/link.ts';
import { SHEET, TALKS, builtInLesson, minutesOf, stopsOf } from '../../src/store/lesson/talks.ts';
import { loadLearn } from '../../src/words/load-learn.ts';

import solutions from './solutions.json' with { type: 'json' };

/** Lessons with crowds take a second a run. */
const seedsOf = ({ id }: Lesson): number =>
  process.env['PROVE'] ? 20 : ['likes', 'boards', 'sunny'].includes(id) ? 0 : 2;

/** What the lessons mean to teach. Their data does not know it. */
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

/** Tasks that are set to be found impossible. */
const HOPELESS = ['quorum andRight', 'beat choose'];

describe.each(LESSONS)('$id', (lesson) => {
  test('says what is so, has one right option in each bet, and begins no exercise solved', () => {
    const seeds = [
      lesson.run.seed,
      ...Array.from({ length: seedsOf(lesson) }, (_, i) =>
        i + 1 < lesson.run.seed ? i + 1 : i + 2,
      ),
    ];
    for (const seed of seeds) {
      const steps = [...walk(withSeed(lesson, seed))].map((marked, i) => ({
        ...lesson.steps[i]!,
        marked,
      }));
      const right = steps.flatMap(({ bet, marked }) =>
        marked.right.map((i) => bet!.options[i]!.say),
      );
      const untrue = steps.filter(({ marked }) => !marked.holds);
      const solved = steps.filter(
        ({ exercise, marked }) => exercise && allMet(exercise.goal, marked.readings),
      );
      expect({ seed, right, untrue, solved }).toEqual({
        seed,
        right: RIGHT[lesson.id],
        untrue: [],
        solved: [],
      });
    }
  });

  test.each(LANGUAGES)('is a lesson that anybody could have written, in %s', async (language) => {
    const all: Record<string, Record<string, string>> = (await loadLearn(language)).lessons;
    const words = all[lesson.id]!;
    const written = { ...lesson, words: { [language]: words } };
    expect(parseLesson(JSON.parse(JSON.stringify(written)))).toEqual({ ok: true, value: written });
    const used = lesson.steps.flatMap((step) => [
      ...wordsOf(step),
      ...(step.exercise?.space?.flatMap(({ values }) => values) ?? []),
    ]);
    expect(Object.keys(words).filter((key) => !used.includes(key))).toEqual(['title', 'aim']);
    expect(Object.values(words).filter((text) => text.split(/\s+/).length > 25)).toEqual([]);
    for (const { say = '', holds = [] } of lesson.steps) {
      const filled = [...words[say]!.matchAll(/\{(.+?)\}/g)].map(([, name]) => name);
      expect(readingsIn(holds)).toEqual(expect.arrayContaining(filled));
    }
  });
});

describe('exercises', () => {
  test('each has a recorded solution, unless it is set to have none', () => {
    const all = LESSONS.flatMap(({ id, steps }) =>
      steps.flatMap((one) => (one.exercise ? `${id} ${one.say}` : [])),
    );
    expect(all.filter((name) => !HOPELESS.includes(name))).toEqual(Object.keys(solutions));
  });

  test.each(Object.entries(solutions))('%s is solved by its link', (name, fragment) => {
    const link = decodeLink(fragment);
    if (!link.ok) throw new Error(link.problem.kind);
    const { run, playhead, lesson: place } = link.value;
    const lesson = builtInLesson(place!.of as string)!;
    const { say, exercise } = lesson.steps[place!.step]!;
    const scene = scenesOf(lesson)[place!.step]!;
    expect(`${lesson.id} ${say}`).toBe(name);
    const readings = new Reader().read(
      readingsIn(exercise!.goal),
      { ...scene, run, until: playhead },
      null,
    );
    expect({ readings, isMet: allMet(exercise!.goal, readings) }).toEqual({
      readings,
      isMet: true,
    });
    expect(conductIn(exercise!, scene.run, run).foul).toBeNull();
  });

  test('of 25 settings of W and R four answer the south, and all four contradict themselves', () => {
    const quorum = builtInLesson('quorum')!;
    const step = quorum.steps.findIndex(({ say }) => say === 'andRight');
    const cells = [...trySpace(quorum.steps[step]!.exercise!, scenesOf(quorum)[step]!)];
    const answering = cells.filter(({ readings }) => readings['asha.says'] === 'ok');
    expect(cells).toHaveLength(25);
    expect(answering.map(({ readings }) => readings['contradictions'])).toEqual([2, 2, 2, 2]);
    expect(cells.filter(({ solves }) => solves)).toEqual([]);
  });
});

describe('beat the theorem', () => {
  const beat = builtInLesson('beat')!;

  test('the checker names what each pair of answers loses, where she paid and where she did not', () => {
    const { judged } = [...walk(beat)].find(({ desk }) => desk)!.desk!;
    const lost = judged.map(({ answers, worlds }) => [
      answers.confirms,
      answers.tells,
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

  test('without the cut there are answers that nobody can fault', () => {
    const steps = beat.steps.map((step) => ({
      ...step,
      acts: step.acts?.filter(({ kind }) => kind !== 'cut') ?? [],
    }));
    const asked = beat.steps.findIndex(({ bet }) => bet);
    const { right } = [...walk({ ...beat, steps })][asked]!;
    expect(right.map((i) => beat.steps[asked]!.bet!.options[i]!.say)).toEqual(['ifItWaits']);
  });
});

test.each(TALKS)('the talk of %i minutes adds up, and leads through steps that exist', (talk) => {
  expect(SHEET.reduce((sum, row) => sum + minutesOf(row, talk), 0)).toBe(talk);
  expect(stopsOf(talk).filter(({ lesson, step }) => !lesson.steps[step])).toEqual([]);
});

test.each(LANGUAGES)('an interview answer can be spoken in 30 seconds, in %s', async (language) => {
  const answers = Object.values((await loadLearn(language)).interview.questions);
  expect(answers.filter(([, answer]) => answer!.split(/\s+/).length > 75)).toEqual([]);
});
