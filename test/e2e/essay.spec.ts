import { gzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import sharp from 'sharp';
import { ESSAY_FILE_NAMES } from '../../src/course/essay/files.ts';
import { loadEssayText } from '../../src/course/essay/text/load.ts';
import { en as dialText } from '../../src/course/figure/dial/text/en.ts';
import { expectAccessible } from './steps/axe.ts';
import { afterFrames } from './steps/blog.ts';
import { serveUnderSubPath } from './steps/plain-host.ts';
import { expect, test } from './steps/test.ts';
import { sampleLanguage } from './steps/languages.ts';
import { DOWNLOAD } from '../limits.ts';
import { sample } from '../tiers.ts';

const FIGURES = 9;
/** A dial wakes once its runs, and those of the dials before it, are simulated. */
const MEASURING = { timeout: 60_000 };
const figuresOf = (page: Page): Locator => page.locator('.essay section > figure');
const figureIn = (page: Page, section: string): Locator => page.locator(`#${section} ~ figure`);
const lineOf = (figure: Locator): Locator => figure.locator('.run-figure-line:visible');

const withoutMarkup = (paragraph: string): string =>
  paragraph.replaceAll(/^([CAP]: |> )|\*\*|\{\w+\||\}/g, '');

async function expectAllPictures(page: Page): Promise<void> {
  await expect(figuresOf(page)).toHaveCount(FIGURES);
  for (const figure of await figuresOf(page).all()) {
    const picture = figure.locator('.run-figure-picture:visible');
    await expect(
      picture.locator('.map-sign, .dial-track, .diagram-chip, .dial-board').first(),
    ).toBeVisible();
    expect((await picture.boundingBox())!.height).toBeGreaterThan(240);
    await expect(lineOf(figure)).not.toBeEmpty();
    await expect(figure.locator('button:not(.dial fieldset *):visible, input:visible')).toHaveCount(
      0,
    );
  }
  await expect(figureIn(page, 'proof').getByRole('button')).toHaveText([/C/, /C/, /A/], {
    useInnerText: true,
  });
  await expect(figureIn(page, 'refuse-or-answer').locator('[data-lost]')).toBeVisible();
}

async function wake(page: Page, figure: Locator): Promise<void> {
  await figure.scrollIntoViewIfNeeded();
  await page.keyboard.press('Shift');
  await expect(figure.locator('.essay-still')).toHaveCount(0, MEASURING);
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  for (const language of sampleLanguage('en')) {
    test(`the essay in ${language} has every paragraph and picture, on a desk, a phone and paper`, async ({
      page,
    }) => {
      const text = await loadEssayText(language);
      await page.goto(`./cap/${ESSAY_FILE_NAMES[language]}`);
      await expect(page).toHaveTitle(`${text.title} ${text.subtitle}`);
      await expect(page.locator('meta[name=description]')).toHaveAttribute(
        'content',
        text.description,
      );
      const sections = [...Object.values(text.sections), text.choice];
      const paragraphs = [
        ...text.introduction,
        ...sections.flatMap(({ before, after }) => [...before, ...after]),
      ];
      for (const [width, media] of [
        [1280, 'screen'],
        [360, 'screen'],
        [718, 'print'],
      ] as const) {
        await page.setViewportSize({ width, height: 720 });
        await page.emulateMedia({ media });
        const shown = (await page.locator('main').innerText()).replaceAll('\u00a0', ' ');
        expect(paragraphs.map(withoutMarkup).filter((one) => !shown.includes(one))).toEqual([]);
        await expectAllPictures(page);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      }
    });
  }
});

