/** Taps the main button in every frame on a slow phone, and looks at each commit to the DOM. */
import type { Page } from '@playwright/test';
import { lessonStepFragment } from '../../src/course/lesson/links.ts';
import { OPENING_SEED } from '../../src/app/run/first-run.ts';
import { CLASSIC_SCENES } from '../../src/course/content/classics/index.ts';
import { LESSONS } from '../../src/course/content/lessons/index.ts';
import { BUILT_IN_SYSTEMS } from '../../src/course/content/systems/index.ts';
import { loadSystemText } from '../../src/course/content/systems/load-text.ts';
import { chaptersOf, mainDemos, planDemo } from '../../src/engine/internal.ts';
import { scenesOf } from '../../src/formats/lesson/scenes.ts';
import { en } from '../../src/ui/text/page/outcomes/en.ts';
import { readingCellText, fillReadingTemplate } from '../../src/ui/text/readings.ts';
import { presetLanguage } from './steps/languages.ts';
import { expect, test } from './steps/test.ts';
import { sample, sized } from '../tiers.ts';

const SLOWDOWN = sized(3, 6);
/** A verdict that is tapped past lasts one frame. One that is held lasts three, even if frames are at their slowest. */
const LEAST_FRAMES = 3;
const SAMPLE = new Set([LESSONS[0]!.id]);

interface Screen {
  /** A system's demo, or a lesson's step as "Step 2 of 5". */
  readonly place: string;
  readonly phase: string;
  readonly caption: string;
  readonly verdict: string;
  readonly table: string;
  readonly mechanism: string;
  /** The moment that the map shows. */
  readonly time: number;
  /** How many frames painted it. */
  frames: number;
}

/** Returns every screen on the way, once `end` matches an element or the next lesson has begun. */
async function tapThrough(page: Page, end: string): Promise<Screen[]> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
  return page.evaluate(
    (last) =>
      new Promise<Screen[]>((resolve) => {
        const one = (selector: string) => document.querySelector<HTMLInputElement>(selector);
        const text = (selector: string): string =>
          [...document.querySelectorAll(selector)].map((part) => part.textContent).join(' | ');
        const screens: Screen[] = [];
        const title = text('.lesson .story-heading h2');
        let before = '';
        const isOver = (): boolean =>
          one(last) !== null || text('.lesson .story-heading h2') !== title;
        const look = (): Screen => {
          const screen = {
            place: one('.strategy-table :checked')?.value ?? text('.lesson-where'),
            phase: one('.lesson')?.dataset['phase'] ?? '',
            caption: text('.system-column .story-step small + .story-caption'),
            verdict: text('.story-conclusion, .story-result, .lesson .story-caption'),
            table: text('.strategy-table [aria-current] td b'),
            mechanism: text('.mechanism-measured[aria-busy]'),
            time: Number(one('.run-hash')?.dataset['time']),
          };
          if (!isOver() && JSON.stringify(screen) !== before)
            screens.push({ ...screen, frames: 0 });
          before = JSON.stringify(screen);
          return screens.at(-1)!;
        };
        const everything = {
          subtree: true,
          childList: true,
          characterData: true,
          attributes: true,
        };
        new MutationObserver(look).observe(document.body, everything);
        requestAnimationFrame(function frame() {
          if (isOver()) return resolve(screens);
          look().frames += 1;
          one('.story-next')?.click();
          requestAnimationFrame(frame);
        });
      }),
    end,
  );
}

const framesOf = (screens: readonly Screen[]): number =>
  screens.reduce((sum, { frames }) => sum + frames, 0);

const distinct = (screens: readonly Screen[], part: 'mechanism' | 'table' | 'time') => [
  ...new Set(screens.map((screen) => screen[part])),
];

/** A view that is still loading is empty, which is no other moment's picture. */
const drawings = (screens: readonly Screen[]) => distinct(screens, 'mechanism').filter(Boolean);

