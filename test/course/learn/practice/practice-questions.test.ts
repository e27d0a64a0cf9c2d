import { describe, expect, test } from 'vitest';
import { LessonEvaluator } from '../../../../src/course/model.ts';
import type { Run, Scenario } from '../../../../src/engine/internal.ts';
import { SELF_STUDY_LESSONS } from '../../../../src/course/lesson/talks.ts';
import {
  measurementInputsOf,
  correctOptions,
} from '../../../../src/course/learn/practice/question.ts';
import type {
  QuestionOption,
  QuestionTextContext,
} from '../../../../src/course/learn/practice/question.ts';
import { runOfScene } from '../../../../src/course/learn/practice/scene.ts';
import {
  QUESTION_KINDS,
  generateQuestion,
  generateSetForLessons,
  generatePersonalSet,
} from '../../../../src/course/learn/practice/set.ts';
import type { QuestionKind } from '../../../../src/course/learn/practice/set.ts';
import { loadPracticeText } from '../../../../src/course/learn/practice/text/load.ts';
import { LANGUAGE_CHOICES, loadWords } from '../../../../src/ui/text/load.ts';
import { personName, placeName } from '../../../../src/ui/text/names.ts';
import { sized } from '../../../tiers.ts';

const SIMULATED = sized(3, 200);
/** The shares of right answers are taken over this many questions of each kind. */
const DRAWN = 600;
const seeds = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

const WORDINGS = await Promise.all(
  LANGUAGE_CHOICES.map(async ({ id }): Promise<QuestionTextContext> => {
    const words = await loadWords(id);
    return {
      text: await loadPracticeText(id),
      nameOf: (person) => personName(words, person),
      placeOf: (host) => placeName(words, host),
    };
  }),
);

/** Quorum arithmetic on a run's description. It uses neither the simulator nor the code that draws questions. */
function arithmeticOf({ scenario, interventions }: Run) {
  const { fibres, clients, services, hosts } = scenario as Scenario;
  const { mode, read, write, initial, keys, raft, retry } = services['main']!;
  const all = <K extends string>(kind: K) =>
    interventions.filter(
      (intervention): intervention is typeof intervention & { kind: K } =>
        intervention.kind === kind,
    );
  const cut = all('cut').flatMap((one) => one.fibres);
  const down = all('crash').map(({ host }) => host);
  const sideOf = (host: string) => {
    const side = new Set([host]);
    for (const reached of side)
      for (const { id, a, b } of fibres)
        if (!cut.includes(id) && [a, b].includes(reached)) side.add(a).add(b);
    return [...side].filter((one) => !down.includes(one));
  };
  const n = hosts.length;
  const level = (given: unknown) =>
    mode === 'ap' ? 1 : mode === 'cp' ? (n + 1) / 2 : Number(given);
  const r = level(read);
  const w = level(write);
  const requests = all('invoke').map(({ client, request, at }) => {
    const { host } =
      all('move').find((one) => one.client === client) ?? clients.find(({ id }) => id === client)!;
    const side = sideOf(host);
    const amount =
      request.kind === 'change' && 'amount' in request.change ? request.change.amount : 0;
    const stamp = at + (all('skew').find((one) => one.host === host)?.offset ?? 0);
    const ok = side.length >= (request.kind === 'check' ? r : Math.max(r, w));
    return { client, host, side, amount, at, stamp, ok };
  });
  const [first, second = first] = requests as [(typeof requests)[0], (typeof requests)[0]?];
  return {
    mode,
    n,
    r,
    w,
    first,
    second,
    start: initial['wallet']!,
    merges: keys?.['wallet']?.join === 'merge',
    leader: Object.keys(raft?.start ?? {})[0],
    retry,
    cutAt: all('cut')[0]?.at ?? Infinity,
    together: first.side.includes(second.host),
  };
}

type Arithmetic = ReturnType<typeof arithmeticOf>;

const served = ({ first, second }: Arithmetic) =>
  first.ok === second.ok ? (first.ok ? 'both' : 'neither') : (first.ok ? first : second).client;

/** The id of the right option of a prediction, or whether a choice meets its requirement. */
const EXPECTED: Record<QuestionKind, (facts: Arithmetic) => string | number | boolean> = {
  majority: served,
  quorum: served,
  crash: ({ first }) => (first.ok ? 'yes' : 'no'),
  // A cable takes about 20 ms.
  timeout: ({ first, cutAt }) => (cutAt - first.at > 20_000 ? 1 : 0),
  retry: ({ retry }) => (retry?.id === 'same' ? 1 : 2),
  latency: ({ mode, leader, first, second }) =>
    mode === 'ap' ? 'same' : [first, second].find(({ host }) => host === leader)!.client,
  read: ({ first, second, together, start }) =>
    second.ok ? start - (first.ok && together ? first.amount : 0) : 'error',
  overlap: ({ r, w, n }) => (r + w > n ? 'cannot' : 'can'),
  race: ({ mode, r, w, n, first, second }) =>
    mode === 'cp' || (first.at < second.at && r + w > n) ? 'one' : 'both',
  repair: ({ first, second, together }) =>
    first.ok && second.ok && !together ? first.client : 'neither',
  lost: ({ first, second, together }) =>
    together ? 'neither' : (first.stamp > second.stamp ? second : first).client,
  clock: ({ first, second, start }) => start - (first.stamp > second.stamp ? first : second).amount,
  merge: ({ first, second, start, merges }) => start + second.amount + (merges ? first.amount : 0),
  survive: ({ first, second }) => first.ok && !second.ok,
  // The products that cannot cover both requests must refuse one, and the others must serve both.
  product: ({ first, second, start }) =>
    (first.ok && second.ok) === first.amount + second.amount <= start,
};

