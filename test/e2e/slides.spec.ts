import type { Page } from '@playwright/test';
import { lessonPositionOf } from '../../src/course/lesson/lesson-steps.ts';
import {
  SELF_STUDY_LESSONS,
  TALK_LENGTHS_MINUTES,
  stepsOfTalk,
  segmentsOfTalk,
} from '../../src/course/lesson/talks.ts';
import { scenesOf } from '../../src/formats/lesson/scenes.ts';
import type { Lesson } from '../../src/formats/lesson/types.ts';
import { text as irctc } from '../../src/course/content/systems/irctc/text/en.ts';
import { loadRecorderText } from '../../src/course/record/text/load.ts';
import type { Language } from '../../src/ui/text/load.ts';
import { en as learn } from '../../src/course/lesson/views/text/all-en.ts';
import { en as words } from '../../src/ui/text/en.ts';
import { ISLAND_CITY, fragmentOf, openFreePlay, pay, runOf } from './run-by-link.ts';
import { expectAccessible } from './steps/axe.ts';
import { activate } from './steps/controls.ts';
import { download } from './steps/elements.ts';
import { closeBanner } from './steps/open-panel.ts';
import { button, chooseLanguage, goTo } from './steps/page.ts';
import {
  differingSquares,
  keep,
  linesIn,
  openSlides,
  printedPages,
  smallTexts,
  squeezed,
  textIn,
  textsOnScreen,
  withScreenshot,
} from './steps/slides.ts';
import { draw, lineAcross, mouse } from './steps/strokes.ts';
import { expect, test, speedUp } from './steps/test.ts';
import { sampleLanguage } from './steps/languages.ts';
import { sample } from '../tiers.ts';

test.use({ showsCanvas: true });

const PARTITION = runOf('ap', {
  settings: [{ path: 'traffic', value: 'light' }],
  interventions: [
    { kind: 'cut', at: 4_000_001, fibres: ISLAND_CITY },
    pay(5_000_001, 'asha', 400),
    pay(6_000_001, 'ravi', 300),
  ],
});

/** The parts of the screen that hold sentences and figures. */
const CONTENT =
  '.caption, .dashboard, .wallet-phone > output, .row-balance, .map-sign, .story-heading h2, .story-step, .story-conclusion, ' +
  '.strategy-table, .system-mechanism, .story-step, .lanes-lead, .lane-said, .lane-result';

async function openPlayground(page: Page): Promise<void> {
  await openFreePlay(page, `./#${fragmentOf(PARTITION, 12_000_000)}`);
  await closeBanner(page);
  await page.locator('.dashboard .meter').first().waitFor();
}

async function openSystem(page: Page): Promise<void> {
  await page.goto('./?systems');
  await page.getByRole('main').getByRole('button', { name: irctc.name }).click();
  await page.locator('.story-next').waitFor();
}

async function openLesson(page: Page, lesson: Lesson, index: number) {
  const { run, from } = scenesOf(lesson)[index]!;
  await page.goto(`./#${fragmentOf(run, from, { lesson: lessonPositionOf(lesson, index) })}`);
  await page.locator('.story-step').waitFor();
}

const LESSON = SELF_STUDY_LESSONS[0]!;
const QUESTION = LESSON.steps.findIndex(({ bet }) => bet);

const SCREENS: Record<string, (page: Page) => Promise<void>> = {
  playground: openPlayground,
  async system(page) {
    await openSystem(page);
    await page.locator('.story-next').click();
    await page.getByRole('button', { name: 'Just show me' }).click();
    await page.locator('.story-track button').last().click();
  },
  async 'side-by-side'(page) {
    await openPlayground(page);
    await page.keyboard.press('s');
    await expect(page.locator('.lane .map-stage')).toHaveCount(2);
  },
  lesson: (page) => openLesson(page, LESSON, QUESTION),
};

const numbersIn = (texts: string[]): string[] => texts.join(' ').match(/\d+(?:[.,]\d+)*/g) ?? [];

/** The slide lacks no text of the screen, and has no number that the screen lacks. */
async function expectScreenOn(svg: string, page: Page, pageNumber?: number): Promise<void> {
  // A smaller map shortens this name.
  const inFull = (text: string) => squeezed(text).replaceAll('NarimanPt', 'NarimanPoint');
  const slide = inFull(textIn(svg));
  await expect(async () => {
    const texts = await textsOnScreen(page, CONTENT);
    expect(texts.length).toBeGreaterThan(5);
    expect(texts.filter((text) => !slide.includes(inFull(text)))).toEqual([]);
    const numbers = numbersIn(await textsOnScreen(page, '.stage'));
    const drawn = numbersIn(linesIn(svg));
    const chosen = numbersIn(await page.locator('.stage option:checked').allTextContents());
    expect(
      drawn.filter((one) => ![...numbers, ...chosen, String(pageNumber)].includes(one)),
    ).toEqual([]);
  }).toPass({ timeout: 20_000 });
}

