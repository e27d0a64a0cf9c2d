import type { Locator, Page } from '@playwright/test';
import { dialForStep } from '../../src/course/lesson/lesson-dials.ts';
import { stepsOfTalk } from '../../src/course/lesson/talks.ts';
import { DIALS } from '../../src/course/content/dials/dials.ts';
import { loadLessonText } from '../../src/course/lesson/views/text/load.ts';
import { LANGUAGE_CHOICES } from '../../src/ui/text/load.ts';
import { fragmentOf, runOf } from './run-by-link.ts';
import { activate, control } from './steps/controls.ts';
import { fastForwardTo } from './steps/fast-forward.ts';
import { CATALOGUES } from './steps/languages.ts';
import * as on from './steps/page.ts';
import { expect, test, speedUp } from './steps/test.ts';
import { boxOf } from './steps/elements.ts';
import { sample } from '../tiers.ts';

const words = CATALOGUES.en;
const presenterView = (page: Page): Locator => page.locator('html[data-room]');

test('a presentation remote steps forward and back through the opening @prove', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await on.visit(page);
  await fastForwardTo(page, 'end');
  await on.present({ page });
  await expect(page.locator('html[data-room]')).toHaveAttribute('data-theme', 'light');
  // Entering presenter view restarts the opening from its first step.
  const stage = page.locator('main.stage');
  await expect(page.getByRole('button', { name: words.buttons.next, exact: true })).toBeVisible();
  await expect(stage).toHaveAttribute('data-step', 'hello');
  await page.keyboard.press('PageDown');
  await expect(stage).toHaveAttribute('data-step', 'agree');
  await fastForwardTo(page, 'end');
  await page.keyboard.press('PageUp');
  await expect(stage).toHaveAttribute('data-step', 'settled');
  await fastForwardTo(page, 'end');
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageUp');
  await expect(stage).toHaveAttribute('data-step', 'settled');
  await fastForwardTo(page, 'end');
  await page.getByRole('button', { name: words.doors.free, exact: true }).click();
  await expect(stage).toHaveAttribute('data-step', 'free');
  await expect(page.locator('.wallet-phone output')).toHaveCount(0);
});

// CI covers this in test/course/teach/presenter/presenter.test.tsx ("stepping forwards and backwards skips").
// CI covers this in test/course/teach/presenter/presenter.test.tsx ("PageDown advances through the scripted events").
test('outside the opening, a presentation remote steps forward and back through the run’s events @prove', async ({
  page,
}) => {
  await on.freePlay(page);
  await on.present({ page });
  await expect(page.locator('html[data-room]')).toHaveCount(1);
  // No later event exists yet, so PageDown only shows a caption that says what the demo will do next.
  await page.keyboard.press('PageDown');
  await expect(on.caption({ page })).toHaveText('Next: Asha pays ₹100.');
  const play = control({ page }, 'play');
  await page.keyboard.press('w');
  await expect(page.locator('.wallet-phone[data-client=ravi] output')).toContainText('Paid');
  const caption = on.caption({ page });
  await page.keyboard.press('PageUp');
  await expect(caption).toHaveText(/^Ravi is told/);
  await page.keyboard.press('PageUp');
  await expect(caption).toHaveText(/^Ravi asks/);
  await page.keyboard.press('PageDown');
  await expect(caption).toHaveText(/^Ravi is told/);
  await expect(play).toBeVisible();
  await page.keyboard.press('b');
  await expect(page.locator('html[data-blanked]')).toHaveCount(1);
  await page.keyboard.press('PageDown');
  await expect(page.locator('html[data-blanked]')).toHaveCount(0);
  await expect(play).toBeVisible();
  await page.keyboard.press('1');
  await expect(on.chip({ page }, 'south')).toBeVisible();
  // Play on, then step back to the cut.
  const time = page.locator('footer').getByRole('slider');
  const cutAt = (await time.getAttribute('aria-valuenow'))!;
  await play.click();
  await expect(time).not.toHaveAttribute('aria-valuenow', cutAt);
  await page.keyboard.press('PageUp');
  await expect(caption).toHaveText('Cut: South Mumbai.');
  await expect(on.button({ page }, 'Return to now')).toBeVisible();
  await page.keyboard.press('r');
  await expect(on.chip({ page }, 'south')).toHaveCount(0);
  await page.locator('.toast').getByRole('button', { name: words.bar.undo }).click();
  await expect(on.chip({ page }, 'south')).toBeVisible();
  await page.getByRole('button', { name: 'Stop presenting' }).click();
  await expect(page.locator('html[data-room]')).toHaveCount(0);
});

