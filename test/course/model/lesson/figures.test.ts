// @everyday
import { describe, expect, test } from 'vitest';
import { LESSONS } from '../../../../src/course/content/lessons/index.ts';
import { LessonEvaluator, evaluateLessonStep, parseLesson } from '../../../../src/course/model.ts';
import { scenesOf, withSeed } from '../../../../src/formats/lesson/scenes.ts';
import type { FigureData, FigureBox } from '../../../../src/course/model.ts';
import type { Lesson, LessonStep } from '../../../../src/formats/lesson/types.ts';
import { FIGURE_KINDS } from '../../../../src/formats/lesson/types.ts';
import { builtInLesson } from '../../../../src/course/lesson/talks.ts';
import { loadLessonText } from '../../../../src/course/lesson/views/text/load.ts';
import { sized } from '../../../tiers.ts';

const SEEDS = sized([7], [7, 1, 2, 3, 4]);
/** Some lessons crash or cut off BKC by name, and need it to lead. */
const SEEDS_THAT_ELECT_BKC = sized([7], [7, 5, 6, 14, 15]);

function drawn<As extends FigureData['as']>(as: As, lesson: Lesson, step: number) {
  const { drawing } = evaluateLessonStep(lesson.steps[step]!, scenesOf(lesson)[step]!);
  expect(drawing?.as).toBe(as);
  return drawing as Extract<FigureData, { as: As }>;
}

const lessonOf = (id: string): Lesson => builtInLesson(id)!;
const withFigure = (lesson: Lesson, kind: (typeof FIGURE_KINDS)[number]): Lesson => ({
  ...lesson,
  steps: lesson.steps.map((step) => ({ ...step, figure: { kind, title: 'title' } })),
});
const numberOf = ({ value }: FigureBox) => (typeof value === 'object' ? value?.data : value);
const boxes = (lesson: Lesson, step: number): string[] =>
  drawn('boxes', lesson, step).rows.map((row) =>
    row.boxes
      .flatMap((box) => [box.link, box.of, numberOf(box) ?? '-', box.note])
      .filter((part) => part !== undefined && part !== 'next')
      .join(' '),
  );
const grid = (lesson: Lesson, step: number) =>
  drawn('grid', lesson, step).rows.map(
    ({ client, did, value, hosts, outcome }) =>
      `${client} ${did} ${value}: ${hosts.length} ${outcome}`,
  );

describe.each(SEEDS)('the diagrams in lessons, with seed %i', (seed) => {
  test('after a partition heals, every replica’s like counter equals the sum of the three cities’ separate counts', () => {
    const likes = withSeed(lessonOf('likes'), seed);
    const shows = ['mumbai', 'delhi', 'bengaluru'].map((city) => `${city}-1.value`);
    const reader = new LessonEvaluator();
    const [apart, merged] = [1, 2].map((step) =>
      Object.values(reader.read(shows, scenesOf(likes)[step]!, null)),
    );
    const sum = apart!.reduce((all: number, one) => all + Number(one), 0);
    expect(sum).toBeGreaterThan(300);
    expect(merged).toEqual([sum, sum, sum]);
    expect(drawn('boxes', withFigure(likes, 'sum'), 2).rows[0]!.boxes.map(numberOf)).toEqual([
      ...apart!,
      sum,
    ]);
  });

  test('the latency diagram shows that CP is slower than AP, and that only AP has anomalies', () => {
    const sunny = withSeed(lessonOf('sunny'), seed);
    const [ap, cp] = drawn('bars', sunny, 2).rows;
    expect(ap!.p50).toBeLessThan(5000);
    expect(cp!.p50).toBeGreaterThan(50_000);
    expect([ap!.anomalies > 0, cp!.anomalies]).toEqual([true, 0]);
    const shows = ['mumbai', 'delhi', 'hyderabad', 'bengaluru', 'chennai'].map(
      (id) => `${id}.value`,
    );
    const balances = Object.values(new LessonEvaluator().read(shows, scenesOf(sunny)[2]!, null));
    expect([...new Set(balances)]).toEqual([expect.any(Number)]);
  });

  test('the quorum diagram shows that two concurrent payments both read the same balance before either writes', () => {
    const lock = withSeed(lessonOf('lock'), seed);
    const rows = grid(lock, 2);
    expect(rows.slice(0, 2).toSorted()).toEqual(['asha read 600: 3 null', 'ravi read 600: 3 null']);
    expect(rows.slice(2).toSorted()).toEqual(['asha wrote 200: 3 ok', 'ravi wrote 300: 3 ok']);
  });
});

