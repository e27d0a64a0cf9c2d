import type { Page } from '@playwright/test';
import { pageQueryParameter } from '../../src/app/state/destinations.ts';
import { released } from '../released/fixture.ts';
import { followLink, runOf } from './run-by-link.ts';
import { axeViolations } from './steps/axe.ts';
import { coveredControls } from './steps/covered-controls.ts';
import { presetLanguage, CATALOGUES } from './steps/languages.ts';
import { openPanel } from './steps/open-panel.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';
import { PAGE_RECORDS, pageTitles } from './steps/features.ts';
import type { Language } from '../../src/ui/text/load.ts';
import type { PanelId } from '../../src/app/state/panels.ts';
import { sample } from '../tiers.ts';

test.use({ savesData: true, contextOptions: { reducedMotion: 'reduce' } });

/** Only a phone's menu leads to `?tools`. */
const OTHERS = PAGE_RECORDS.map(({ id }) => id).filter((id) => id !== 'tools');

async function expectPage(page: Page, id: PanelId, language: Language = 'en'): Promise<void> {
  await expect(on.fullPage({ page })).toHaveAttribute('data-page', id);
  await expect(page).toHaveTitle(`${pageTitles(language)[id]} · ${CATALOGUES[language].app.name}`);
  await expect(page).toHaveURL(new RegExp(`\\?${pageQueryParameter(id)}\\b`));
  await expect(page.locator('.stage')).toBeHidden();
}

// CI covers this in test/ui/shell/pages.test.tsx ("a sheet opens above a page").
// CI covers this in test/app/journeys.test.ts ("a reload shows what was on screen").
test('a page survives a reload, and Back closes a sheet above a page, then returns to the page before @prove', async ({
  page,
}) => {
  test.slow();
  await on.openPage(page, 'tools');
  // Other tests open the other pages by their addresses.
  for (const id of sample(OTHERS, (one) => one === 'interview')) {
    await on.goTo({ page }, id);
    await page.reload();
    await expectPage(page, id);
    const next = id === 'teach' ? 'learn' : 'teach';
    await on.goTo({ page }, next);
    await on.openMenu({ page });
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.goBack();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expectPage(page, next);
    await page.goBack();
    await expectPage(page, id);
  }
});

const SIZES = [
  { width: 360, height: 640 },
  { width: 1024, height: 768 },
  { width: 1280, height: 720 },
];

/** The controls that something covers at any of the sizes. The page then has its own size again. */
async function coveredAtEverySize(page: Page): Promise<string[]> {
  const own = page.viewportSize()!;
  const found: string[] = [];
  for (const size of [...SIZES.filter(({ width }) => width !== own.width), own]) {
    await page.setViewportSize(size);
    // Parts of the layout follow from measured sizes.
    await page.evaluate(async () => {
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    });
    found.push(...(await coveredControls(page)).map((one) => `at ${size.width} px, ${one}`));
  }
  return found;
}

test('in Decide, Share gives the decision on screen', async ({ page }) => {
  await page.goto(`./?${new URLSearchParams(released('decision.link'))}`);
  const deadline = page.getByLabel(/^Deadline/);
  await page.getByText('Change your system').click();
  await deadline.fill('777');
  await on.button({ page }, 'Share').click();
  const link = await page.getByRole('dialog').getByRole('textbox').inputValue();
  expect(link).toMatch(/\?decide=[^#]+$/);
  await page.keyboard.press('Escape');
  await deadline.fill('555');
  await page.goto(link);
  await expect(deadline).toHaveValue('777');
});

for (const [language, width, height] of sample(
  [
    ['en', 1280, 720],
    ['hi', 360, 640],
    ['hi-Latn', 320, 568],
  ] as const,
  ([one]) => one === 'en',
)) {
  test(`for a first visitor every page has its address, title and Share, passes axe, fits ${width} px, and covers no control at three sizes, in ${language}`, async ({
    page,
  }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    await presetLanguage(page, language, false);
    const { buttons, bar } = CATALOGUES[language];
    await page.goto('./');
    await on.button({ page }, buttons.skip).waitFor();
    const found = await coveredAtEverySize(page);
    for (const id of ['tools', ...OTHERS] as const) {
      await (id === 'tools' ? openPanel(page, id) : on.goTo({ page }, id));
      await expectPage(page, id, language);
      await expect(page.getByRole('banner').getByRole('button', { name: bar.share })).toBeVisible();
      const tooWide = await page
        .locator('.page, .site-header')
        .evaluateAll((all) =>
          all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.className),
        );
      const defects = [tooWide, await axeViolations(page), await coveredAtEverySize(page)].flat();
      found.push(...defects.map((defect) => `${id}: ${defect}`));
    }
    await on.goTo({ page }, 'playground');
    await followLink(page, runOf('ap'), 6_000_000, { title: 'Two answers', lock: 'play' });
    await page.getByText('Two answers').waitFor();
    found.push(...(await coveredAtEverySize(page)).map((one) => `a titled link: ${one}`));
    expect(found).toEqual([]);
  });
}
