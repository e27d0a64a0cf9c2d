import type { Page } from '@playwright/test';
import { deflateSync, strToU8 } from 'fflate';
import { ENGINE_REVISION } from '../../src/engine/index.ts';
import type { Intervention } from '../../src/engine/index.ts';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';
import { toBase64Url } from '../../src/formats/link/bytes.ts';
import { LINK_LENGTH_MAX } from '../../src/formats/link/link.ts';
import { hi as share } from '../../src/i18n/share/hi.ts';
import {
  expectHash,
  fragmentOf,
  openFreePlay,
  openRun,
  partitionTimeline,
  pay,
  readShareLink,
  reloadFreePlay,
  replayed,
  runOf,
} from './run-by-link.ts';
import { activate, control } from './steps/controls.ts';
import { fullPage, goTo } from './steps/page.ts';
import { expect, test } from './steps/test.ts';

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
  await openFreePlay(sender);
  const apMode = sender.getByRole('radio', { name: /^AP / });
  // Retry the click, because the app ignores a mode that is selected while the first run is loading.
  await expect(async () => apMode.check({ force: true, timeout: 1000 })).toPass();
  await sender.keyboard.press('1');
  await expect(sender.locator('.toast, [data-cut], .map-chip').first()).toBeVisible();
  await sender
    .getByRole('button', { name: /^Asha.*pay ₹400|^Pay ₹400/i })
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

test('a share link’s fragment is at most 240 characters for five user actions, and 2,000 characters for twenty', async ({
  page,
}) => {
  await openRun(page, runOf('ap'), 6_000_000);
  expect((await readShareLink(page)).fragment.length).toBeLessThanOrEqual(240);

  const twenty: Intervention[] = [0, 4_000_000, 8_000_000, 12_000_000].flatMap((from) =>
    partitionTimeline(from),
  );
  const run = runOf('tunable', { interventions: twenty, seed: 2_147_483_646 });
  await page.goto(`./#${fragmentOf(run, 17_123_457)}`);
  await expectHash(page, replayed(run, 17_123_457).traceHash());
  const { fragment, link } = await readShareLink(page);
  expect(link.run.interventions).toEqual(twenty);
  expect(fragment.length).toBeLessThanOrEqual(2_000);
});

test('a reload restores the same run and playback position', async ({ page }) => {
  const run = runOf('ap');
  await openRun(page, run, 1_000_000);
  await activate({ page }, 'play');
  await expect(page.locator('.wallet-phone[data-client=asha] output')).toContainText('Paid');
  await pause(page);
  const before = await readShareLink(page);
  await reloadFreePlay(page);
  await expectHash(page, replayed(run, before.link.playhead).traceHash());
  expect((await readShareLink(page)).fragment).toBe(before.fragment);
});

test('a share link from a newer engine revision is replayed with a notice', async ({ page }) => {
  const run = runOf('ap', { engineRevision: ENGINE_REVISION + 1 });
  await page.goto(
    `./#${fragmentOf(run, 6_000_000, { prefixHash: 1, firstContradiction: 3_100_000 })}`,
  );
  await expect(toast(page)).toContainText(
    /^Made with a newer engine\. Replayed here: first violation at [\d.]+\ss \(was 3\.1\ss\)\./,
  );
  await expectHash(page, replayed(run, 6_000_000).traceHash());
});

test('warns when a share link from the same engine revision replays to a different hash', async ({
  page,
}) => {
  await page.goto(`./#${fragmentOf(runOf('ap'), 6_000_000, { prefixHash: 1 })}`);
  await expect(toast(page)).toContainText('its hash differs');
});

const deflated = (value: unknown): string =>
  `1.${toBase64Url(deflateSync(strToU8(typeof value === 'string' ? value : JSON.stringify(value))))}`;
const good = fragmentOf(runOf('cp'), 6_000_000);
const SCRIPT = '<img src=x onerror="window.hacked=1"><script>window.hacked=1</script>';

