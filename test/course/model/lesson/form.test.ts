// @everyday
import { describe, expect, test } from 'vitest';
import { isConditionMet } from '../../../../src/engine/internal.ts';
import {
  LESSON_READINGS,
  LessonEvaluator,
  parseLesson,
  evaluateLessonSteps,
} from '../../../../src/course/model.ts';
import { checkExerciseRules } from '../../../../src/formats/lesson/exercise-rules.ts';
import { scenesOf, withSeed } from '../../../../src/formats/lesson/scenes.ts';
import type { ReadingCondition, Intervention, Run } from '../../../../src/engine/internal.ts';
import type { Lesson } from '../../../../src/formats/lesson/types.ts';
import { decodeLink, encodeLink } from '../../../../src/formats/link/link.ts';
import { lessonStepFragment, parseLessonFile } from '../../../../src/course/lesson/links.ts';
import { ISLAND, ms, pay, runOf } from '../../../engine/runs.ts';
import { EXAMPLE, PAGE, lessonOf } from './example.ts';
import { sized } from '../../../tiers.ts';
import { LINK_CHARACTERS } from '../../../limits.ts';

const example = lessonOf(EXAMPLE);
const rightIn = (lesson: Lesson) => [...evaluateLessonSteps(lesson)][2]!.right;

describe('the lesson documentation', () => {
  test('contains an example lesson that passes all its own assertions when played', () => {
    expect([...evaluateLessonSteps(example)].map(({ holds }) => holds)).not.toContain(false);
    expect(rightIn(example)).toEqual([1]);
  });

  test('names every metric that a lesson can use', () => {
    expect(
      Object.keys(LESSON_READINGS).filter((kind) => !new RegExp(`[\`.]${kind}[\`.]`).test(PAGE)),
    ).toEqual([]);
  });
});

describe('the correct answer to a lesson’s prediction question is computed from the simulated run', () => {
  test('the correct answer changes when the partition starts earlier', () => {
    const earlier = lessonOf(EXAMPLE.replace('"40 ms"', '"15 ms"'));
    expect(earlier.steps[2]!.bet).toEqual(example.steps[2]!.bet);
    const seeds = Array.from({ length: sized(2, 20) }, (_, i) => i + 1);
    expect(seeds.map((seed) => rightIn(withSeed(earlier, seed)))).toEqual(seeds.map(() => [0]));
  });

  test('the correct answer changes when a client is moved to the other side of the partition', () => {
    const settings = ['host', 'site'].map((field) => ({
      path: `clients.ravi.${field}`,
      value: 'worli',
    }));
    expect(rightIn({ ...example, run: { ...example.run, settings } })).toEqual([2]);
  });

  test('no option is marked correct if changed settings lead to an outcome that the question does not offer', () => {
    const settings = [{ path: 'services.main.initial.wallet', value: 1000 }];
    const marks = [...evaluateLessonSteps({ ...example, run: { ...example.run, settings } })];
    expect(marks[2]).toMatchObject({ right: [], readings: { 'ravi.lastRead': 800 } });
    expect(marks[1]!.holds).toBe(false);
  });
});

