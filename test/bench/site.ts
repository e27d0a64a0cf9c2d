/** A host for the built page that counts what it sends, and on which another build can be deployed. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import type { Page } from 'playwright';
import { createPageServer } from '../../src/cli/page-server.ts';
import { readSite } from '../../src/cli/site.ts';
import { CLI_WORDS } from '../../src/cli/text/index.ts';

/** Page script that turns on the browser's data saver. */
export const SAVE_DATA = `Object.defineProperty(navigator, 'connection', { value: { saveData: true } });`;

export const filesOf = (folder: string) => readSite(folder, '', CLI_WORDS.en).files;

export type Files = ReturnType<typeof filesOf>;

/**
 * By default it serves below a sub-path, as GitHub Pages does, and the browser must ask again for each file that it has
 * cached. With an empty `folder` it serves as `npm start` does.
 */
export async function host(first: Files, folder = 'site/') {
  const serverOf = (files: Files) =>
    createPageServer(new Map([...files].map(([name, body]) => [folder + name, body])), () => []);
  let deployed = serverOf(first);
  const sockets: Socket[] = [];
  const paths: string[] = [];
  const server = createServer((request, response) => {
    paths.push(request.url!);
    deployed.emit('request', request, response);
  });
  server.on('connection', (socket) => sockets.push(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/${folder}`,
    paths,
    /** With headers. */
    bytes: () => sockets.reduce((sum, { bytesWritten }) => sum + bytesWritten, 0),
    deploy: (files: Files) => void (deployed = serverOf(files)),
    async close() {
      const closed = once(server.close(), 'close');
      server.closeAllConnections();
      await closed;
    },
  };
}

/** Opens Settings, which counts as acting, and waits until it reports the offline copy with `text`. */
export async function untilSaved(page: Page, text: string): Promise<void> {
  await page.locator('.site-tools').getByRole('button').last().click();
  await page.getByRole('dialog').getByText(text).waitFor({ timeout: 120_000 });
}

/** Has the browser look for a newer build, and waits until that has its files. */
export const untilUpdated = (page: Page): Promise<unknown> =>
  page.evaluate(`(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const next = registration.installing;
    if (next) await new Promise((resolve) => next.addEventListener('statechange', resolve));
  })()`);
