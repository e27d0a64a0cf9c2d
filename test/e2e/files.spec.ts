import type { Page } from '@playwright/test';
import {
  expectHash,
  openFreePlay,
  openRun,
  readShareLink,
  reloadFreePlay,
  replayed,
  runOf,
  waitForFreePlay,
} from './run-by-link.ts';
import { fastForwardTo } from './steps/fast-forward.ts';
import { serveUnderSubPath } from './steps/plain-host.ts';
import { openMenu, button } from './steps/page.ts';
import { expect, test } from './steps/test.ts';
import { openPanel } from './steps/open-panel.ts';
import { LANGUAGE_CHOICES } from '../../src/ui/text/load.ts';
import type { Language } from '../../src/ui/text/load.ts';

interface PageLog {
  readonly requests: string[];
  readonly troubles: string[];
}

function listen(page: Page): PageLog {
  const log: PageLog = { requests: [], troubles: [] };
  page.on('request', (request) => log.requests.push(request.url()));
  page.on('requestfailed', (request) => log.troubles.push(`failed: ${request.url()}`));
  page.on('response', (response) => {
    if (response.status() >= 400) log.troubles.push(`${response.status()}: ${response.url()}`);
  });
  page.on('pageerror', (error) => log.troubles.push(String(error)));
  page.on('console', (message) => {
    const ours = !message.text().startsWith('Service Worker registration blocked');
    if (ours && ['error', 'warning'].includes(message.type())) log.troubles.push(message.text());
  });
  return log;
}

async function payOnce(page: Page): Promise<void> {
  await page.keyboard.press('q');
  await expect(page.locator('.wallet-phone[data-client=asha] output')).toContainText('₹');
}

test('the opening and the playground request only the app’s own files', async ({
  page,
  baseURL,
}) => {
  const { requests, troubles: errors } = listen(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./');
  await fastForwardTo(page, 'end');
  await page.getByRole('button', { name: 'Try it with 15 relatives' }).click();
  await waitForFreePlay(page);
  await payOnce(page);
  await readShareLink(page);
  const elsewhere = requests.filter(
    (url) => !url.startsWith(String(baseURL)) && !/^(data|blob):/.test(url),
  );
  expect(elsewhere).toEqual([]);
  expect(errors).toEqual([]);
});

test('the app works without errors when storage access is denied', async ({ page }) => {
  const { troubles: errors } = listen(page);
  await page.addInitScript(() => {
    for (const name of ['localStorage', 'sessionStorage', 'caches']) {
      Object.defineProperty(window, name, {
        get: () => {
          throw new DOMException('forbidden', 'SecurityError');
        },
      });
    }
  });
  const run = runOf('ap');
  await openRun(page, run, 6_000_000);
  await expectHash(page, replayed(run, 6_000_000).traceHash());
  expect(errors).toEqual([]);
  // Leaving the page aborts whatever it was fetching ahead.
  await page.goto('about:blank');
  errors.length = 0;
  await page.goto('./');
  await expect(page.locator('main.stage')).toHaveAttribute('data-step', /hello|agree/);
  await page.getByRole('button', { name: 'Skip' }).click();
  await waitForFreePlay(page);
  await payOnce(page);
  expect(errors).toEqual([]);
});

test('under a sub-path, a translation is downloaded only when selected, language and theme persist, and the licences are served', async ({
  page,
}) => {
  const { server, url } = await serveUnderSubPath();
  page.once('close', () => server.close().closeAllConnections());
  const { requests, troubles } = listen(page);
  const html = page.locator('html');
  // Selecting a language loads two chunks, one for the page and one for the open panel.
  const fetched = () => [
    ...new Set(requests.flatMap((request) => /\.(hi-latn|hi)-[^/]*\.js$/.exec(request)?.[1] ?? [])),
  ];
  const choose = async (language: Language): Promise<void> => {
    await button({ page }, LANGUAGE_CHOICES.find(({ id }) => id === language)!.name).click();
    await expect(html).toHaveAttribute('lang', language);
  };
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);

  await openFreePlay(page, `${url}?embed`);
  await payOnce(page);
  // A second worker precomputes another mode, so count distinct URLs.
  expect(new Set(requests.filter((request) => /worker/.test(request))).size).toBe(1);
  await expect(html).toHaveAttribute('lang', 'en');
  expect(fetched()).toEqual([]);

  await openMenu({ page });
  await page.getByRole('radio', { name: 'Dark' }).check();
  await choose('hi-Latn');
  expect(fetched()).toEqual(['hi-latn']);
  await choose('hi');
  expect(fetched()).toEqual(['hi-latn', 'hi']);
  expect(requests.filter((request) => !request.startsWith(url))).toEqual([]);
  expect(troubles).toEqual([]);

  const dark = await background();
  await reloadFreePlay(page);
  await expect(html).toHaveAttribute('lang', 'hi');
  await expect(html).toHaveAttribute('data-theme', 'dark');
  expect(await background()).toBe(dark);

  await openPanel(page, 'about');
  await page.getByRole('dialog').locator('a[href$="NOTICE.txt"]').click();
  await expect(page).toHaveURL(`${url}NOTICE.txt`);
  await expect(page.locator('body')).toContainText('OpenStreetMap');
});