describe('lesson validation', () => {
  test.each([
    ['"version": 1', '"version": 2', 'wrong-type', 'version'],
    ['"mumbai"', '"pune"', 'unknown-reference', 'steps.0.scenario'],
    ['"mumbai"', '{ "version": 1 }', 'missing', 'run.scenario.name'],
    ['"gate": "press"', '"right": 1', 'unknown-field', 'steps.0.right'],
    ['"kind": "cut"', '"kind": "snip"', 'wrong-type', 'steps.0.interventions.1.kind'],
    ['"harbour"', '"tunnel"', 'unknown-reference', 'steps.0.interventions.1.fibres.2'],
    ['"15 ms",', '"2 s",', 'contradicts', 'steps.0.interventions.1.after'],
    ['"duration": "1.5 s"', '"duration": "600 s"', 'out-of-range', 'steps.0.duration'],
    ['"asha.outcome"', '"meera.outcome"', 'unknown-reference', 'steps.1'],
    ['"asha.outcome"', '"asha.constructor"', 'unknown-reference', 'steps.1'],
    ['"unknown"', '"pending"', 'unknown-reference', 'steps.1'],
    ['"caption": "afterwards"', '"caption": "toString"', 'unknown-reference', 'steps.4'],
    ['"caption": "afterwards"', '"startsAt": 0', 'contradicts', 'steps.4.startsAt'],
    ['"caption": "afterwards"', '"gate": "press"', 'missing', 'steps.4.interventions'],
    [
      '"caption": "afterwards"',
      '"shown": { "service": "main", "key": "cart" }',
      'unknown-reference',
      'steps.4.shown',
    ],
    [
      '"maxInterventions": 4',
      '"settings": [{ "label": "tap", "path": "services.main.read", "values": [9] }]',
      'too-many-copies',
      'steps.3.services.main.read',
    ],
    ['"heal"]', '"repair"]', 'out-of-range', 'steps.3.exercise.allowed'],
    [
      '"maxInterventions": 4',
      '"buttons": [{ "kind": "crash", "host": "bkc" }]',
      'contradicts',
      'steps.3.exercise.buttons.0',
    ],
    ['"is", "unknown"', '"in", ["pending"]', 'wrong-type', 'steps.1.assertions.0'],
    [
      '"caption": "afterwards"',
      '"restart": true, "exercise": { "goal": [["lost", "is", 1]], "capProof": true }',
      'missing',
      'steps.4.interventions',
    ],
    ['"Pending"', JSON.stringify('x'.repeat(241)), 'too-large', 'text.en.title'],
  ])(
    'an error in a lesson file names the invalid field (%s replaced by %s)',
    (from, to, kind, path) => {
      expect(EXAMPLE).toContain(from);
      expect(parseLessonFile(EXAMPLE.replace(from, to))).toMatchObject({
        ok: false,
        problem: { kind, path },
      });
    },
  );

  test('rejects too many steps, and data that is not an object', () => {
    const steps = Array.from({ length: 25 }, () => ({}));
    expect(parseLesson({ ...example, steps })).toMatchObject({
      problem: { kind: 'too-large', path: 'steps' },
    });
    for (const data of [null, 7, 'lesson', []]) expect(parseLesson(data).ok).toBe(false);
  });

  test('accepts a byte order mark, a comment and Windows line endings', () => {
    expect(lessonOf(`\uFEFF// Class 9\n${EXAMPLE}`.replaceAll('\n', '\r\n'))).toEqual(example);
  });
});

describe('share links for lessons', () => {
  test('a link carries a custom lesson and its step, and is short enough for a QR code', () => {
    const fragment = lessonStepFragment({ lesson: example, stepIndex: 2 });
    expect(decodeLink(fragment)).toMatchObject({
      value: { lesson: { source: example, step: 2, talkMinutes: 0 } },
    });
    expect(fragment.length).toBeLessThan(LINK_CHARACTERS.lesson);
  });

  test('a share link is not written if its lesson step is negative', () => {
    const link = encodeLink({
      run: runOf({}),
      playhead: 0,
      lesson: { source: 'pending', step: -1, talkMinutes: 0 },
    });
    expect(link).toMatchObject({
      problem: { kind: 'damaged', field: 'lesson' },
    });
  });
});

test.each<[ReadingCondition, boolean]>([
  [['lost', '>=', 2], true],
  [['lost', '>=', 3], false],
  [['lost', '<=', 1], false],
  [['lost', '<=', 'stale'], true],
  [['lost', 'is', 'stale'], false],
  [['asha.lastRead', '<=', 5], false],
  [['asha.lastRead', 'is', null], true],
  [['asha.outcome', 'in', ['failed', 'unknown']], false],
])(
  'a lesson’s condition compares a metric with constants or with another metric: %j is %s',
  (condition, met) => {
    expect(
      isConditionMet(condition, { lost: 2, stale: 3, 'asha.outcome': 'ok', 'asha.lastRead': null }),
    ).toBe(met);
  },
);