const pageCountOf = (pdf: Buffer) =>
  pdf.toString('latin1').match(/\/MediaBox \[0 0 960 540\]/g)?.length;

for (const language of sampleLanguage('en')) {
  // CI covers this in test/e2e/slides.spec.ts ("slide has the screen's figures, sentences and look"), for the playground.
  for (const [name, open] of sample(Object.entries(SCREENS), ([one]) => one === 'playground')) {
    test(`the ${name} slide has the screen's figures, sentences and look (${language})`, async ({
      page,
    }) => {
      await open(page);
      await chooseLanguage({ page }, language);
      const slides = await openSlides(page, language);
      const svg = await slides.svg();
      const [png, painted] = await withScreenshot(page, slides.png);
      keep(`${name}-${language}.svg`, svg);
      keep(`${name}-${language}.png`, png);
      await page.keyboard.press('Escape');
      const screen = await page.screenshot({ caret: 'initial' });
      keep(`${name}-${language}-screen.png`, screen);

      await expectScreenOn(svg, page);
      expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([2560, 1440]);
      expect(await differingSquares(page, [png, painted])).toBeLessThan(10);
      // The comparison must notice the header and the bar.
      expect(await differingSquares(page, [png, screen])).toBeGreaterThan(100);
      expect(svg).not.toMatch(
        /<(foreignObject|script|image)| (class|style)=|url\((?!#|data:)|href="[^#]|="[^"]*NaN/,
      );
      for (const [, id] of svg.matchAll(/url\(#([^)]*)\)/g))
        expect(svg.includes(`id="${id}"`), id).toBe(true);
      const font = language === 'hi' ? 'Noto Sans Devanagari' : 'Source Sans 3';
      expect(svg.includes(`@font-face{font-family:'${font} Variable'`)).toBe(true);
    });
  }
}

test('a phone makes the same slide as a laptop, and gets its own layout back @touch-only @prove', async ({
  page,
  browser,
}) => {
  await openPlayground(page);
  const map = await page.locator('.map').boundingBox();
  const slides = await openSlides(page);
  const svg = await slides.svg();
  keep('playground-from-phone.png', await slides.png());
  await expect.poll(() => page.locator('.map').boundingBox()).toEqual(map);

  const laptop = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    isMobile: false,
    hasTouch: false,
  });
  await openPlayground(laptop);
  expect(linesIn(svg)).toEqual(linesIn(await (await openSlides(laptop)).svg()));
  await laptop.close();
});

test('a title stays text, even with characters that XML forbids', async ({ page }) => {
  const title = 'Bell\u0007tab\u000b<रात> & 🌧\uffff';
  await openFreePlay(page, `./#${fragmentOf(runOf('ap'), 3_600_000, { title })}`);
  const slides = await openSlides(page);
  expect(linesIn(await slides.svg())).toContain('Bell tab <रात> & 🌧 ');
  expect((await slides.png()).length).toBeGreaterThan(10_000);
});

// CI covers this in test/e2e/slides.spec.ts ("printing a lesson from Teach").
test("a system's demo prints as one step a page @prove", async ({ page }) => {
  await openSystem(page);
  const pages = await (await openSlides(page)).print();
  const pdf = await page.pdf({ preferCSSPageSize: true });
  keep('system-en.pdf', pdf);
  await expectAccessible(page);
  expect(pageCountOf(pdf)).toBe(pages.length);
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  const steps = [irctc['demo.later.1'], irctc['demo.later.2'], irctc['demo.later.3']];
  for (const [index, caption] of steps.entries())
    expect(pages.findIndex((svg) => textIn(svg).includes(squeezed(caption)))).toBe(index);
  await activate({ page }, 'play');
  await expect(page.locator('.story-step')).toContainText(steps[1]!);
});

test('printing a lesson from Teach neither finishes it nor loses the place in it', async ({
  page,
}) => {
  await openLesson(page, LESSON, QUESTION);
  await goTo({ page }, 'teach');
  await button({ page }, 'Print all steps').click();
  await button({ page }, 'Cancel').click();
  await button({ page }, 'Print all steps').click();
  const pages = await printedPages(page);
  keep('lesson-en.pdf', await page.pdf({ preferCSSPageSize: true }));
  expect(pages).toHaveLength(LESSON.steps.length + LESSON.steps.filter(({ bet }) => bet).length);
  await button({ page }, 'Close').click();
  const current = await download(button({ page }, 'Save as SVG'));
  const question = squeezed(learn.lessons.refuse.whoIsPaid);
  for (const svg of [current.toString(), pages[QUESTION]!]) expect(textIn(svg)).toContain(question);
  expect(textIn(current.toString())).not.toContain(squeezed(words.stage.runResult));
  await expect(page.locator('html[data-room]')).toHaveCount(0);
  expect(await smallTexts(page, pages)).toEqual([]);
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain('finished');
});

for (const minutes of TALK_LENGTHS_MINUTES)
  test(`the deck of the ${minutes}-minute talk has its definitions, results, solutions and summary, in large type @prove`, async ({
    page,
  }) => {
    test.setTimeout(480_000);
    await page.goto('./?teach');
    await page.locator('select:has([value=refuse])').selectOption(String(minutes));
    await button({ page }, 'Print all steps').click();
    await page.locator('.slides-pages').waitFor({ timeout: 0 });
    const svgs = await printedPages(page);
    for (const [index, svg] of svgs.entries()) keep(`${index + 1}.svg`, svg);
    const pages = svgs.map(textIn);
    expect(pages[0]).toContain(squeezed(learn.card.letters.C[1]!));
    expect(pages.at(-1)).toContain(squeezed(learn.card.choice));
    const small = await smallTexts(page, svgs);
    expect(small.filter((line) => !line.endsWith(learn.lessons.election.credit))).toEqual([]);
    const seen: Partial<Record<string, string[]>> = learn.card.seen;
    for (const { id } of segmentsOfTalk(minutes))
      expect(pages.at(-1)).toContain(squeezed(seen[id]?.[1] ?? ''));
    if (minutes === 45)
      for (const term of ['R + W > N', 'Raft', 'election'])
        expect(pages.slice(0, -1).join()).toContain(squeezed(term));
    const stops = stepsOfTalk(minutes).map(({ lesson, stepIndex }) => lesson.steps[stepIndex]!);
    const pagesWith = (text: string) => pages.filter((one) => one.includes(squeezed(text)));
    expect(pagesWith(words.stage.runResult)).toHaveLength(stops.filter(({ bet }) => bet).length);
    expect(pagesWith(learn.task.reachesGoal)).toHaveLength(
      stops.filter(({ exercise }) => exercise?.solution).length,
    );
  });

const DEMOS = {
  en: {
    captions: [
      'The south is cut off.',
      'Under CP only Ravi can pay.',
      'Under AP both pay.',
      'Repaired, but a payment is lost.',
    ],
    question: ['Who can pay under AP?', 'Only Ravi', 'Both of them'],
  },
  'hi-Latn': {
    captions: [
      'South kat gaya.',
      'CP mein sirf Ravi pay kar paata hai.',
      'AP mein dono pay karte hain.',
      'Cable jud gayi, par ek payment kho gaya.',
    ],
    question: ['AP mein kaun pay kar sakta hai?', 'Sirf Ravi', 'Dono'],
  },
  hi: {
    captions: [
      'दक्षिण का नेटवर्क कट गया।',
      'CP में सिर्फ़ रवि का पेमेंट होता है।',
      'AP में दोनों का पेमेंट होता है।',
      'केबल जुड़ गई, पर एक पेमेंट खो गया।',
    ],
    question: ['AP में किसका पेमेंट होगा?', 'सिर्फ़ रवि का', 'दोनों का'],
  },
} as const;

async function recordDemo(page: Page, { captions, question }: (typeof DEMOS)[Language]) {
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
  const write = (name: string, text: string) =>
    page.getByRole('textbox', { name, exact: true }).fill(text);
  const stopped = page.locator('.record-column[data-phase=done]');
  const describe = async (index: number) => {
    await write(`Caption of step ${index + 2}`, captions[index]!);
    await stopped.waitFor();
  };
  await page.goto('./?teach');
  await press('Start recording');
  await stopped.waitFor();
  await draw(mouse(page), await lineAcross(page, ISLAND_CITY));
  await describe(0);
  await press('Both pay');
  await describe(1);
  await page.locator('label', { hasText: 'Always answer' }).click();
  await describe(2);
  await press('Ask a question first');
  await page.keyboard.insertText(question[0]);
  await write('Option 1', question[1]);
  await write('Option 2', question[2]);
  await page.getByLabel('Option 2: Correct').click();
  await press(/^Repair/);
  await describe(3);
}

for (const language of sampleLanguage('en')) {
  test(`a recorded demo prints each step as it plays (${language}) @prove`, async ({ page }) => {
    test.slow();
    await speedUp(page);
    const { captions, question } = DEMOS[language];
    const text = await loadRecorderText(language);
    await recordDemo(page, DEMOS[language]);
    await chooseLanguage({ page }, language);
    await button({ page }, text.share).click();
    await button({ page }, text.print).click();
    const pages = await printedPages(page);
    const pdf = await page.pdf({ preferCSSPageSize: true });
    keep(`demo-${language}.pdf`, pdf);
    expect(pageCountOf(pdf)).toBe(6);

    await page.keyboard.press('Escape');
    for (const [index, sentence] of [
      captions[0],
      captions[1],
      question[0],
      captions[2],
      captions[3],
    ].entries()) {
      expect(textIn(pages[index]!)).not.toContain(squeezed(sentence));
      await page.locator('.story-next').click();
      await expect(page.locator('.side')).toContainText(sentence);
      await expectScreenOn(pages[index + 1]!, page, index + 2);
    }
  });
}
