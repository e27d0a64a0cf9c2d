import type { Page } from '@playwright/test';
import { addressOf } from '../../src/app/state/destinations.ts';
import { released } from '../released/fixture.ts';
import { axeViolations } from './steps/axe.ts';
import { presetLanguage, CATALOGUES } from './steps/languages.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';
import { PAGE_RECORDS, pageTitles } from './steps/features.ts';
import type { Language } from '../../src/i18n/load.ts';
import type { PanelId } from '../../src/app/state/panels.ts';
import { sample } from '../tiers.ts';

test.use({ savesData: true, contextOptions: { reducedMotion: 'reduce' } });

/** The tests start at `?tools`, to which only a phone's menu leads. */
const OTHERS = PAGE_RECORDS.map(({ id }) => id).filter((id) => id !== 'tools');

async function expectPage(page: Page, id: PanelId, language: Language = 'en'): Promise<void> {
  await expect(on.fullPage({ page })).toHaveAttribute('data-page', id);
  await expect(page).toHaveTitle(`${pageTitles(language)[id]} · ${CATALOGUES[language].app.name}`);
  await expect(page).toHaveURL(new RegExp(`\\?${addressOf(id)}\\b`));
  await expect(page.locator('.stage')).toBeHidden();
}

test('a page survives a reload, and Back closes a sheet above a page, then returns to the page before', async ({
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
  test(`every page has its address and title, passes axe and fits the width in ${language} at ${width} px`, async ({
    page,
  }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    await presetLanguage(page, language, true);
    await page.goto('./?tools');
    await on.fullPage({ page }).waitFor();
    const found: string[] = [];
    for (const id of ['tools', ...OTHERS] as const) {
      if (id !== 'tools') await on.goTo({ page }, id);
      await expectPage(page, id, language);
      const tooWide = await page
        .locator('.page, .site-header')
        .evaluateAll((all) =>
          all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.className),
        );
      found.push(...[...tooWide, ...(await axeViolations(page))].map((one) => `${id}: ${one}`));
    }
    expect(found).toEqual([]);
  });
}