test('a lesson figure does not draw a read repair as a write by the reading client', () => {
  const lock = lessonOf('lock');
  const steps = [{ ...lock.steps[0], figure: lock.steps[2].figure }];
  expect(grid({ ...lock, steps }, 0)).toEqual([
    'asha read 600: 3 null',
    'asha wrote 500: 3 ok',
    'ravi read 500: 3 null',
  ]);
});

test('a lesson’s diagram shows a payment as acknowledged only if the payment reaches enough replicas', () => {
  expect(grid(lessonOf('refuse'), 3)).toEqual(['asha reached 3: 4 ok', 'ravi reached 3: 1 failed']);
  expect(grid(lessonOf('quorum'), 3)).toEqual([
    'asha reached 5: 2 failed',
    'ravi reached 5: 3 failed',
  ]);
});

test('a lesson’s diagram marks a write as lost only after the partition heals', () => {
  const always = withFigure(lessonOf('always'), 'writes');
  expect(boxes(always, 2).join()).not.toMatch(/lost|kept/);
  expect(boxes(always, 3)).toEqual([
    'nariman-point 500 nariman-point 100 lost asha ok',
    'andheri 500 andheri 200 kept ravi ok',
  ]);
  const skew = { kind: 'skew', at: 1, host: 'nariman-point', offset: 120_000_000 } as const;
  const skewed = { ...always, run: { ...always.run, interventions: [skew] } };
  expect(boxes(skewed, 3).join()).toMatch(/100 kept.*200 lost/);
});

test('the lesson’s diagram marks a train departure board as stale only once it has missed an acknowledged write', () => {
  const boards = lessonOf('boards');
  expect(boxes(boards, 2)).toEqual(['mumbai-central 1 cut andheri 7 stale whole borivali 7 stale']);
  expect(boxes(boards, 3)).toEqual([
    'mumbai-central 1 refused cut dadar 7 whole andheri 7 whole borivali 7',
  ]);
});

test('a lesson diagram that compares two runs has one row per run', () => {
  expect(boxes(lessonOf('beat'), 3)).toEqual([
    'asha ok mumbai 100 cut delhi 500 ravi 500 stale',
    'asha - mumbai 500 cut delhi 500 ravi 500',
  ]);
  expect(boxes(lessonOf('down'), 4)).toEqual([
    'asha failed nariman-point 600 out bkc 600 leader',
    'asha unknown nariman-point 600 in bkc 600 leader',
  ]);
});

describe.each(SEEDS_THAT_ELECT_BKC)('the figures that carry a step alone, with seed %i', (seed) => {
  const seeded = (id: string): Lesson => withSeed(lessonOf(id), seed);

  test('the leader debits a retry with a new id, and only answers one whose id it has seen', () => {
    const [fresh, same] = drawn('tries', seeded('pending'), 6).rows;
    const [a, b] = fresh!.tries.map(({ id }) => id);
    expect(b).not.toBe(a);
    expect(fresh).toMatchObject({
      taken: 400,
      tries: [
        { idsSeen: [], balance: 400, answer: 'unknown' },
        { idsSeen: [a], balance: 200, answer: 'ok' },
      ],
    });
    expect(same).toMatchObject({
      taken: 200,
      tries: [
        { id: a, idsSeen: [], balance: 400, answer: 'unknown' },
        { id: a, idsSeen: [a], balance: null, answer: 'ok' },
      ],
    });
  });

  test('a payment that is cut off on its way never reaches the leader', () => {
    expect(drawn('tries', seeded('pending'), 1).rows).toMatchObject([
      { isRetried: false, taken: 0, tries: [{ idsSeen: null, answer: 'unknown' }] },
    ]);
  });

  test('a payment whose answer is cut off is Pending too, but debited', () => {
    expect(drawn('tries', seeded('pending'), 2).rows).toMatchObject([
      { taken: 0, tries: [{ answer: 'unknown' }] },
      { taken: 200, tries: [{ answer: 'unknown' }] },
    ]);
  });

  test.each([
    [1, 1, expect.any(String)],
    [7, 3, null],
  ])(
    'in failure detection at index %i, a follower hears the same after a crash and after a cut',
    (step, silentCount, newLeader) => {
      const silence = drawn('silence', seeded('down'), step);
      const [crash, cut] = silence.rows.map(({ heartbeats }) => ({
        heard: heartbeats.flatMap(({ heardAt }) => heardAt ?? []),
        lost: heartbeats.filter(({ heardAt }) => heardAt === null).length,
      }));
      expect(silence).toMatchObject({
        isAlike: true,
        silentCount,
        rows: [
          { fault: 'crash', newLeader },
          { fault: 'cut', newLeader },
        ],
      });
      expect(crash).toEqual({ heard: cut!.heard, lost: 0 });
      expect([cut!.heard.length, cut!.lost > 1]).toEqual([3, true]);
    },
  );

  test('of two leaders only the newer commits, and the repair drops the other’s payment', () => {
    const [apart, repaired] = [2, 3].map(
      (step) => drawn('events', seeded('two-leaders'), step).rows[0]!.diagram,
    );
    const lanesWith = ({ marks, lanes }, is: string) =>
      marks
        .filter((mark) => mark.is === is)
        .map(({ lane }) => lanes[lane].id)
        .toSorted();
    expect(
      apart.lanes.flatMap(({ states }) =>
        states.at(-1)?.role === 'leader' ? states.at(-1).term : [],
      ),
    ).toEqual([2, 1]);
    expect(apart.requests.map(({ record }) => record.outcome)).toEqual([null, 'ok']);
    expect([apart, repaired].map((one) => lanesWith(one, 'discards'))).toEqual([
      [],
      ['nariman-point', 'worli'],
    ]);
  });
});

