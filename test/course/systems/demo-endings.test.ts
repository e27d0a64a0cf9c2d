/** Plans every demo of the built-in systems, without the page. demos.test.tsx compares plans with the screen. */
import { describe, expect, it } from 'vitest';
import { OPENING_SEED } from '../../../src/app/run/first-run.ts';
import { BUILT_IN_SYSTEMS } from '../../../src/course/content/systems/index.ts';
import { loadSystemText } from '../../../src/course/content/systems/load-text.ts';
import { planDemo, readingsInTemplate } from '../../../src/engine/internal.ts';
import type { SystemRecord } from '../../../src/engine/internal.ts';
import { en } from '../../../src/ui/text/page/outcomes/en.ts';
import { fillReadingTemplate } from '../../../src/ui/text/readings.ts';
import { sized } from '../../tiers.ts';

const SEEDS = sized([OPENING_SEED], [OPENING_SEED, 1, 2, 3, 4]);

/** Each demo's ending under the page's own seed, in one file for each system. */
const ENDINGS = import.meta.glob<Readonly<Record<string, RegExp>>>('./endings/*.ts', {
  eager: true,
  import: 'endings',
});
const fileOf = ({ scenario }: SystemRecord): string => `./endings/${scenario.name}.ts`;

it('every file in `endings/` is named after a built-in system', () => {
  expect(BUILT_IN_SYSTEMS.map(fileOf)).toEqual(expect.arrayContaining(Object.keys(ENDINGS)));
});

for (const system of BUILT_IN_SYSTEMS)
  describe(`system ${system.scenario.name}:`, () => {
    const { scenario, demos = [] } = system;
    const expected = ENDINGS[fileOf(system)] ?? {};

    it('`endings/` lists exactly its demos', () => {
      expect(Object.keys(expected).toSorted()).toEqual(demos.map(({ id }) => id).toSorted());
    });

    for (const demo of demos)
      it.each(SEEDS)(
        `every step of ${demo.id} fires with its figures measured, up to its ending (seed %i)`,
        async (seed) => {
          const text = await loadSystemText(scenario.name, 'en');
          const plan = planDemo({ system, demo, text, scenario: scenario.name, seed });
          expect(plan.missedStep).toBeNull();
          expect(
            plan.steps
              .flatMap(({ textKeys }) => textKeys)
              .filter((key) => key !== `demo.${demo.id}.see`),
          ).toEqual(demo.steps.flatMap(({ caption }) => caption ?? []));
          const sentences = [...plan.steps, plan.end].map(({ textKeys, values }) => {
            const template = textKeys.map((key) => text[key]).join(' ');
            const names = readingsInTemplate(template);
            expect(names.filter((name) => (values[name] ?? null) === null)).toEqual([]);
            return fillReadingTemplate(en, template, system.readings, values);
          });
          expect(sentences.at(-1)).toMatch(seed === OPENING_SEED ? expected[demo.id]! : /./);
        },
      );
  });