function expectedOf(kind: QuestionKind, options: readonly QuestionOption[]): QuestionOption[] {
  return options.filter(({ id, scene }) => {
    const expected = EXPECTED[kind](arithmeticOf(runOfScene(scene)));
    return expected === true || String(expected) === id;
  });
}

describe.each(QUESTION_KINDS)('practice questions of the kind %s', (kind) => {
  test(`have one right option, which arithmetic confirms, and whole sentences (${SIMULATED} simulated)`, () => {
    for (const seed of seeds(SIMULATED)) {
      const question = generateQuestion({ kind, seed });
      const evaluator = new LessonEvaluator();
      const readings = measurementInputsOf(question).map(({ readingNames, moment }) =>
        evaluator.read(readingNames, moment, null),
      );
      const right = correctOptions(question, readings).map(({ id }) => id);
      const context = `seed ${seed}: ${JSON.stringify(readings)}`;
      expect(right, context).toHaveLength(1);
      expect(right, context).toEqual(expectedOf(kind, question.options).map(({ id }) => id));
      expect(SELF_STUDY_LESSONS.map(({ id }) => id)).toContain(question.lesson);
      for (const wording of WORDINGS) {
        const labels = question.options.map(({ label }) => label(wording));
        expect(new Set(labels).size).toBe(labels.length);
        const reasons = question.options.flatMap(({ scene }, index) =>
          question.why(wording, readings[index]!, scene),
        );
        for (const sentence of [question.story(wording), question.prompt(wording), ...reasons]) {
          expect(sentence).toMatch(/[.।?]$/);
          expect(sentence).not.toMatch(/undefined|null|NaN|\b1 replicas|\b1 (replica )?(hain|हैं)/);
        }
      }
    }
  }, 300_000);

  test('give nothing away by position or length, in any language @prove', () => {
    const drawn = seeds(DRAWN).map((seed) => {
      const { options } = generateQuestion({ kind, seed });
      return { options, right: expectedOf(kind, options)[0]! };
    });
    const count = drawn[0]!.options.length;
    /** How often a guesser is right who picks at random among the options with the highest score. */
    const shareOf = (score: (option: QuestionOption, index: number) => number) =>
      drawn.reduce((sum, { options, right }) => {
        const best = Math.max(...options.map(score));
        const picked = options.filter((option, index) => score(option, index) === best);
        return sum + (picked.includes(right) ? 1 / picked.length : 0);
      }, 0) / DRAWN;
    const shares = [
      ...seeds(count).map((place) => shareOf((_, index) => Number(index + 1 === place))),
      ...WORDINGS.flatMap((wording) =>
        [1, -1].map((sign) => shareOf(({ label }) => sign * label(wording).length)),
      ),
    ];
    // Three standard deviations of a fair coin over 600 draws are 0.061.
    for (const share of shares) expect(Math.abs(share - 1 / count)).toBeLessThan(0.065);
  }, 60_000);
});

describe('a set', () => {
  test('has ten different kinds, and begins with those that are due', () => {
    for (const seed of seeds(50)) {
      const kinds = generatePersonalSet(seed, ['race', 'clock', 'retired']).map(({ kind }) => kind);
      expect(new Set(kinds).size).toBe(10);
      expect(kinds.slice(0, 2)).toEqual(['clock', 'race']);
    }
    expect(generatePersonalSet(1, QUESTION_KINDS)).toHaveLength(10);
  });

  test.each([2, 3, SELF_STUDY_LESSONS.length])(
    'on the first %i lessons asks ten questions about only those',
    (count) => {
      const had = SELF_STUDY_LESSONS.slice(0, count).map(({ id }) => id);
      for (const seed of seeds(20)) {
        const lessons = generateSetForLessons(seed, [], had).map(
          (one) => generateQuestion(one).lesson,
        );
        expect(lessons).toHaveLength(10);
        expect(had).toEqual(expect.arrayContaining(lessons));
      }
    },
  );
});

test('the lost payment is the first, the second or neither about equally often', () => {
  const answers = seeds(90).map((seed) => {
    const { options } = generateQuestion({ kind: 'lost', seed });
    const { id, scene } = expectedOf('lost', options)[0]!;
    return id === 'neither' ? id : id === scene.acts[0]!.by;
  });
  for (const answer of [true, false, 'neither'])
    expect(answers.filter((one) => one === answer).length).toBeGreaterThan(20);
});
