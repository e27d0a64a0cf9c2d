import type { Page } from '@playwright/test';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';
import { hi as story } from '../../src/playground/share/story/text/hi.ts';
import {
  expectHash,
  fragmentOf,
  openFreePlay,
  pay,
  readShareLink,
  replayed,
  runOf,
} from './run-by-link.ts';
import { activate, control } from './steps/controls.ts';
import { fullPage, goTo, openPage } from './steps/page.ts';
import { expect, test, speedUp } from './steps/test.ts';
import { anyOf } from '../on-screen.ts';
import { en as problems } from '../../src/ui/text/problems/en.ts';
import { en as editor } from '../../src/ui/text/editor/en.ts';

test.use({ savesData: true });

const balances = (page: Page): Promise<string[]> =>
  page.locator('.wallet-phone output').allTextContents();

const toast = (page: Page) => page.locator('.toast');

async function pause(page: Page): Promise<void> {
  await activate({ page }, 'pause');
  await expect(control({ page }, 'play')).toBeVisible();
}

test('a link shared from one browser opens in another with the same playback position, trace hash and balances @everyday', async ({
  browser,
}) => {
  const sender = await (await browser.newContext()).newPage();
  await speedUp(sender);
  await openFreePlay(sender);
  const apMode = sender.getByRole('radio', { name: /^AP / });
  // Retry the click, because the app ignores a mode that is selected while the first run is loading.
  await expect(async () => apMode.check({ force: true, timeout: 1000 })).toPass();
  await sender.keyboard.press('1');
  await expect(sender.locator('.toast, [data-cut], .map-chip').first()).toBeVisible();
  await sender
    .getByRole('button', { name: /^Asha.*pay ₹100|^Pay ₹100/i })
    .first()
    .click();
  await expect(sender.locator('.wallet-phone[data-client=asha] output')).toContainText('Paid');
  await sender
    .getByRole('button', { name: /^Ravi.*pay ₹300|^Pay ₹300/i })
    .first()
    .click();
  await expect(sender.locator('.wallet-phone[data-client=ravi] output')).toContainText('Paid');
  await pause(sender);
  const { fragment, link } = await readShareLink(sender);
  expect(link.run.mode).toBe('ap');
  expect(link.run.interventions.map(({ kind }) => kind)).toEqual(['cut', 'invoke', 'invoke']);
  expect(fragment).toMatch(/^[A-Za-z0-9._-]{1,240}$/);
  const simulation = replayed(link.run, link.playhead);
  expect(link.prefixHash).toBe(simulation.prefixHash());
  await expectHash(sender, simulation.traceHash());

  const receiver = await (await browser.newContext()).newPage();
  await openFreePlay(receiver, `./#${fragment}`);
  await expectHash(receiver, simulation.traceHash());
  expect(await balances(receiver)).toEqual(await balances(sender));
  await expect(receiver.getByRole('radio', { name: /^AP / })).toBeChecked();
  await expect(toast(receiver)).toHaveCount(0);
  const again = await readShareLink(receiver);
  expect(again.fragment).toBe(fragment);
});

const good = fragmentOf(runOf('cp'), 6_000_000);
const SCRIPT = '<img src=x onerror="window.hacked=1"><script>window.hacked=1</script>';

// CI covers this in test/playground/share/bad-input.test.tsx ("each invalid link and file is refused with its own reason").
// CI covers this in test/playground/my-work/open-file.test.tsx ("to its own reader").
test('a link or a file opens from the address bar or My work, and a bad one leaves the run as it is @prove', async ({
  page,
}) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  const run = runOf('cp', { interventions: [pay(1_200_001, 'asha', 50)] });
  const openFile = async (text: string): Promise<void> => {
    await goTo({ page }, 'work');
    const file = { name: 'scenario.json', mimeType: 'application/json', buffer: Buffer.from(text) };
    await page.locator('input[type=file]').setInputFiles(file);
  };

  await openPage(page, 'work');
  await page.getByRole('textbox').fill(`https://example.test/a/#${fragmentOf(run, 2_000_000)}`);
  await page.keyboard.press('Enter');
  await expect(fullPage({ page })).toHaveCount(0);
  await expectHash(page, replayed(run, 2_000_000).traceHash());

  for (const [fragment, reason] of [
    [SCRIPT, problems['not-a-link']],
    [good.slice(0, 30), problems.damaged],
  ] as const) {
    await page.evaluate((hash) => void (location.hash = hash), fragment);
    await expect(toast(page)).toContainText(problems.link({ reason }));
  }
  expect((await readShareLink(page)).link).toMatchObject({ run, playhead: 2_000_000 });
  await openFile(JSON.stringify({ ...mumbai, onload: SCRIPT }));
  await expect(toast(page)).toContainText(anyOf(problems.file));
  await expect(toast(page)).toBeInViewport();

  await openFile(JSON.stringify({ ...mumbai, sites: [...mumbai.sites, mumbai.sites[0]] }));
  await expect(
    page.getByRole('list', { name: editor.wrong }).getByRole('button').first(),
  ).toBeInViewport();

  await openFile(JSON.stringify({ ...mumbai, name: 'mine' }));
  await expect(fullPage({ page })).toHaveCount(0);
  await pause(page);
  expect((await readShareLink(page)).link.run.scenario).toMatchObject({ name: 'mine' });
  expect(await page.evaluate(() => 'hacked' in window)).toBe(false);
  expect(errors).toEqual([]);
});

test('an invalid share link on a first visit shows an error and starts the opening', async ({
  page,
}) => {
  await page.goto(`./#${good.slice(0, 30)}`);
  await expect(toast(page)).toContainText(problems.damaged);
  await expect(page.locator('main.stage')).toHaveAttribute('data-step', /hello|agree|cut/);
});

test.describe('opening a shared link in a browser that is set to another language', () => {
  test.use({ locale: 'hi-IN' });

  // CI covers this in test/app/persistence/sharing.test.ts ("chooses the page’s language").
  // CI covers this in test/playground/share/story/story.test.tsx ("tells a received link up to its lost payment").
  test('the visitor sees a summary of the run in their own language and can have its story told @touch @prove', async ({
    page,
  }) => {
    await page.goto(`./#${fragmentOf(runOf('ap'), 6_000_000, { language: 'en' })}`);
    await expect(page.locator('html')).toHaveAttribute('lang', 'hi');
    const sent = page.getByRole('complementary').locator('.lent-sent');
    await expect(sent).toContainText(story.settings.partition);
    await sent.getByRole('button', { name: story.show }).click();
    const told = page.getByRole('region', { name: story.title });
    await expect(told).toContainText(story.leads.start);
    await page.locator('.story-next').click();
    await expect(told).toContainText(story.events.cut({ cableCount: 3 }));
    // The run's worker has measured this step.
    await expect(told.getByRole('table')).toBeVisible();
    await page.goBack();
    await expect(sent).toContainText(story.settings.partition);
  });
});
