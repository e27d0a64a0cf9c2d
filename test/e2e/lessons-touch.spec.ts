import type { Locator, Page } from '@playwright/test';
import { LESSONS } from '../../src/course/content/lessons/index.ts';
import { ISLAND_FIBRES } from '../../src/formats/lesson/builders.ts';
import { lessonStepFragment } from '../../src/course/lesson/links.ts';
import { presetLanguage } from './steps/languages.ts';
import { draw, finger, lineAcross } from './steps/strokes.ts';
import { expect, test } from './steps/test.ts';
import { sample } from '../tiers.ts';

test.use({ savesData: true, viewport: { width: 360, height: 640 } });

const SAMPLE = ['always otherRule', 'refuse noSide'];

const tap = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().tap();
const swipe = async (page: Page, fibres: readonly string[]) =>
  draw(await finger(page), await lineAcross(page, fibres));
const phone = (page: Page, name: string): Locator =>
  page.getByRole('region', { name: new RegExp(`^${name}`) });
const pay = (page: Page, name: string) => tap(page, new RegExp(`^${name}: pay`));
const timeOf = async (page: Page) =>
  Number(await page.locator('.run-hash').getAttribute('data-time'));

async function cut(page: Page, fibres: readonly string[]): Promise<void> {
  await swipe(page, fibres);
  await expect(page.getByRole('button', { name: /^Repair/ }).last()).toBeEnabled();
}

async function payBothAndRepair(page: Page): Promise<void> {
  for (const name of ['Asha', 'Ravi']) {
    await pay(page, name);
    await expect(phone(page, name)).toContainText('Paid');
  }
  await page
    .locator('.story-bar')
    .getByRole('button', { name: /^Repair/ })
    .tap();
}

async function choose(page: Page, group: string, value: string): Promise<void> {
  await page.getByRole('group', { name: group, exact: true }).getByText(value).tap();
}

const setMode = (mode: RegExp) => (page: Page) =>
  page.locator('.lesson-task').getByRole('radio', { name: mode }).tap();

/** What each exercise's caption and hint say to do. */
const EXERCISES: Record<string, (page: Page) => Promise<void>> = {
  'refuse noSide': async (page) => {
    await cut(page, ISLAND_FIBRES);
    await swipe(page, ['western-line', 'airoli']);
  },
  'always loseOne': async (page) => {
    await cut(page, ISLAND_FIBRES);
    await payBothAndRepair(page);
  },
  'always withoutCut': async (page) => {
    await pay(page, 'Asha');
    await pay(page, 'Ravi');
  },
  'always earlierWins': async (page) => {
    await tap(page, /clock ahead/);
    await payBothAndRepair(page);
  },
  'likes seats': (page) => tap(page, 'Shared out before'),
  'boards withAge': (page) => tap(page, 'Guesses, then waits'),
  'pending twice': async (page) => {
    await pay(page, 'Asha');
    await tap(page, 'Wait a little');
    await expect(page.getByText(/BKC has her payment/)).toBeVisible();
    await page.locator('.lesson-task').getByRole('button', { name: 'Cut off: South Mumbai' }).tap();
    await expect(page.getByText(/₹200 was taken/)).toBeVisible();
    await page
      .locator('.story-bar')
      .getByRole('button', { name: /^Repair/ })
      .tap();
    await expect(page.locator('.map-sign[aria-label*="Refuses" i]')).toHaveCount(0);
    const repairedAt = await timeOf(page);
    await expect.poll(() => timeOf(page)).toBeGreaterThan(repairedAt + 1_000_000);
    await pay(page, 'Asha');
  },
  'sunny quicker': async (page) => {
    await tap(page, 'Asha to BKC');
    await pay(page, 'Asha');
  },
  'quorum paySouth': async (page) => {
    await choose(page, 'W', '2');
    await choose(page, 'R', '2');
  },
  'quorum andRight': (page) => tap(page, 'Try all 25'),
  'lock onlyOne': setMode(/^CP/),
  'down stopThem': async (page) => {
    for (const place of ['Worli', 'BKC', 'Vashi']) await tap(page, `Stop ${place}`);
    await pay(page, 'Asha');
  },
  'down serveBoth': setMode(/^AP/),
  'beat choose': (page) => tap(page, 'Try all 6'),
};

/** How the two exercises end that cannot be solved. */
const ENDINGS: Record<string, RegExp> = {
  'quorum andRight': /25 settings tried, none/,
  'beat choose': /Each loses C or A/,
};

const STEPS = LESSONS.flatMap((lesson) =>
  lesson.steps.map((step, stepIndex) => ({
    lesson,
    step,
    stepIndex,
    name: `${lesson.id} ${step.caption}`,
  })),
);

for (const { lesson, step, stepIndex, name } of sample(STEPS, (one) => SAMPLE.includes(one.name))) {
  const { gate, interventions, bet, exercise } = step;
  const open = async (page: Page, phase: string): Promise<void> => {
    await presetLanguage(page, 'en', true);
    await page.goto(`/#${lessonStepFragment({ lesson, stepIndex })}`);
    await page.locator(`.stage:not([data-blank]) .lesson[data-phase=${phase}]`).waitFor();
    await page.locator('.map-sign').first().waitFor();
  };
  const asked = gate && interventions?.[0];
  if (asked && asked.kind === 'cut')
    // CI covers this in test/course/learn/learn.test.tsx ("takes the cut that a caption asks for from the map").
    // CI covers this in test/e2e/opening.spec.ts ("the opening plays to its end by touch").
    test(`a swipe makes the cut that ${name} asks for @touch-only @prove`, async ({ page }) => {
      await open(page, 'waiting');
      if (bet) await page.locator('.story-options button').first().tap();
      // No straight line crosses all three sides of a triangle, or all four cables of BKC.
      const isStraight = !['likes', 'down'].includes(lesson.id);
      await swipe(page, isStraight ? asked.fibres : asked.fibres.slice(0, 2));
      await expect(page.locator('.map-cable-cut')).toHaveCount(asked.fibres.length);
    });
  if (exercise)
    // CI covers this in test/course/learn/lesson/lessons.test.tsx ("is solved once the user’s partitions meet its goal").
    // CI covers this in test/e2e/opening.spec.ts ("the opening plays to its end by touch").
    test(`${name} is done by finger, as its caption says @touch-only @prove`, async ({ page }) => {
      await open(page, 'done');
      await EXERCISES[name]!(page);
      await expect(page.getByText(ENDINGS[name] ?? 'Solved.').first()).toBeVisible();
    });
}