test.use({ viewport: { width: 360, height: 640 } });
test.beforeEach(({ page }) => presetLanguage(page, 'en', true));

for (const system of BUILT_IN_SYSTEMS) {
  const { name } = system.scenario;
  test(`fast taps through the system ${name} show each caption with its own figures, and every verdict @prove`, async ({
    page,
  }) => {
    test.slow();
    const text = await loadSystemText(name, 'en');
    await page.goto('./?systems');
    await page.locator(`[data-system="${name}"]`).click();
    await page.locator('.story-next').waitFor();
    const screens = await tapThrough(page, '.story-summary');
    for (const { columns, demos } of chaptersOf(system))
      for (const demo of demos.filter((one) => mainDemos(system).includes(one))) {
        const { steps, end } = planDemo({ system, demo, text, scenario: name, seed: OPENING_SEED });
        const own = screens.filter(({ place }) => place === demo.id);
        const expected = [...steps, end].map(({ at, textKeys, values }) => ({
          caption: fillReadingTemplate(
            en,
            textKeys.map((key) => text[key]).join(' '),
            system.readings,
            values,
          ),
          time: at,
          table: columns
            .map(({ reading }) => readingCellText(en, system.readings, reading, values)[0])
            .join(' | '),
        }));
        const ending = expected.at(-1)!;
        // The last caption stays while the run goes to its end.
        const allowed = [...expected, { ...ending, caption: expected.at(-2)?.caption }];
        for (const { caption, time, table } of own.filter((screen) => screen.caption))
          expect.soft(allowed, demo.id).toContainEqual({ caption, time, table });
        const verdicts = own.filter(({ verdict }) => verdict);
        expect.soft(distinct(verdicts, 'table'), demo.id).toEqual([ending.table]);
        expect.soft(distinct(verdicts, 'time'), demo.id).toEqual([ending.time]);
        expect.soft(framesOf(verdicts), demo.id).toBeGreaterThanOrEqual(LEAST_FRAMES);
        for (const { time } of expected) {
          const shown = own.filter((one) => one.time === time && (one.caption || one.verdict));
          expect.soft(shown, `${demo.id} at ${time}`).not.toEqual([]);
          expect.soft(drawings(shown).slice(1), `${demo.id} at ${time}`).toEqual([]);
        }
      }
  });
}

for (const lesson of sample([...LESSONS, ...CLASSIC_SCENES], ({ id }) => SAMPLE.has(id)))
  // CI covers this in test/app/player/player.test.ts ("pressing twice to skip a wait does not skip its result").
  test(`fast taps through the lesson ${lesson.id} show each caption at its own moment, and every verdict @prove`, async ({
    page,
  }) => {
    test.slow();
    await page.goto(`./#${lessonStepFragment({ lesson, stepIndex: 0 })}`);
    await page.locator('.story-next').waitFor();
    const screens = await tapThrough(page, 'dialog[open], .page');
    for (const [index, { from, until, part }] of scenesOf(lesson).entries()) {
      const { bet, result, exercise } = lesson.steps[index]!;
      const where = `step ${index + 1}`;
      const own = screens.filter(({ place }) => Number(/\d+/.exec(place)) === index + 1);
      expect.soft(own, where).not.toEqual([]);
      // An exercise plays on for as long as the learner likes.
      if (exercise) continue;
      expect
        .soft(
          own.filter(({ time }) => !(time >= from && time <= until)),
          where,
        )
        .toEqual([]);
      const done = own.filter(({ phase }) => phase === 'done');
      expect
        .soft(
          done.filter(({ time }) => time !== until),
          where,
        )
        .toEqual([]);
      expect.soft(drawings(done).slice(1), where).toEqual([]);
      if (bet ?? result ?? part === 'say')
        expect.soft(framesOf(done), where).toBeGreaterThanOrEqual(LEAST_FRAMES);
    }
  });