const BAD_LINKS: readonly (readonly [name: string, fragment: string, says: RegExp])[] = [
  ['arbitrary text', 'hello', /does not look like a link/],
  ['HTML with a script', SCRIPT, /does not look like a link/],
  ['a javascript: URL', 'javascript:window.hacked=1', /does not look like a link/],
  ['a newer format version', good.replace(/^1/, '2'), /newer version/],
  ['a truncated share link', good.slice(0, 30), /damaged or cut short/],
  ['nothing after the version', '1.', /damaged or cut short/],
  ['characters outside base64url', `${good.slice(0, 20)}$%${good.slice(20)}`, /damaged/],
  ['over the length limit', `1.${'A'.repeat(LINK_LENGTH_MAX)}`, /too large/],
  ['a decompression bomb', deflated('0'.repeat(8_000_000)), /too large/],
  ['50,000 unclosed nested arrays', deflated('['.repeat(50_000)), /damaged/],
  ['an object instead of an array', deflated({ run: 1 }), /damaged/],
  [
    'an unknown scenario',
    deflated([99, 0, 0, 7, 0, 0, ENGINE_REVISION]),
    /scenario: there is no scenario/,
  ],
  [
    'a script as the scenario name',
    deflated([SCRIPT, 0, 0, 7, 0, 0, ENGINE_REVISION]),
    /scenario should be/,
  ],
  ['a negative seed', deflated([0, 0, 0, -7, 0, 0, ENGINE_REVISION]), /seed/],
  [
    'a negative playback position',
    deflated([0, 0, 0, 7, 0, -1, ENGINE_REVISION]),
    /playhead should be 0 to/,
  ],
  [
    'a playback position over the limit',
    deflated([0, 0, 0, 7, 0, 2 ** 53 - 1, ENGINE_REVISION]),
    /playhead/,
  ],
  ['malformed user actions', deflated([0, 0, 0, 7, [9, 9, 9], 0, ENGINE_REVISION]), /damaged/],
  [
    'a cut of 4,000,000,000 network links',
    deflated([0, 0, 0, 7, [0, 5, 4e9], 0, ENGINE_REVISION]),
    /damaged/,
  ],
];

test('an invalid share link shows a specific error and leaves the current run unchanged', async ({
  page,
}) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  const run = runOf('ap');
  await openRun(page, run, 6_000_000);
  const before = await readShareLink(page);
  for (const [name, fragment, message] of BAD_LINKS) {
    await test.step(name, async () => {
      await page.evaluate((hash) => {
        window.location.hash = hash;
      }, fragment);
      await expect(toast(page)).toContainText(message);
      await expect(toast(page)).toContainText('Your run stays.');
      await page.getByRole('main').getByRole('button', { name: 'Dismiss' }).click();
      await expect(toast(page)).toHaveCount(0);
    });
  }
  expect((await readShareLink(page)).fragment).toBe(before.fragment);
  await expectHash(page, replayed(run, 6_000_000).traceHash());
  expect(await page.evaluate(() => 'hacked' in window)).toBe(false);
  expect(errors).toEqual([]);
});

test('an invalid share link on a first visit shows an error and starts the opening', async ({
  page,
}) => {
  await page.goto(`./#${good.slice(0, 30)}`);
  await expect(toast(page)).toContainText('damaged or cut short');
  await expect(page.locator('main.stage')).toHaveAttribute('data-step', /hello|agree|cut/);
});

test('a share link pasted into My work loads its run', async ({ page }) => {
  await openFreePlay(page);
  const run = runOf('cp', { interventions: [pay(1_200_001, 'asha', 50)] });
  await goTo({ page }, 'work');
  await page.getByRole('textbox').fill(`https://example.test/a/#${fragmentOf(run, 2_000_000)}`);
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await expectHash(page, replayed(run, 2_000_000).traceHash());
});

const file = (more: object): string => JSON.stringify({ ...mumbai, name: 'mine', ...more });
const [firstFibre, ...otherFibres] = mumbai.fibres;
const [firstClient, ...otherClients] = mumbai.clients;

