import type { Page } from '@playwright/test';
import { activate } from './steps/controls.ts';
import { PAGE_RECORDS } from './steps/features.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';
import { translate } from './steps/translate.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

function watchErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  // React logs what an error boundary has caught.
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  return errors;
}

const untilTranslated = (page: Page, within: string) =>
  expect(page.locator(`${within} font`).first()).toBeAttached();

test('the opening can be played to its end in a page that the browser translates @prove', async ({
  page,
}) => {
  test.slow();
  const errors = watchErrors(page);
  const { words } = await on.visit(page);
  await expect(page.locator('.still')).toHaveCount(0);
  await translate(page);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(page.locator('.stage[data-live]')).toBeVisible({ timeout: 300 });
  }).toPass({ intervals: [0] });
  await expect(page.getByRole('region', { name: words.app.column })).toBeVisible();
  expect(errors).toEqual([]);
});

test('in a translated page the figures stay current, and every destination works', async ({
  page,
}) => {
  test.slow();
  const errors = watchErrors(page);
  const visit = await on.freePlay(page, { traffic: true });
  await translate(page);
  await on.modeRadioLabel(visit, 'ap').click();
  await page.keyboard.press('1');
  await on.payButton(visit, 'asha', 100).click();
  await expect(page.getByText('Not linearizable', { exact: true })).toBeVisible();
  await on.modeRadioLabel(visit, 'cp').click();
  // The count and the verdict are text nodes beside other elements, which React updates in place.
  await expect(page.locator('[data-meter=availability] .meter-figure')).toHaveText('9 of 15');
  await expect(page.locator('.meter-verdict').last()).toHaveText('Linearizable');
  await untilTranslated(page, '.meter-verdict');
  await activate(visit, 'repair');
  await activate(visit, 'inspect');
  await expect(page.getByRole('tab').first()).toBeVisible();
  for (const tab of await page.getByRole('dialog').getByRole('tab').all()) {
    await tab.click();
    await untilTranslated(page, '[role=tabpanel]');
  }
  await page.keyboard.press('Escape');
  await activate(visit, 'compare');
  await untilTranslated(page, '.lane-rows');
  await on.button(visit, 'Back to one').click();
  for (const { id } of PAGE_RECORDS.filter((record) => record.id !== 'tools')) {
    await on.goTo(visit, id);
    await untilTranslated(page, 'main.page');
  }
  await on.goTo(visit, 'learn');
  await page.getByRole('button', { name: 'Start here' }).click();
  await page.getByRole('button', { name: 'Asha: pay ₹100' }).click();
  await page.getByRole('button', { name: 'Next' }).first().click();
  await expect(page.getByText(/still runs but is cut off/).first()).toBeVisible();
  await on.goTo(visit, 'systems');
  await page.locator('[data-system=paytm]').click();
  await untilTranslated(page, '.story-column');
  await page
    .getByRole('button', { name: /Try it yourself/ })
    .first()
    .click();
  await on.button(visit, visit.words.bar.share).click();
  await expect(page.getByRole('textbox', { name: 'Link' })).toBeVisible();
  await expect(page.getByText(visit.words.trouble.part)).toHaveCount(0);
  expect(errors).toEqual([]);
});
