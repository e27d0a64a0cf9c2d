import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { exportCommand } from '../../src/cli/export.ts';
import { fragmentOf, openFreePlay, runOf } from './run-by-link.ts';
import { expectAccessible } from './steps/axe.ts';
import { expect, test } from './steps/test.ts';

const exportSite = exportCommand(fileURLToPath(new URL('../../dist', import.meta.url)));
const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};
const RUN = fragmentOf(runOf('ap'), 3_600_000);

test.use({ serviceWorkers: 'allow' });

/** A host that knows nothing of the app: no headers but the type, and no fallback page. */
async function staticHost(folder: string) {
  const missing: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    const path = new URL(url, 'http://host').pathname.replace(/\/$/, '/index.html');
    const type = TYPES[extname(path)] ?? 'application/octet-stream';
    readFile(join(folder, path)).then(
      (body) => response.writeHead(200, { 'Content-Type': type }).end(body),
      () => missing.push(path) && response.writeHead(404).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { origin, missing, close: () => server.close().closeAllConnections() };
}

test('links and embeds made in a local copy open on the site under its sub-path, also offline', async ({
  page,
}, info) => {
  const host = await staticHost(info.outputPath());
  const site = `${host.origin}/courses/cap/`;
  for (const folder of ['courses/cap', 'local'])
    await exportSite([info.outputPath(folder), '--public-url', site]);
  const metrics = { name: 'Live metrics' };

  await openFreePlay(page, `${host.origin}/local/#${RUN}`);
  await page.getByRole('button', { name: 'Share' }).click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  await page.getByText('Put it into a web page').click();
  const embed = await page.getByRole('textbox', { name: 'HTML' }).inputValue();
  expect(link).toContain(`${site}#1.`);
  expect(embed).toContain(`${site}?embed#1.`);

  const blog = await page.context().newPage();
  await blog.setContent(embed);
  await expect(blog.frameLocator('iframe').getByRole('region', metrics)).toContainText(
    '₹700 was paid',
  );
  await blog.close();

  await page.goto(link);
  await expect(page.getByRole('region', metrics)).toContainText('₹700 was paid');
  await expect(page.locator('meta[property="og:image"]')).toHaveAttribute(
    'content',
    `${site}preview.png`,
  );
  await page.evaluate(() => navigator.serviceWorker.ready);
  expect(host.missing).toEqual([]);

  host.close();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByRole('region', metrics)).toContainText('₹700 was paid');
});

test('the manual opens from Tools and Settings under a sub-path, and its unvisited pages open offline', async ({
  page,
}, info) => {
  const host = await staticHost(info.outputPath());
  const site = `${host.origin}/courses/cap/`;
  await exportSite([info.outputPath('courses/cap')]);
  const link = { name: /^Manual/ };

  // Before the app has run, so that the host answers and not the service worker.
  await page.goto(`${site}manual/systems.html`);
  await expect(page.locator('main img')).toHaveJSProperty('naturalWidth', 1280);
  await expect(page.locator('meta[http-equiv="Content-Security-Policy"]')).toBeAttached();
  await expectAccessible(page);

  await page.goto(`${site}?tools`);
  await expect(page.getByRole('main').getByRole('link', link)).toHaveJSProperty(
    'href',
    `${site}manual/`,
  );
  await page.getByRole('button', { name: 'Settings', exact: true }).click();
  const fromSettings = page.locator('.settings').getByRole('link', link);
  await expect(fromSettings).toBeVisible();
  await page.evaluate(() => navigator.serviceWorker.ready);
  expect(host.missing).toEqual([]);

  host.close();
  const [manual] = await Promise.all([page.context().waitForEvent('page'), fromSettings.click()]);
  await manual.setViewportSize({ width: 360, height: 640 });
  await manual.emulateMedia({ colorScheme: 'dark' });
  await manual.getByRole('link', { name: 'Decide', exact: true }).click();
  await expect(manual.getByRole('heading', { level: 1 })).toHaveText('Decide');
  await expect(manual.locator('main img')).toHaveJSProperty('naturalWidth', 1280);
  await expect(manual.locator('html')).toHaveJSProperty('scrollWidth', 360);
  await expectAccessible(manual);
});
