import type { Page, Worker } from '@playwright/test';
import * as on from './steps/page.ts';
import { serveUnderSubPath } from './steps/plain-host.ts';
import { expect, unguarded as test, watchPolicy } from './steps/test.ts';

const TEXT_AS_CODE = 'require-trusted-types-for';

const INJECTIONS: readonly (readonly [
  directive: string,
  smuggle: (otherOrigin: string) => void,
])[] = [
  [
    TEXT_AS_CODE,
    () => {
      const script = document.createElement('script');
      script.append('document.title = "smuggled"');
      document.head.append(script);
    },
  ],
  [TEXT_AS_CODE, () => document.body.setAttribute('onclick', 'document.title = "smuggled"')],
  [TEXT_AS_CODE, () => new Worker('data:text/javascript,').terminate()],
  [
    TEXT_AS_CODE,
    () => {
      document.createElement('div').innerHTML = '<img src="x">';
    },
  ],
  [
    'trusted-types',
    () => {
      const { trustedTypes } = window as unknown as {
        readonly trustedTypes: { createPolicy: (name: string, rules: object) => void };
      };
      trustedTypes.createPolicy('another', {});
    },
  ],
  [
    'script-src-elem',
    () => {
      const address = 'data:text/javascript,document.title = "smuggled"';
      void import(address).catch(() => undefined);
    },
  ],
  [
    'style-src-elem',
    () => {
      const sheet = document.createElement('style');
      sheet.append('body { opacity: 0.5 }');
      document.head.append(sheet);
    },
  ],
  ['style-src-attr', () => document.body.setAttribute('style', 'opacity: 0.5')],
  ['connect-src', (otherOrigin) => void fetch(otherOrigin).catch(() => undefined)],
  [
    'img-src',
    (otherOrigin) => {
      new Image().src = `${otherOrigin}picture.png`;
    },
  ],
];

test('the Content Security Policy blocks injected scripts, styles and requests to other sites', async ({
  context,
  page,
}) => {
  const broken: string[] = [];
  await watchPolicy(context, broken);
  const visit = await on.visit(page);
  await expect(on.button(visit, visit.words.buttons.cutForMe)).toBeVisible();
  const title = await page.title();
  expect(broken).toEqual([]);
  const { server, url } = await serveUnderSubPath();
  page.once('close', () => server.close());
  for (const [directive, inject] of INJECTIONS) {
    broken.length = 0;
    // Ignore errors: most injections throw when the CSP blocks them.
    await page.evaluate(inject, url).catch(() => undefined);
    await expect
      .poll(() => broken.join('\n'))
      .toMatch(new RegExp(`^securitypolicyviolation ${directive} `, 'm'));
  }
  await page.locator('body').click({ position: { x: 1, y: 1 } });
  expect(await page.title()).toBe(title);
  expect(await page.evaluate(() => getComputedStyle(document.body).opacity)).toBe('1');
});

async function engineOf(page: Page, address: string): Promise<Worker> {
  const opened = page.waitForEvent('worker');
  await on.visit(page, 'en', address);
  return opened;
}

const tryEvalAndFetch = (worker: Worker): Promise<readonly unknown[]> =>
  worker.evaluate(
    () =>
      new Promise<readonly unknown[]>((done) => {
        // Use a new task: code run directly by `evaluate` is exempt from parts of the CSP.
        setTimeout(() => {
          const code = (() => {
            try {
              // oxlint-disable-next-line no-eval
              return (0, eval)('1 + 1') as unknown;
            } catch (error) {
              return (error as Error).name;
            }
          })();
          fetch(location.href).then(
            () => done([code, 'read']),
            (error: Error) => done([code, error.name]),
          );
        });
      }),
  );
const REFUSED = ['EvalError', 'TypeError'];

test('the worker’s CSP blocks eval and fetch', async ({ page }) => {
  expect(await tryEvalAndFetch(await engineOf(page, '/'))).toEqual(REFUSED);
});

test.describe('on a web server that sends no CSP header', () => {
  test.use({ serviceWorkers: 'allow' });

  test('from the second visit on, the service worker adds the Content Security Policy to web worker scripts', async ({
    page,
  }) => {
    const { server, url } = await serveUnderSubPath();
    try {
      expect(await tryEvalAndFetch(await engineOf(page, url))).toEqual([2, 'read']);
      // The first user input registers the service worker.
      await page.keyboard.press('Shift');
      await page.evaluate(() => navigator.serviceWorker.ready);
      await page.goto('about:blank');
      expect(await tryEvalAndFetch(await engineOf(page, url))).toEqual(REFUSED);
    } finally {
      server.closeAllConnections();
      server.close();
    }
  });
});
