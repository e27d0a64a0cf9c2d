import { spawn } from 'node:child_process';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { launch } from 'puppeteer-core';
import type { Run } from '../../../src/library.ts';
import { CHROMIUM_ARGUMENTS, findChromium, findFirefox, findWebKit } from '../../find-browsers.mjs';

export interface BrowserDriver {
  /** Computes a run's hash in the browser. Available only on the engine test page. */
  readonly hashOf: (run: Run) => Promise<string>;
  readonly textOf: (selector: string) => Promise<string>;
  readonly press: (text: string) => Promise<unknown>;
  readonly close: () => Promise<void>;
}

declare global {
  interface Window {
    hashOf: (run: Run) => Promise<string>;
  }
}

/** Runs in the browser, so it must not use anything from this module. */
function press(text: string): void {
  const buttons = [...document.querySelectorAll('button')];
  buttons.find((button) => button.textContent.trim().startsWith(text))?.click();
}

function found<T>(name: string, packages: string, here: T | null): T {
  if (here !== null) return here;
  throw new Error(`No ${name} found: install it (apt-get install ${packages})`);
}

async function byPuppeteer(
  browser: 'chrome' | 'firefox',
  executablePath: string,
  address: string,
): Promise<BrowserDriver> {
  const args = browser === 'chrome' ? [...CHROMIUM_ARGUMENTS] : [];
  const opened = await launch({ browser, executablePath, headless: true, args });
  const page = await opened.newPage();
  await page.goto(address);
  return {
    hashOf: async (run) => {
      await page.waitForFunction(() => 'hashOf' in window);
      return page.evaluate((one) => window.hashOf(one), run);
    },
    textOf: (selector) => page.$$eval(selector, ([found]) => found?.textContent ?? ''),
    press: (text) => page.evaluate(press, text),
    close: () => opened.close(),
  };
}

function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(port));
    });
  });
}

/** Drives WebKit through raw WebDriver HTTP requests. A library is not worth adding for so few requests. */
async function openWebKit(address: string): Promise<BrowserDriver> {
  const { driver, browser, screen } = found('WebKit', 'webkit2gtk-driver xvfb xauth', findWebKit());
  const port = await freePort();
  // Use a separate process group, so that the virtual display and browser are killed with the driver.
  const host = spawn(screen, ['-a', driver, `--port=${port}`], {
    detached: true,
    stdio: 'ignore',
  });
  const ask = async (method: string, path: string, body?: object): Promise<unknown> => {
    const response = await fetch(`http://127.0.0.1:${port}/session${path}`, {
      method,
      ...(body && { body: JSON.stringify(body) }),
    });
    const { value } = (await response.json()) as { readonly value: unknown };
    if (!response.ok) throw new Error(`WebKit: ${JSON.stringify(value)}`);
    return value;
  };
  const end = (): void => {
    if (host.pid !== undefined) process.kill(-host.pid);
  };
  try {
    const options = { binary: browser, args: ['--automation'] };
    const capabilities = { alwaysMatch: { 'webkitgtk:browserOptions': options } };
    const session = await retryUntilListening(() => ask('POST', '', { capabilities }));
    const id = `/${(session as { readonly sessionId: string }).sessionId}`;
    await ask('POST', `${id}/timeouts`, { script: 600_000 });
    await ask('POST', `${id}/url`, { url: address });
    const script = `const [run, done] = arguments;
      window.hashOf(run).then(done, (error) => done(String(error)));`;
    return {
      hashOf: async (run) =>
        String(await ask('POST', `${id}/execute/async`, { script, args: [run] })),
      textOf: async (selector) => {
        const search = { using: 'css selector', value: selector };
        const [found] = (await ask('POST', `${id}/elements`, search)) as readonly object[];
        const name = found && Object.values(found)[0];
        return name ? String(await ask('GET', `${id}/element/${name}/property/textContent`)) : '';
      },
      press: (text) =>
        ask('POST', `${id}/execute/sync`, {
          script: `(${String(press)})(arguments[0])`,
          args: [text],
        }),
      close: async () => {
        await ask('DELETE', id);
        end();
      },
    };
  } catch (error) {
    end();
    throw error;
  }
}

async function retryUntilListening<T>(request: () => Promise<T>): Promise<T> {
  for (let tries = 0; ; tries++) {
    try {
      return await request();
    } catch (error) {
      // Retry only a refused connection (a TypeError from `fetch`), not an error response.
      if (!(error instanceof TypeError) || tries === 100) throw error;
      await new Promise((resolve) => {
        setTimeout(resolve, 100);
      });
    }
  }
}

export const BROWSERS: Readonly<Record<string, (address: string) => Promise<BrowserDriver>>> = {
  Chromium: (address) =>
    byPuppeteer('chrome', found('Chromium', 'chromium', findChromium()), address),
  Firefox: (address) =>
    byPuppeteer('firefox', found('Firefox', 'firefox-esr', findFirefox()), address),
  WebKit: openWebKit,
};
