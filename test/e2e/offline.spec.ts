/** Tests the service worker that src/build/offline.ts builds. */
import { rmSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { en } from '../../src/ui/text/en.ts';
import { hi } from '../../src/ui/text/hi.ts';
import { en as panels } from '../../src/ui/text/panels/en.ts';
import { hi as hiPanels } from '../../src/ui/text/panels/hi.ts';
import { checkOut } from '../bench/check-out.ts';
import { SAVE_DATA, filesOf, host, untilSaved, untilUpdated } from '../bench/site.ts';
import type { Files } from '../bench/site.ts';
import { fragmentOf, runOf } from './run-by-link.ts';
import { activate } from './steps/controls.ts';
import { PAGE_RECORDS } from './steps/features.ts';
import { presetLanguage } from './steps/languages.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';
import { sized } from '../tiers.ts';
import { DOWNLOAD } from '../limits.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const built = () => filesOf(`${root}dist`);
const { offline } = panels;
const PLAYGROUND_SAVED = 'The playground already works without a network';

test.use({ extraHTTPHeaders: {}, serviceWorkers: 'allow' });

/** The same site as a later build would have it, with one chunk under a new name. */
function withRenamed(files: Files, chunk: RegExp): Files {
  const old = [...files.keys()].find((name) => chunk.test(name))!;
  const rename = (text: string) =>
    text.replaceAll(old, old.replace(/-[\w-]{8}\.js$/, '-deployed.js'));
  return new Map(
    [...files].map(([name, body]) => {
      const text = rename(String(body)).replace(/(?<=["`])[0-9a-f]{16}(?=["`])/, 'newer');
      return [rename(name), /^(sw\.js|importmap)/.test(name) ? Buffer.from(text) : body];
    }),
  );
}

/** Returns the files that the page asked for in vain. */
function watchFailures(page: Page): string[] {
  const failed: string[] = [];
  page.on('requestfailed', (request) => {
    const isCancelled = request.failure()?.errorText === 'net::ERR_ABORTED';
    if (!isCancelled && /assets\//.test(request.url()))
      failed.push(`${request.url()} at ${page.url()}`);
  });
  page.on('pageerror', ({ message }) => failed.push(message));
  return failed;
}

async function expectEveryPage(page: Page, url: string): Promise<void> {
  await page.goto(`${url}?tools`);
  for (const { id, address } of PAGE_RECORDS) {
    // A page needs the same files however it is reached, and loading the app again takes long.
    await (sized(id !== 'tools', false) ? on.goTo({ page }, id) : page.goto(`${url}?${address}`));
    await expect(
      page.locator(`main.page[data-page=${id}] h2, .cm-editor`).first(),
      id,
    ).toBeVisible();
  }
}

test('a visitor who does nothing is sent no offline copy', async ({ page }) => {
  const site = await host(built());
  await page.goto(`${site.url}?playground`);
  await expect(page.getByRole('slider')).toBeVisible();
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistration())).toBeUndefined();
  expect(site.paths.filter((path) => /sw\.js|manual|tools-|\.hi/.test(path))).toEqual([]);
  await site.close();
});

test('after one visit every page works offline, from a sub-path, in the reader’s language alone', async ({
  page,
}) => {
  test.slow();
  const site = await host(built());
  await presetLanguage(page, 'hi', true);
  await page.goto(site.url);
  await untilSaved(page, hiPanels.offline.whole);
  expect(site.paths.length).toBeLessThanOrEqual(DOWNLOAD.visitRequests);
  expect(site.paths.filter((path) => path.includes('hi-latn'))).toEqual([]);
  await site.close();
  const failed = watchFailures(page);
  await expectEveryPage(page, site.url);
  await expect(on.button({ page }, hi.bar.share)).toBeVisible();
  expect(failed).toEqual([]);
  await page.goto(`${site.url}?playground`);
  await on.chooseLanguage({ page }, 'hi-Latn');
  await expect(
    page.getByText(hiPanels.offline.otherLanguage({ language: 'Hinglish' })),
  ).toBeVisible();
  expect(await page.evaluate(() => JSON.parse(localStorage['cap-local']).language)).toBe('hi');
  await page.goto(`${site.url}manual/install.html`);
  await expect(page.getByRole('heading', { name: 'Offline use' })).toBeVisible();
});

test('with the data saver on, the opening, both maps, all modes and run links work offline', async ({
  page,
}) => {
  test.slow();
  const site = await host(built());
  await page.addInitScript(SAVE_DATA);
  await page.goto(`${site.url}?playground`);
  await untilSaved(page, PLAYGROUND_SAVED);
  expect(site.bytes()).toBeLessThanOrEqual(DOWNLOAD.saveDataVisitMB * 1e6);
  await site.close();
  const failed = watchFailures(page);
  await page.goto('about:blank');
  await page.goto(`${site.url}#${fragmentOf(runOf('ap'), 9_000_000)}`);
  await expect(page.getByText('The last wrong answer was at 2 s').first()).toBeVisible();
  await page.goto('about:blank');
  // With nothing stored, the opening plays.
  await page.addInitScript(() => location.host && localStorage.clear());
  const visit = await on.visit(page, 'en', site.url);
  await expect(page.locator('.ticket').first()).toBeAttached();
  await on.skip(visit, { traffic: true });
  await activate(visit, 'writes');
  for (const map of ['india', 'mumbai'] as const) {
    await activate(visit, map);
    for (const mode of ['ap', 'tunable', 'cp'] as const) {
      await on.modeRadioLabel(visit, mode).click();
      await expect(on.modeRadio(visit, mode)).toBeChecked();
      // The relatives only read, so Ravi pays. CP may refuse him until it has elected a leader.
      const write = page.getByRole('gridcell', { name: /^(confirmed|acknowledged)/ }).first();
      await expect(async () => {
        await page.keyboard.press('w');
        await expect(write).toBeVisible({ timeout: 3000 });
      }).toPass();
    }
  }
  expect(failed).toEqual([]);
});

test('with the data saver on, Save for offline fetches the rest, and a deploy only what changed', async ({
  page,
}) => {
  const site = await host(built());
  await page.addInitScript(SAVE_DATA);
  await page.goto(`${site.url}?playground`);
  await untilSaved(page, PLAYGROUND_SAVED);
  await page.getByRole('button', { name: /^Save for offline .* takes \d\.\d.MB\.$/ }).click();
  await expect(page.getByRole('button', { name: offline.saved })).toBeFocused();
  expect(site.bytes()).toBeLessThanOrEqual(DOWNLOAD.visitMB * 1e6);
  await page.keyboard.press('Escape');

  site.deploy(withRenamed(built(), /\/tools\.en-/));
  site.paths.length = 0;
  await untilUpdated(page);
  expect(site.paths).toEqual(['/site/sw.js', '/site/assets/tools.en-deployed.js']);
  await site.close();
  // This deploy left the page as it was, so mark the newer build's copy of it.
  await page.evaluate(async () => {
    const cache = await caches.open((await caches.keys()).find((name) => name.endsWith('newer'))!);
    const html = (await (await cache.match('./'))!.text()).replace('<html', '<html data-newer');
    await cache.put('./', new Response(html, { headers: { 'Content-Type': 'text/html' } }));
  });
  // Reload is now the visit's first press, which must give the old service worker no work.
  await page.addInitScript(() => {
    const post = Reflect.get(ServiceWorker.prototype, 'postMessage');
    ServiceWorker.prototype.postMessage = function (...given: [unknown]) {
      if (given[0] !== 'activate') sessionStorage['wished'] = 'yes';
      Reflect.apply(post, this, given);
    };
  });
  await page.reload();
  await Promise.all([page.waitForEvent('load'), on.button({ page }, en.update.reload).click()]);
  expect(await page.evaluate(() => sessionStorage['wished'])).toBeUndefined();
  await expect(page.getByRole('slider')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-newer');
  await expect(page.getByRole('alert')).toHaveCount(0);
  // The browser may hold the new worker back until no page uses the old one.
  await expect(async () => {
    await page.goto('about:blank');
    await page.goto(`${site.url}?playground`);
    expect(await page.evaluate(() => caches.keys())).toEqual([expect.stringMatching(/newer$/)]);
  }).toPass();
});

test('after a deploy during the first visit, a reload is offered, and keeps the run', async ({
  page,
}) => {
  const site = await host(built());
  // The service worker must not get its copy first.
  await page.addInitScript(() =>
    Reflect.set(navigator.serviceWorker, 'register', async () => undefined),
  );
  await page.goto(`${site.url}?playground`);
  await on.modeRadioLabel({ page, words: en, language: 'en' }, 'ap').click();
  await expect(page.getByRole('slider')).toBeVisible();
  site.deploy(withRenamed(built(), /\/learn-.*\.js$/));
  await page.getByRole('link', { name: 'Learn' }).click();
  await expect(page.getByRole('alert')).toContainText(en.update.ready);
  await expect(page.getByText(en.notices.notFetched)).toHaveCount(0);
  await Promise.all([page.waitForEvent('load'), on.button({ page }, en.update.reload).click()]);
  await expect(page.getByRole('radio', { name: /^AP/ })).toBeChecked();
  await site.close();
});

// It builds that release, which takes too long for CI.
test('the cache that release 1b45c7b0a left is replaced by one in which every page works offline @prove', async ({
  page,
}) => {
  test.slow();
  const folder = checkOut(root, '1b45c7b0a')!;
  const build = [join(root, 'node_modules/vite/bin/vite.js'), 'build', '--logLevel', 'error'];
  expect(spawnSync(process.execPath, build, { cwd: folder, stdio: 'inherit' }).status).toBe(0);
  const site = await host(filesOf(join(folder, 'dist')));
  rmSync(folder, { recursive: true });
  await page.goto(`${site.url}?work`);
  await page.getByRole('heading', { name: 'My work' }).click();
  await page.waitForFunction(() => navigator.serviceWorker.controller, null, { polling: 500 });
  site.deploy(built());
  await untilUpdated(page);
  await site.close();
  await Promise.all([page.waitForEvent('load'), on.button({ page }, en.update.reload).click()]);
  await expect(page.locator('script[type=importmap]')).toBeAttached();
  const failed = watchFailures(page);
  await presetLanguage(page, 'hi', true);
  await expectEveryPage(page, site.url);
  expect(failed).toEqual([]);
});
