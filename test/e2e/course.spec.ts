/** The course on a phone, by its main button. */
import type { Page } from '@playwright/test';
import { CHAPTERS, COURSE_PATH, courseItemKey } from '../../src/course/content/chapters.ts';
import { en as systems } from '../../src/course/systems/story/text/en.ts';
import { text as monsoon } from '../../src/course/content/systems/monsoon-2023/text/en.ts';
import { en as practice } from '../../src/course/learn/practice/text/en.ts';
import { en as words } from '../../src/ui/text/en.ts';
import { en as course } from '../../src/course/path/text/en.ts';
import { en as learn } from '../../src/course/lesson/views/text/all-en.ts';
import { released } from '../released/fixture.ts';
import { fastForwardTo } from './steps/fast-forward.ts';
import { CATALOGUES } from './steps/languages.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';

test.use({ savesData: true, viewport: { width: 360, height: 640 }, deviceScaleFactor: 1 });

/** Presses an open question's first option, or else the main button, if a finger can reach it without scrolling. */
function pressOnce(goal: string): 'arrived' | 'pressed' | false {
  if (document.querySelector(goal)) return 'arrived';
  const view = document.querySelector('main.page') ?? document;
  const button = [
    ':is(.story-question, .practice-options):not(:has([aria-pressed=true])) button',
    '.chapter-end .practice-buttons .button',
    '.course-continue, .story-next, .databases-onward button, .practice-buttons .button:not(.quiet)',
    '.practice-buttons .button',
  ]
    .map((selector) => view.querySelector<HTMLElement>(selector))
    .find(Boolean);
  if (!button || button.ariaDisabled === 'true') return false;
  const { x, y, width, height } = button.getBoundingClientRect();
  if (!button.contains(document.elementFromPoint(x + width / 2, y + height / 2))) return false;
  button.click();
  return 'pressed';
}

async function pressUntil(
  page: Page,
  goal: string,
  afterPress?: () => Promise<void>,
): Promise<void> {
  const press = async () => (await page.waitForFunction(pressOnce, goal)).jsonValue();
  const hasArrived = async () => {
    const result = await press();
    await afterPress?.();
    return result;
  };
  await expect.poll(hasArrived, { intervals: [150], timeout: 0 }).toBe('arrived');
}

const resume = (page: Page) => page.locator('.course-continue').tap();
const coursePage = (page: Page) => page.getByRole('list', { name: course.title });

test('from the opening’s way into Learn, the main button leads through every item to the interview @touch-only @prove', async ({
  page,
}) => {
  test.setTimeout(1_200_000);
  await on.visit(page);
  await fastForwardTo(page, 'end');
  await expect(page.locator('.doors button')).toHaveCount(3);
  await on.button({ page }, CATALOGUES.en.doors.learn).tap();
  const visited = new Set<string | null>();
  await pressUntil(page, '[data-page=interview]', async () => {
    visited.add(await page.evaluate(() => localStorage.getItem('cap-local-course')));
    // A system asks before its demo starts. A lesson asks in the middle of its run, so it may show a cut.
    const results = `.stage:has(.story-question) :is(.system-mechanism, .strategy-table, .story-live),
      .stage:has(.story-question):not(:has(.lesson)) .map-cut`;
    await expect(page.locator(results).filter({ visible: true })).toHaveCount(0);
  });
  expect([...visited].filter(Boolean)).toEqual(COURSE_PATH.map(courseItemKey));
  for (const label of ['yourself', 'ours', 'covered'] as const)
    await on.button({ page }, learn.interview[label]).tap();
  await on.goTo({ page }, 'learn');
  // Every chapter has a task, and the main button has shown its solution.
  await expect(page.locator('.course-continue')).toContainText(course.finishOff);
  await expect(coursePage(page).locator('summary .course-number')).toHaveCount(CHAPTERS.length);
});

