import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { preview } from 'vite';
import type { Plugin } from 'vite';
import { hi } from '../../src/i18n/hi.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

test.use({ serviceWorkers: 'allow' });

async function served(
  plugins: Plugin[] = [],
): Promise<{ address: string; close: () => Promise<void> }> {
  const server = await preview({
    root,
    plugins,
    logLevel: 'silent',
    preview: { host: '127.0.0.1', port: 0, strictPort: false },
  });
  return { address: server.resolvedUrls?.local[0] ?? '', close: () => server.close() };
}

test('a second visit works offline, including lazy-loaded modes and languages', async ({
  page,
}) => {
  const { address, close } = await served();
  const visit = await on.visit(page, 'en', address);
  const { words } = visit;
  await on.button(visit, words.buttons.skip).click();
  // The service worker is ready once it has cached every file.
  await page.evaluate(() => navigator.serviceWorker.ready);
  await close();
  await expect(page.request.get(address)).rejects.toThrow('ECONNREFUSED');

  await page.goto('about:blank');
  await page.goto(address);
  // Switching mode lazy-loads the rest of the engine.
  await on.modeRadioLabel(visit, 'ap').click();
  await expect(on.modeRadioLabel(visit, 'ap').getByRole('radio')).toBeChecked();
  await on.chooseLanguage(visit, 'hi');
  await expect(page.locator('html')).toHaveAttribute('lang', 'hi');
  await expect(on.button(visit, hi.bar.share)).toBeAttached();
});

test('a second visit works offline even if the user did nothing during the first', async ({
  page,
}) => {
  const { address, close } = await served();
  const visit = await on.visit(page, 'en', address);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await close();
  await page.goto('about:blank');
  await page.goto(address);
  await on.skip(visit);
  await on.button(visit, visit.words.bar.share).click();
  await expect(page.getByRole('textbox', { name: 'Link' })).toBeVisible();
});

test('a newer build is offered, and takes over when the user reloads', async ({ page }) => {
  let worker = readFileSync(`${root}dist/sw.js`, 'utf8');
  const { address, close } = await served([
    {
      name: 'changing-worker',
      configurePreviewServer: ({ middlewares }) =>
        void middlewares.use('/sw.js', (_, response) =>
          response.setHeader('Content-Type', 'text/javascript').end(worker),
        ),
    },
  ]);
  await page.goto(`${address}?work`);
  await page.getByRole('heading', { name: 'My work' }).click();
  await page.waitForFunction(() => navigator.serviceWorker.controller, null, { polling: 500 });
  await expect(page.getByRole('alert')).toHaveCount(0);
  worker = worker.replace(/\b[0-9a-f]{16}\b/, 'newer');
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await Promise.all([page.waitForEvent('load'), on.button({ page }, 'Reload').click()]);
  await expect(page.getByRole('heading', { name: 'My work' })).toBeVisible();
  expect(await page.evaluate(() => caches.keys())).toEqual([expect.stringMatching(/newer$/)]);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await close();
});
