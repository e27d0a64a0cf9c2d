import type { Locator, Page } from '@playwright/test';
import { ENGINE_REVISION } from '../../src/library.ts';
import { MUMBAI_CUTS } from '../../src/engine/scenario/library/mumbai.ts';
import { PARTIAL_WRITE_RUN_FRAGMENT } from '../../src/playground/what-if/quorums/pinned.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { en as panelWords } from '../../src/playground/what-if/quorums/text/en.ts';
import { en as grid } from '../../src/playground/what-if/r-and-w/text/en.ts';
import { openSettings } from './steps/what-if.ts';
import { activate } from './steps/controls.ts';
import { consistency } from './steps/dashboard.ts';
import { axeViolations } from './steps/axe.ts';
import { openPanel } from './steps/open-panel.ts';
import { CATALOGUES, presetLanguage } from './steps/languages.ts';
import { openRun, readShareLink, runOf } from './run-by-link.ts';
import * as on from './steps/page.ts';
import type { Visit } from './steps/page.ts';
import { expect, test } from './steps/test.ts';

const words = CATALOGUES.en;
const text = panelWords;

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const visiting = (page: Page): Visit => ({ page, words, language: 'en' });
const panel = (page: Page): Locator =>
  page.getByRole('dialog', { name: words.mode.settings, exact: true });
const shares = (write: number, read: number, overlapSize: number): string =>
  text.shares({
    writeQuorum: `${write} replicas`,
    readQuorum: String(read),
    overlapSize,
    overlapQualifier: 'atLeast',
  });

const openQuorums = (page: Page): Promise<Locator> => openSettings(page, 'tunable');

// CI covers this in test/playground/what-if/r-and-w/r-and-w.test.tsx ("opens on the grid, a press adopts a cell").
// CI covers this in test/e2e/every-size.spec.ts ("the playground, the side-by-side view and every panel fit").
test('on a small phone the grid of R and W and its conclusion fit the screen, and a tap adopts a cell @touch-only @prove', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await openRun(page, runOf('tunable'), 4_000_000);
  const visit = visiting(page);
  await expect(on.ticket(visit, 'asha')).toContainText(words.outcome.failed);
  await activate(visit, 'settings');
  await expect(page.getByText(grid.conclusions.none)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('grid', { name: grid.name })).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: /^R\s1, W\s1/ }).tap();
  expect(await axeViolations(page)).toEqual([]);
  const sideways = await page.evaluate(() =>
    [document.documentElement, ...document.querySelectorAll('dialog, dialog *')]
      .filter(({ scrollWidth, clientWidth }) => clientWidth > 1 && scrollWidth > clientWidth)
      .map(({ className }) => className),
  );
  expect(sideways).toEqual([]);
  await on.button(visit, words.buttons.close).tap();
  await expect(on.ticket(visit, 'asha')).toContainText(on.paidLeaving(visit, 400, 100));
});

test('the quorum panel’s example run shows a consistency violation even though its quorums overlap @prove', async ({
  page,
}) => {
  await openRun(page, runOf('tunable'), 4_000_000);
  await openQuorums(page);
  await page.getByRole('link', { name: text.seeRun }).click();
  const visit = visiting(page);
  await expect(page.locator('.toast')).toContainText(text.watch);
  await expect(consistency(visit)).toHaveText(words.outcomes.verdict.noAnswers);
  await expect(consistency(visit)).toHaveText(words.outcomes.verdict.notLinearizable);
  await on.button(visit, words.verdict.seeWhy).click();
  await expect(on.panel(visit)).toContainText(
    'Vashi’s till saw ₹500, later BKC’s till saw the older ₹600.',
  );
  await page.keyboard.press('Escape');
  const pinned = decodeLink(PARTIAL_WRITE_RUN_FRAGMENT);
  expect((await readShareLink(page)).link.run).toEqual(
    pinned.ok && { ...pinned.value.run, engineRevision: ENGINE_REVISION },
  );
  await test.step('the counterexample uses overlapping quorums', async () => {
    await openQuorums(page);
    await expect(panel(page)).toContainText(shares(2, 2, 1));
    await page.getByRole('link', { name: text.seeRun }).click();
    await expect(panel(page)).toHaveCount(0);
  });
  await page.goBack();
  await expect(on.ticket(visit, 'asha')).toContainText(words.outcome.failed);
  await expect(page.locator('.map-chip[data-group="south"]')).toBeVisible();
  expect((await readShareLink(page)).link.run.interventions[1]).toMatchObject({
    fibres: MUMBAI_CUTS[0]!.fibres,
  });
});

test('the election timeout, the leader’s crash and the timeline are each at most four presses away @touch @prove', async ({
  page,
}) => {
  await openRun(page, runOf('cp', { interventions: [] }), 4_000_000);
  await activate({ page }, 'settings');
  await page.getByRole('tab', { name: text.whatIf.tabs.more }).click();
  await page.getByLabel(text.elections.timeout).selectOption('400000');
  await page.keyboard.press('Escape');
  await expect(page.locator('.what-if-tool:focus')).toHaveCount(1);
  await on.button({ page }, words.map.faults).click();
  await on.button({ page }, 'Crash the leader').click();
  await activate({ page }, 'timeline');
  await expect(page.getByRole('dialog', { name: 'Timeline' })).toContainText(/crash/i);
});

// CI covers this in test/e2e/access.spec.ts ("the main page and every panel pass axe").
test('every tab of the protocol’s settings passes axe on a small phone, in Hindi @touch-only @prove', async ({
  page,
}) => {
  test.slow();
  await page.setViewportSize({ width: 360, height: 640 });
  await presetLanguage(page, 'hi', true);
  await openRun(page, runOf('cp'), 4_000_000);
  for (const tab of [
    'replicas',
    'tunable',
    'elections',
    'crowd',
    'switch',
    'mistakes',
    'model',
  ] as const) {
    await openPanel(page, tab);
    expect(await axeViolations(page), tab).toEqual([]);
  }
});