test('under every R and W that lets the south pay, the north pays too, and that is a violation', () => {
  const cells = drawn('levels', lessonOf('quorum'), 6).rows.map((row) =>
    row.map(({ paid, isLinearizable }) => `${paid.length}${isLinearizable ? '' : '!'}`).join(' '),
  );
  expect(cells).toEqual(['2! 2! 1 0 0', '2! 2! 1 0 0', '1 1 1 0 0', '0 0 0 0 0', '0 0 0 0 0']);
});

describe('figures in a lesson file', () => {
  const written = (step: LessonStep): Lesson => ({
    ...lessonOf('refuse'),
    steps: [step],
    text: { en: { title: 'Title' } },
  });

  test.each(FIGURE_KINDS)(
    'a figure of kind %s can be drawn for a run with no operations',
    (kind) => {
      const lesson = written({ figure: { kind, title: 'title' } });
      expect(parseLesson(lesson).ok).toBe(true);
      const { drawing } = evaluateLessonStep(lesson.steps[0]!, scenesOf(lesson)[0]!);
      expect(drawing!.rows.length).toBeLessThan(2);
    },
  );

  test.each([
    ['steps.0.figure.kind', { figure: { kind: 'pie', title: 'title' } }],
    ['steps.0', { figure: { kind: 'sum', title: 'unwritten' } }],
    ['steps.0.restart', { figure: { kind: 'paths', title: 'title', runs: ['title', 'title'] } }],
    [
      'steps.0.figure',
      { figure: { kind: 'sum', title: 'title' }, exercise: { goal: [['paid', 'is', 1]] } },
    ],
  ])(
    'the lesson parser rejects an invalid figure and reports where the error is: %s',
    (path, step) => {
      expect(parseLesson(written(step as LessonStep))).toMatchObject({
        ok: false,
        problem: { path },
      });
    },
  );
});

test.each(['en', 'hi-Latn', 'hi'] as const)(
  'in the language %s, the first eight lessons mention every key technical term',
  async (language) => {
    const words: Record<string, Record<string, string>> = (await loadLessonText(language)).lessons;
    // A step shows one text of each group, depending on the option that the learner chooses.
    const groups = LESSONS.slice(0, 8).flatMap(({ id, steps }) =>
      steps
        .flatMap(({ caption, figure, bet }) => [
          [caption],
          [figure?.title],
          bet?.options.map(({ feedback, explanation }) => explanation ?? feedback) ?? [caption],
        ])
        .map((keys) => keys.map((key) => words[id]![key ?? '']?.toLowerCase())),
    );
    const isSeen = (term: string) =>
      groups.some((texts) => texts.every((text) => text?.includes(term)));
    const terms =
      'network partition,replica,linearizable,stale read,quorum,split brain,pacelc,last write wins,crdt,idempotency,latency,leader,majority,r + w > n';
    expect(terms.split(',').filter((term) => !isSeen(term))).toEqual([]);
  },
);

test.each(['reach', 'quorums'] as const)(
  'in CP mode, a lesson figure does not count crashed replicas as reachable (figure kind %s)',
  (kind) => {
    const refuse = lessonOf('refuse');
    const crashes = ['worli', 'andheri', 'vashi'].map((host) => ({
      after: 0,
      kind: 'crash',
      host,
    }));
    const [payment] = refuse.steps[0]!.interventions!;
    const step = {
      interventions: [...crashes, payment],
      duration: 2_000_000,
      figure: { kind, title: 'reach' },
    } as LessonStep;
    expect(grid({ ...refuse, steps: [step] }, 0)).toEqual([
      expect.stringMatching(/^asha reached 3: 2 /),
    ]);
  },
);
