import { fileURLToPath } from 'node:url';
import { preview } from 'vite';
import { hi } from '../../src/i18n/hi.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

test.use({ serviceWorkers: 'allow' });

async function served(): Promise<{ address: string; close: () => Promise<void> }> {
  const server = await preview({
    root,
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

test('a second visit works offline even if the user did nothing during the first @prove', async ({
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