describe('the metrics that a lesson reads from its run', () => {
  const cut = (millis: number): Intervention => ({ kind: 'cut', at: ms(millis), fibres: ISLAND });
  const heal = (millis: number): Intervention => ({ kind: 'heal', at: ms(millis), fibres: ISLAND });
  const read = (names: readonly string[], run: Partial<Run>) =>
    Object.values(
      new LessonEvaluator().read(
        names,
        { run: runOf({ seed: 7, ...run }), until: ms(8000), shown: null },
        null,
      ),
    );
  const BOOKS = ['asha.confirmed', 'asha.debited', 'ravi.confirmed', 'ravi.debited'];
  const hers = pay(ms(1000), 'asha', 200);

  test.each([
    ['was never applied', [hers, cut(1015)], [0, 0, 0, 0]],
    ['was applied', [hers, cut(1035)], [0, 200, 0, 0]],
    [
      'was applied, and Ravi then paid from the remaining balance',
      [hers, cut(1035), pay(ms(3000), 'ravi', 200)],
      [0, 200, 200, 200],
    ],
    [
      'was never applied, and Ravi then paid the same amount',
      [hers, cut(1015), pay(ms(3000), 'ravi', 200)],
      [0, 0, 200, 200],
    ],
    [
      'was applied, and so was her second unanswered payment',
      [hers, cut(1035), heal(2500), pay(ms(4000), 'asha', 200), cut(4035)],
      [0, 400, 0, 0],
    ],
  ])(
    'an unanswered payment counts as debited only if it was applied (case: the payment %s)',
    (_, interventions, books) => {
      expect(read(BOOKS, { mode: 'cp', interventions })).toEqual(books);
    },
  );

  test('an acknowledged payment is reported as lost if it was overwritten', () => {
    const interventions = [cut(500), hers, pay(ms(1500), 'ravi', 300), heal(2000)];
    const names = [
      ...BOOKS,
      'lost',
      'lostToClock',
      'paid',
      'broken.no-double-spend',
      'andheri.sold',
      'worli.value',
    ];
    expect(read(names, { mode: 'ap', interventions })).toEqual([
      200, 0, 300, 300, 1, 0, 2, 1, 300, 300,
    ]);
  });

  test('a `LessonEvaluator` that is reused for another run or time gives the same trace hash as a new one', () => {
    const reader = new LessonEvaluator();
    const first = runOf({ mode: 'cp', interventions: [hers] });
    const changed = { ...first, interventions: [hers, cut(1035)] };
    const sittings = [
      [first, 1010],
      [first, 1500],
      [changed, 1600],
      [changed, 3000],
      [changed, 1020],
    ] as const;
    for (const [run, millis] of sittings) {
      const sitting = { run, until: ms(millis), shown: null };
      expect(reader.hashAt(sitting)).toBe(new LessonEvaluator().hashAt(sitting));
    }
  });
});

describe('a learner’s attempt at a lesson exercise', () => {
  const exercise = example.steps[3]!.exercise!;
  const set = { ...scenesOf(example)[3]!.run, interventions: [pay(ms(500), 'ravi', 50)] };
  const withPayments = (count: number, client = 'asha') => [
    ...set.interventions,
    ...Array.from({ length: count }, (_, i) => pay(ms(2000 * (i + 1)), client, 50)),
  ];

  test.each<[string, Partial<Run>, string | null]>([
    ['the maximum number of actions', { interventions: withPayments(4) }, null],
    ['one action too many', { interventions: withPayments(5) }, 'too-many'],
    ['an action by a different client', { interventions: withPayments(1, 'ravi') }, 'not-free'],
    [
      'a kind of action that is not allowed',
      { interventions: [...withPayments(0), { kind: 'crash', at: ms(900), host: 'bkc' }] },
      'not-free',
    ],
    ['removing one of the lesson’s own actions', { interventions: [] }, 'not-free'],
    ['a changed consistency mode', { mode: 'ap' }, 'not-free'],
    ['a changed seed', { seed: 8 }, 'not-free'],
    ['a changed scenario', { scenario: 'india' }, 'not-free'],
    [
      'a changed initial balance',
      { settings: [{ path: 'services.main.initial.wallet', value: 9 }] },
      'not-free',
    ],
  ])(
    'is checked against the exercise’s limits on what the learner may change: %s',
    (_, change, foul) => {
      expect(checkExerciseRules(exercise, set, { ...set, ...change }).foul).toBe(foul);
    },
  );
});
