/** Tests the page over plain HTTP, common in classrooms, where secure-context APIs are unavailable. */
import { fileURLToPath } from 'node:url';
import { preview } from 'vite';
import { TITLE_MAX } from '../../src/app/persistence/sharing.ts';
import { readShareLink } from './run-by-link.ts';
import { activate } from './steps/controls.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';

const HOST = 'cap-local.test';

test.use({
  // Loopback addresses count as secure contexts, so map another host name to 127.0.0.1.
  launchOptions: async ({ launchOptions }, give) => {
    const rule = `--host-resolver-rules=MAP ${HOST} 127.0.0.1`;
    await give({ ...launchOptions, args: [...(launchOptions.args ?? []), rule] });
  },
});

test('over plain HTTP, a run plays and its share link can be copied to the clipboard', async ({
  page,
}) => {
  const server = await preview({
    root: fileURLToPath(new URL('../../', import.meta.url)),
    logLevel: 'silent',
    preview: { host: '127.0.0.1', port: 0, strictPort: false, allowedHosts: [HOST] },
  });
  try {
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(String(error)));
    const address = server.resolvedUrls?.local[0]?.replace('127.0.0.1', HOST) ?? '';
    const visit = await on.visit(page, 'en', address);
    const { words } = visit;
    expect(await page.evaluate(() => isSecureContext)).toBe(false);
    await on.skip(visit);
    await page.keyboard.press('1');
    await expect(on.chip(visit, 'south')).toBeVisible();
    await activate(visit, 'pause');
    const { fragment } = await readShareLink(page);
    await on.button(visit, words.bar.share).click();
    await on.button(visit, 'Copy the link').click();
    await expect(page.getByText('Copied.', { exact: true })).toBeVisible();
    const title = page.getByRole('textbox', { name: 'Title, if you like' });
    await title.focus();
    await page.keyboard.press('ControlOrMeta+V');
    await expect(title).toHaveValue(`${address}#${fragment}`.slice(0, TITLE_MAX));
    expect(errors).toEqual([]);
  } finally {
    await server.close();
  }
});