test('a lesson keeps its place through a reload, the playground and a later visit, and Back and closing return to the course @touch-only', async ({
  page,
}) => {
  const bet = page.getByRole('group', { name: learn.lessons.refuse.whoIsPaid });
  await on.openPage(page, 'learn');
  await resume(page);
  await on.button({ page }, words.buttons.back).tap();
  await resume(page);
  await expect(page.locator('.story-next')).toBeVisible();
  await page.goBack();
  await expect(coursePage(page)).toBeVisible();
  await pressUntil(page, '.story-question');
  await page.reload();
  await expect(bet).toBeVisible();
  await on.button({ page }, learn.lesson.leave).tap();
  await expect(coursePage(page)).toBeVisible();
  await page.goto('./?playground');
  await on.goTo({ page }, 'learn');
  await resume(page);
  await expect(bet).toBeVisible();
  await page.goto('./');
  await expect(page.locator('.app-banner')).toContainText(course.offer(learn.lessons.refuse));
  // The banner must not push the last phone behind the bottom bar.
  const pay = (await page.getByRole('button', { name: /^Ravi: pay/ }).boundingBox())!;
  const bar = (await page.locator('.stage > .bar').boundingBox())!;
  expect(pay.y + pay.height).toBeLessThanOrEqual(bar.y);
  await on.chooseLanguage({ page }, 'hi');
  await expect(page.locator('.app-banner')).toContainText('आपके कोर्स में आगे');
  await on.chooseLanguage({ page }, 'en');
  await on.button({ page }, words.buttons.continueLesson).tap();
  await expect(bet).toBeVisible();
});

test('the meters beside a prediction’s result have their names @touch-only', async ({ page }) => {
  await page.goto(`./${released('lesson.link').trim()}`);
  await pressUntil(page, '.lesson[data-content=result]');
  for (const name of ['Availability', 'Consistency'])
    await expect(page.getByRole('heading', { name })).toBeVisible();
});

// CI covers this in test/course/path/course.test.ts ("bring back a chapter’s questions and answers").
// CI covers this in test/course/systems/story/story.test.tsx ("a link made during a demo opens that demo at the same step").
// CI covers this in test/e2e/course.spec.ts ("a lesson keeps its place through a reload").
test('a system and a chapter’s questions keep their place, and lead on to the next chapter @touch-only @prove', async ({
  page,
}) => {
  test.slow();
  const question = page.getByRole('group', { name: monsoon['demo.last-write.prediction'] });
  await page.goto('./?learn=chapter-2');
  await page.getByRole('button', { name: monsoon['name'] }).tap();
  await expect(on.button({ page }, systems.toPrediction)).toBeVisible();
  await expect(page.locator('.site-header .destination-menu')).toContainText(/: Learn/);
  await expect(page).toHaveTitle(/· Learn ·/);
  await page.goBack();
  // A look at a later item does not skip the chapter's first lesson.
  await expect(page.locator('.course-continue')).toContainText(learn.lessons.likes.title);
  await page.getByRole('button', { name: monsoon['name'] }).tap();
  await pressUntil(page, '.story-result');
  await page.reload();
  await pressUntil(page, '.story-question');
  await expect(question).toBeVisible();
  await on.button({ page }, words.buttons.close).tap();
  await resume(page);
  await expect(question).toBeVisible();
  await pressUntil(page, '.story-step time');
  await page.reload();
  await pressUntil(page, '.practice-words[data-result]');
  await page.reload();
  const second = page.getByText(practice.sitting.position({ number: 2, total: 3 }));
  await expect(second).toBeVisible();
  await on.button({ page }, practice.sitting.leave).tap();
  await expect(coursePage(page)).toBeVisible();
  await page.goBack();
  await expect(second).toBeVisible();
  await pressUntil(page, '.practice-sitting[data-kind=lost]');
  // The system behind the page counts in statuses.
  await expect(page.locator('.practice-sitting .map-sign').first()).toContainText('₹');
  await pressUntil(page, '.chapter-end');
  await on.button({ page }, course.nextChapter({ number: 3 })).tap();
  await expect(page.getByRole('heading', { name: learn.lessons.boards.title })).toBeVisible();
});
