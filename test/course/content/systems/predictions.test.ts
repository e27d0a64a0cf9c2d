/** Each built-in system's prediction is answered by its run. */
import { describe, expect, test } from 'vitest';
import { OPENING_SEED } from '../../../../src/app/run/first-run.ts';
import { BUILT_IN_SYSTEMS } from '../../../../src/course/content/systems/index.ts';
import { loadSystemText } from '../../../../src/course/content/systems/load-text.ts';
import {
  builtInSystem,
  chaptersOf,
  validateSystem,
  mainDemos,
  planDemo,
  predictionAnsweredBy,
  correctOptionIndex,
} from '../../../../src/engine/internal.ts';
import type { SystemRecord } from '../../../../src/engine/internal.ts';
import { COURSE_PATH } from '../../../../src/course/content/chapters.ts';
import { decodeLink } from '../../../../src/formats/link/link.ts';
import { fragmentOf } from '../../../app/app-harness.ts';
import { sized } from '../../../tiers.ts';

const SEEDS = [OPENING_SEED, 750_001, ...sized([], [750_002, 1, 2, 3, 4, 5, 6, 7])];

const plans = new Map<string, ReturnType<typeof planDemo>>();

/** Plans a demo once for each seed, since a system's first demo has two tests. */
function planOf(system: SystemRecord, demo: ReturnType<typeof firstDemo>, seed: number) {
  const scenario = system.scenario.name;
  const key = `${scenario} ${demo.id} ${seed}`;
  if (!plans.has(key)) plans.set(key, planDemo({ system, demo, text: {}, scenario, seed }));
  return plans.get(key)!;
}

const firstDemo = (system: SystemRecord) => chaptersOf(system)[0]!.demos[0]!;

describe.each(BUILT_IN_SYSTEMS)('the prediction of $scenario.name', (system) => {
  const { name } = system.scenario;

  test('is about the first demo, and has its sentences', async () => {
    const { demo, options } = system.prediction!;
    expect(demo).toBe(firstDemo(system).id);
    expect(Object.keys(await loadSystemText(name, 'en'))).toEqual(
      expect.arrayContaining([
        'prediction',
        'cap',
        'answer',
        ...options.map(({ caption }) => caption),
      ]),
    );
  });

  test('has one right option, the same under every seed', () => {
    const right = SEEDS.map((seed) => {
      const { end, missedStep } = planOf(system, firstDemo(system), seed);
      return missedStep === null ? correctOptionIndex(system.prediction!, end.values) : null;
    });
    expect(right).not.toContain(null);
    expect(new Set(right).size).toBe(1);
  });
});

const PATH_SEEDS = [OPENING_SEED, 750_001, ...sized([], [1, 2, 3, 4])];
const ON_PATH = COURSE_PATH.filter(({ kind }) => kind === 'system').map(({ id }) => id);

describe.each(BUILT_IN_SYSTEMS)('the story of $scenario.name', (system) => {
  const { name } = system.scenario;

  test('introduces each later part, and ends after two to four runs', async () => {
    const keys = chaptersOf(system)
      .slice(1)
      .flatMap(({ id }) => [`chapter.${id}.question`, `chapter.${id}.setting`]);
    expect(Object.keys(await loadSystemText(name, 'en'))).toEqual(expect.arrayContaining(keys));
    expect([2, 3, 4]).toContain(mainDemos(system).length);
  });

  if (ON_PATH.includes(name) || system.predictions)
    test.each(mainDemos(system))(
      'asks before $id, with the same one right answer on every seed',
      async (demo) => {
        const prediction = predictionAnsweredBy(system, demo)!;
        const keys = [prediction.ask, ...prediction.options.map(({ caption }) => caption)];
        expect(Object.keys(await loadSystemText(name, 'en'))).toEqual(expect.arrayContaining(keys));
        const right = (ON_PATH.includes(name) ? PATH_SEEDS : SEEDS).map((seed) => {
          const { end, missedStep } = planOf(system, demo, seed);
          // After a reload, the story recognises its demo by the run in the address.
          const link = decodeLink(fragmentOf({ run: end.run, playhead: end.at }));
          expect(link.ok && link.value.run).toEqual(end.run);
          return missedStep === null ? correctOptionIndex(prediction, end.values) : null;
        });
        expect(right).not.toContain(null);
        expect(new Set(right).size).toBe(1);
      },
    );
});

test('following the next system visits them all', () => {
  const visited = new Set<SystemRecord | undefined>();
  for (let one = BUILT_IN_SYSTEMS[0]; !visited.has(one); one = builtInSystem(one!.nextSystem!))
    visited.add(one);
  expect(visited.size).toBe(BUILT_IN_SYSTEMS.length);
});

test('no option is right if the run bears out none, or several', () => {
  const options = [1, 2].map((least) => ({ if: [['n', '>=', least] as const], caption: 'option' }));
  expect([0, 1, 2].map((n) => correctOptionIndex({ options }, { n }))).toEqual([null, 0, null]);
});

test('a file is refused if its prediction or next system names something that is not there', () => {
  const option = { if: [['luck', 'is', 0]], caption: 'option' };
  const prediction = { demo: 'gone', options: [option, option] };
  const file = {
    version: 1,
    ...BUILT_IN_SYSTEMS[0],
    prediction,
    predictions: [{ ...BUILT_IN_SYSTEMS[0]!.prediction, demo: 'gone' }],
    further: { chapters: ['gone'], demos: ['gone'] },
    nextSystem: 'moon',
  };
  expect(validateSystem(file, false).problems.map(({ path }) => path)).toEqual([
    'predictions.0.demo',
    'prediction.demo',
    'prediction.options.0.if.0.0',
    'prediction.options.1.if.0.0',
    'further.chapters.0',
    'further.demos.0',
    'nextSystem',
  ]);
});