test('the essay’s first screen needs at most 120 KB in each language, under any path, and it has a preview and working links', async ({
  browser,
  request,
}) => {
  const host = await serveUnderSubPath();
  for (const address of Object.values(ESSAY_FILE_NAMES)) {
    const page = await browser.newPage();
    const sizes: Promise<[string, number]>[] = [];
    page.on('response', (response) =>
      sizes.push(response.body().then((body) => [response.url(), gzipSync(body).length])),
    );
    await page.goto(`${host.url}cap/${address}`, { waitUntil: 'networkidle' });
    // A font is asked for only once its text is laid out.
    await afterFrames(page, 2);
    await page.evaluate(() => document.fonts.ready);
    const files = await Promise.all(sizes);
    const total = files.reduce((sum, [, bytes]) => sum + bytes, 0);
    expect(files.filter(([url]) => url.endsWith('.woff2'))).not.toEqual([]);
    expect(total, files.join('\n')).toBeLessThanOrEqual(DOWNLOAD.essayPageKB * 1000);
    console.log(`cap/${address}: ${total} bytes`);
    await wake(page, figuresOf(page).first());
    const paths = await page
      .locator('a[href]:not([href^="http"])')
      .evaluateAll((links) => links.map((link) => link.href.replace(/[?#].*/, '')));
    expect(paths).toContain(host.url);
    for (const path of new Set(paths)) await expect(await request.get(path)).toBeOK();
    const image = await page.locator('meta[property="og:image"]').getAttribute('content');
    const preview = await request.get(new URL(image!, page.url()).href);
    expect(await sharp(await preview.body()).metadata()).toMatchObject({
      width: 1200,
      height: 630,
    });
    await page.close();
  }
  host.server.close();
  expect(host.missing).toEqual([]);
});

for (const [width, address, tag] of [
  // CI covers this in test/e2e/essay.spec.ts ("nothing shifts as the essay’s figures come alive"), at 390 px.
  [1280, '', ' @prove'],
  [390, ESSAY_FILE_NAMES.hi, ''],
] as const) {
  test(`nothing shifts as the essay’s figures come alive, and one worker is left, at ${width} px${tag}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 800 });
    const { promise: isAllowed, resolve: allow } = gate();
    await page.route('**/assets/index-*.js', (route) => isAllowed.then(() => route.continue()));
    await page.goto(`./cap/${address}`);
    await page.evaluate(async () => {
      await document.fonts.ready;
      const shifts: unknown[] = [];
      Object.assign(window, { shifts });
      new PerformanceObserver((list) => shifts.push(...list.getEntries())).observe({
        type: 'layout-shift',
      });
    });
    /** Each text and control of each figure, with its place on the page. */
    const layoutOf = (figure: Locator) =>
      figure.evaluate((box) =>
        [...box.querySelectorAll('text, button, a, p, b')]
          .filter(
            (part) =>
              part.checkVisibility({ visibilityProperty: true }) &&
              part.getClientRects().length > 0,
          )
          .map((part) => ({ text: part.textContent, rect: part.getBoundingClientRect() }))
          .map(({ text, rect }) => ({ text, place: [rect.x, rect.y + scrollY] })),
      );
    const figures = await figuresOf(page).all();
    const stills = await Promise.all(figures.map(layoutOf));
    allow();
    for (const [index, figure] of figures.entries()) {
      // Woken by scrolling alone, since the browser excuses shifts that follow a key.
      await figure.scrollIntoViewIfNeeded();
      await expect(figure.locator('.essay-still')).toHaveCount(0, MEASURING);
      await afterFrames(page, 5);
      const near = stills[index]!.map(({ text, place }) => ({
        text,
        place: place.map((pixels) => expect.closeTo(pixels, 0)),
      }));
      expect(await layoutOf(figure)).toEqual(near);
    }
    expect(await page.evaluate(() => JSON.stringify(Reflect.get(window, 'shifts')))).toBe('[]');
    await expect.poll(() => page.workers()).toHaveLength(1);
  });
}

function gate() {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((open) => (resolve = open));
  return { promise, resolve };
}

test('a figure of the essay keeps a press, a slider’s value and the focus from before it was alive, and then does what the prose says', async ({
  page,
}) => {
  const { promise: isAllowed, resolve: allow } = gate();
  await page.route('**/assets/index-*.js', (route) => isAllowed.then(() => route.continue()));
  await page.goto('./cap/');
  await expectAccessible(page);
  const quorums = figureIn(page, 'quorums');
  await expect(quorums).toContainText('Not linearizable');
  await expect(quorums.getByText(dialText.gettingReady)).toBeHidden();
  const { width } = (await quorums.getByRole('slider').boundingBox())!;
  await quorums.getByRole('slider').click({ position: { x: width - 2, y: 2 }, force: true });
  await expect(quorums.getByText(dialText.gettingReady)).toBeVisible();
  const choice = figureIn(page, 'refuse-or-answer');
  await choice.getByRole('button', { name: 'CP' }).press('Enter');
  allow();
  await expect(lineOf(choice)).toHaveText(dialText.payments.refused, MEASURING);
  await expect(choice.getByRole('button', { name: 'CP' })).toBeFocused();
  await expect(choice.locator('.essay-live .run-figure-verdicts')).toHaveText(
    'Not available Linearizable',
  );

  const map = figureIn(page, 'the-cut');
  await wake(page, map);
  await map.getByRole('button', { name: 'Ravi pays ₹100' }).click();
  await expect(lineOf(map)).toContainText('confirmed');
  await map.getByRole('button', { name: 'Asha reads' }).click();
  await expect(lineOf(map)).toContainText('refused');

  await wake(page, quorums);
  await expect(quorums.getByText(dialText.gettingReady)).toBeHidden();
  await expect(quorums.getByRole('slider')).toHaveAttribute(
    'aria-valuetext',
    /₹500, Linearizable$/,
  );
  await expectAccessible(page);
});

test('every slider of the essay follows a finger and the keys, and lets a swipe scroll the page @touch-only', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto('./cap/');
  const session = await page.context().newCDPSession(page);
  const swipe = async (x: number, y: number, dx: number, dy: number) => {
    for (let step = 0; step <= 5; step++)
      await session.send('Input.dispatchTouchEvent', {
        type: step ? 'touchMove' : 'touchStart',
        touchPoints: [{ x: x + (step * dx) / 5, y: y + (step * dy) / 5 }],
      });
    // A finger that rests before it lifts does not fling the page.
    await afterFrames(page, 10);
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  const scrolled = () => page.evaluate(() => scrollY);
  for (const figure of await figuresOf(page).all()) await wake(page, figure);
  await expect(page.getByRole('slider')).toHaveCount(8);
  // The sliders are one component, so CI tries the first and `npm run prove` tries them all.
  const sliders = await page.getByRole('slider').all();
  for (const slider of sample(sliders, (_, index) => index === 0)) {
    await slider.press('Home');
    await slider.press('ArrowRight');
    await expect(slider).toHaveValue('1');
    await slider.press('Home');
    await slider.evaluate((input) => input.scrollIntoView({ block: 'center' }));
    const { x, y, width, height } = (await slider.boundingBox())!;
    const middle = x + width / 2;
    const level = y + height / 2;
    const top = await scrolled();
    const upwards = await slider.evaluate((input) => (input.closest('[dir=rtl]') ? -1 : 1));
    const last = (await slider.getAttribute('max'))!;
    await swipe(middle, level, (upwards * width) / 2, 0);
    await expect(slider).toHaveValue(last);
    expect(await scrolled()).toBe(top);
    await swipe(middle, level, 4, -100);
    await expect.poll(scrolled).toBeGreaterThan(top);
    await expect(slider).toHaveValue(last);
  }
});

// CI covers this in test/course/figure/dial/dial-figure.test.tsx ("at every value, the track under the thumb").
// CI covers this in test/e2e/single-file.spec.ts ("the single-file build works without network requests").
test('Learn leads to the essay inside the app, whose figures play, and whose table opens a system @prove', async ({
  page,
}) => {
  await page.goto('./?learn');
  await page.getByRole('main').getByRole('link', { name: 'The CAP essay' }).click();
  await expect(page).toHaveURL(/\?cap/);
  const latency = figureIn(page, 'latency');
  await latency.scrollIntoViewIfNeeded();
  await expect(latency.locator('b[data-cost=wait]')).toHaveText([/\b3\sms$/, /\b83\sms$/]);
  await latency.getByRole('slider').press('ArrowRight');
  await expect(latency.locator('b[data-cost=wait]')).toHaveText([/\b3\sms$/, /\b99\sms$/]);
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('textbox', { name: 'Link' })).toHaveValue(/\/cap\/$/);
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'The last train seat' }).click();
  await expect(page.locator('.story-column')).toBeVisible();
});