test('the 20-minute presentation can be run from start to end with a presentation remote alone @prove', async ({
  page,
}) => {
  test.setTimeout(480_000);
  await speedUp(page);
  const { hall, card, desk, task } = await loadLessonText('en');
  const stops = stepsOfTalk(20);
  const intro = page.getByRole('dialog', { name: hall.intro });
  const end = page.getByRole('dialog', { name: card.theorem });
  const isAt = (stepNumber: number) =>
    expect(page.locator('.lesson-where')).toContainText(
      words.stage.where({ stepNumber, stepCount: stops.length }),
    );
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/?teach');
  await page.getByRole('radio', { name: 'A talk' }).check();
  await page.getByRole('button', { name: hall.start }).click();
  for (const key of ['PageUp', null]) {
    for (const line of [...Object.values(card.letters).flat(), hall.begin])
      await expect(intro.getByText(line).first()).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('PageDown');
    await expect(intro).toBeHidden();
    await isAt(1);
    if (key) await page.keyboard.press(key);
  }
  for (const [index, { lesson, stepIndex }] of stops.entries()) {
    await isAt(index + 1);
    const { gate, bet: asked, exercise } = lesson.steps[stepIndex]!;
    if (asked) await expect(page.locator('.story-options')).toBeInViewport({ ratio: 1 });
    if (asked || gate) await page.keyboard.press('PageDown');
    if (asked)
      await expect(page.getByText(words.stage.runResult)).toBeInViewport({ timeout: 60_000 });
    await expect(page.locator('.lesson')).toHaveAttribute('data-phase', /done|waiting/, {
      timeout: 60_000,
    });
    const dial = dialForStep(lesson, stepIndex);
    const stopCount = dial ? DIALS[dial].stops.length : 0;
    for (let stop = 1; stop < stopCount; stop++) {
      const figure = page.locator(`.dial[data-dial=${dial}]`);
      await expect(figure).toBeInViewport({ timeout: 60_000 });
      const before = await figure.ariaSnapshot();
      await page.keyboard.press('PageDown');
      await expect.poll(() => figure.ariaSnapshot()).not.toBe(before);
      await isAt(index + 1);
    }
    if (exercise?.capProof) {
      await expect(page.locator('.lesson-desk')).toContainText(
        desk.tried({ triedCount: 0, combinationCount: 6 }),
        { timeout: 60_000 },
      );
      await page.keyboard.press('PageDown');
      await expect(page.getByText(desk.none)).toBeInViewport();
    } else if (exercise) {
      await page.keyboard.press('PageDown');
      await expect(page.getByText(task.reachesGoal)).toBeInViewport({ timeout: 60_000 });
      // A press while the solution still plays skips to its end.
      await expect(page.getByRole('button', { name: 'Pause' })).toBeHidden({ timeout: 60_000 });
    }
    // The lesson may already have advanced by itself, so press only if it is still on this step.
    const where = await page.locator('.lesson-where').innerText();
    if (where.includes(`Step ${index + 1} `)) await page.keyboard.press('PageDown');
  }
  const { pay, repair, likes, pending, sunny, beat } = card.seen;
  const seen = [pay, repair, likes, pending, sunny, beat];
  for (const line of [card.choice, ...seen.map(([, means]) => means!)])
    await expect(end.getByText(line)).toBeInViewport({ ratio: 1 });
  await expect(presenterView(page)).toHaveCount(1);
});