const BAD_FILES: readonly (readonly [name: string, text: string, says: RegExp])[] = [
  ['truncated JSON', '{"version": 1,', /Line 1, column \d+: .* cut off/],
  ['an image', '\u0089PNG\r\n\u001a\n', /begins with \{/],
  ['an array instead of an object', '[]', /version is missing/],
  ['a newer format version', file({ version: 2 }), /version/],
  [
    'a duration in words',
    file({ duration: 'long' }),
    /“Duration, in s” should be a time.*\(duration\)/,
  ],
  ['an unknown field', file({ onload: SCRIPT }), /onload is a field we do not know/],
  ['no hosts', file({ hosts: undefined }), /“Machines” is missing.*\(hosts\)/],
  ['a file over the size limit', file({ name: 'x'.repeat(1_100_000) }), /too large/],
  ['deeply nested arrays', `${'['.repeat(60_000)}${']'.repeat(60_000)}`, /too large/],
];

/** Files whose faults can be corrected in the editor, which opens them as drafts. */
const DRAFT_FILES: typeof BAD_FILES = [
  [
    'a negative latency',
    file({
      fibres: [{ ...firstFibre, latency: { kind: 'constant', micros: -5 } }, ...otherFibres],
    }),
    /Cable coast road, .* should be at least 0\.001\sms/,
  ],
  [
    'a network link to an unknown site',
    file({ fibres: [{ ...firstFibre, b: 'atlantis' }, ...otherFibres] }),
    /atlantis/,
  ],
  [
    'a client of an unknown host',
    file({ clients: [{ ...firstClient, host: 'nobody' }, ...otherClients] }),
    /Asha.*called “nobody”/i,
  ],
  ['a duplicate site id', file({ sites: [...mumbai.sites, mumbai.sites[0]] }), /used twice/],
];

test('opening a scenario file loads it if valid, and otherwise names the bad field', async ({
  page,
}) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await openFreePlay(page);
  const open = async (text: string): Promise<void> => {
    await goTo({ page }, 'work');
    const chooser = page.locator('input[type=file]');
    await chooser.setInputFiles({
      name: 'scenario.json',
      mimeType: 'application/json',
      buffer: Buffer.from(text),
    });
  };
  await open(file({}));
  await expect(fullPage({ page })).toHaveCount(0);
  await expect(toast(page)).toHaveCount(0);
  // The run starts playing at once. Pause it, because the checks below compare playback positions.
  await pause(page);
  const before = await readShareLink(page);
  expect(before.link.run.scenario).toMatchObject({ name: 'mine' });
  for (const [name, text, message] of DRAFT_FILES) {
    await test.step(name, async () => {
      await open(text);
      const editor = page.getByRole('main', { name: 'Build a topology' });
      await expect(editor.getByRole('button', { name: message })).toBeInViewport();
      await expect(editor.getByRole('button', { name: 'Run it' })).toBeDisabled();
      await editor.getByRole('button', { name: 'Close', exact: true }).click();
    });
  }
  for (const [name, text, message] of BAD_FILES) {
    await test.step(name, async () => {
      await open(text);
      await expect(toast(page)).toContainText(message);
      await expect(toast(page)).toContainText('Your run stays.');
      await page.getByRole('button', { name: 'Dismiss' }).click();
    });
  }
  expect((await readShareLink(page)).fragment).toBe(before.fragment);
  expect(errors).toEqual([]);
});

test.describe('opening a shared link in a browser that is set to another language', () => {
  test.use({ locale: 'hi-IN' });

  test('the visitor sees a summary of the run in their own language and can play it from the start @touch', async ({
    page,
  }) => {
    await page.goto(`./#${fragmentOf(runOf('ap'), 6_000_000, { language: 'en' })}`);
    await expect(page.locator('html')).toHaveAttribute('lang', 'hi');
    const sent = page.getByRole('complementary').locator('.lent-sent');
    await expect(sent).toContainText(
      share.lent.sent({ replicaCount: 5, paymentCount: 3, hasPartition: true }),
    );
    // On a phone the summary stands in the timeline's place.
    const time = page.getByRole('slider', { includeHidden: true }).first();
    const now = async () => Number(await time.getAttribute('aria-valuenow'));
    await expect.poll(now).toBeGreaterThan(0);
    const end = await now();
    await sent.getByRole('button', { name: share.lent.play }).click();
    await expect(sent).toHaveCount(0);
    await expect.poll(now).toBeLessThan(end / 2);
    await expect(page.locator('.wallet-phone[data-client=asha] output')).toContainText('₹');
  });
});