// CI covers this in test/course/learn/lesson/lessons.test.tsx ("an open lesson is presented from its current step").
// CI covers this in test/course/teach/presenter/presenter.test.tsx ("treats the arrow keys as Next and Back").
// CI covers this in test/course/teach/presenter/presenter.test.tsx ("and then through the systems’ demos").
test('a lesson, a system and the playground are each presented from Teach, by a remote that sends arrows @prove', async ({
  page,
}) => {
  await speedUp(page);
  const present = async (subject: string, which?: string): Promise<void> => {
    await page.getByRole('radio', { name: subject }).check();
    if (which) await page.locator('.teach-start').getByRole('combobox').selectOption(which);
    await page.getByRole('button', { name: 'Start on the projector' }).click();
    await expect(page.getByRole('button', { name: 'Stop presenting' })).toBeVisible();
  };
  const pressUntil = (shown: Locator) =>
    expect(async () => {
      if (!(await shown.isVisible())) await page.keyboard.press('ArrowRight');
      await expect(shown).toBeVisible({ timeout: 1500 });
    }).toPass({ intervals: [0] });
  const stop = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Stop presenting' }).click();
    await on.goTo({ page }, 'teach');
  };
  await page.goto('/?teach');
  await present('A lesson', '8. R + W > N is not enough');
  await pressUntil(page.locator('.story-question'));
  // The bet's step plays to its end by itself. A further press could pass its result while that is being marked.
  await page.keyboard.press('ArrowRight');
  await expect(page.getByText('The run says: Both are told “Paid”')).toBeVisible();
  await stop();
  await present('A system', 'paytm');
  await expect(page.locator('.story-setting')).toBeVisible();
  await pressUntil(page.locator('.story-step time'));
  await stop();
  await present('The playground');
  await expect(page.locator('.stage[data-playground]')).toBeVisible();
  await pressUntil(page.locator('.caption', { hasText: 'Next: Asha pays' }));
});

const BEGINNINGS: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  'a fresh page': (page) => on.visit(page),
  'the free-play view': on.freePlay,
  'the side-by-side comparison': async (page) => {
    await on.freePlay(page);
    await activate({ page }, 'compare');
    await expect(page.locator('.lane .map-stage')).toHaveCount(2);
  },
  'a share link': (page) => page.goto(`./#${fragmentOf(runOf('ap'), 3_600_000)}`),
};

for (const [name, begin] of Object.entries(BEGINNINGS)) {
  test(`starting from ${name}, pressing only PageDown reaches the end of the opening @prove`, async ({
    page,
  }) => {
    await speedUp(page);
    await begin(page);
    await expect(async () => {
      if ((await presenterView(page).count()) === 0) await page.keyboard.press('PageDown');
      await expect(presenterView(page)).toHaveCount(1, { timeout: 700 });
    }).toPass();
    await fastForwardTo(page, 'end', 'PageDown');
    await expect(presenterView(page)).toHaveCount(1);
    await expect(on.panel({ page })).toContainText(words.opening.end);
  });
}

// CI covers this in test/course/teach/presenter/presenter.test.tsx ("exits on browser Back").
test('the browser’s Back button exits presenter view without leaving the page @prove', async ({
  page,
}) => {
  await on.freePlay(page);
  const before = page.url();
  await page.keyboard.press('PageDown');
  await expect(presenterView(page)).toHaveCount(1);
  await page.goBack();
  await expect(presenterView(page)).toHaveCount(0);
  expect(new URL(page.url()).pathname).toBe(new URL(before).pathname);
  await expect(page.locator('main.stage')).toHaveAttribute('data-step', 'free');
});

for (const viewport of sample(
  [
    { width: 360, height: 640 },
    { width: 390, height: 844 },
    { width: 640, height: 360 },
  ],
  ({ width }) => width === 360,
)) {
  test.describe(`presenter view on a phone of ${viewport.width} x ${viewport.height}`, () => {
    test.use({ viewport });

    // CI covers this in test/course/teach/presenter/presenter.test.tsx ("advances with the Next button").
    // CI covers this in test/e2e/dashboard.spec.ts ("in presenter view, a run with a partition is legible").
    test('the navigation and exit buttons fit on screen in every language @touch-only @prove', async ({
      page,
    }) => {
      await on.freePlay(page);
      for (const { id } of LANGUAGE_CHOICES) {
        await on.chooseLanguage({ page }, id);
        await expect(page.locator('html')).toHaveAttribute('lang', id);
        const visit = { page, words: CATALOGUES[id], language: id };
        await page.keyboard.press('PageDown');
        await expect(presenterView(page)).toHaveCount(1);
        await expect(page.locator('.room-leave')).toBeVisible();
        await page.keyboard.press('PageDown');
        await expect(on.button(visit, visit.words.buttons.next)).toBeVisible();
        const bar = page.locator('footer').getByRole('button').filter({ visible: true });
        for (const button of await bar.all()) {
          await expect(button).toBeInViewport({ ratio: 1 });
          const { left, right } = await boxOf(button);
          expect(right - left, await button.innerText()).toBeGreaterThanOrEqual(44);
        }
        const inside = await page.evaluate(() => document.documentElement.scrollWidth);
        expect(inside).toBe(viewport.width);
        await on.button(visit, visit.words.buttons.next).tap();
        await page.locator('.room-leave').tap();
        await expect(presenterView(page)).toHaveCount(0);
      }
    });
  });
}
