import { registerHooks } from 'node:module';
import { defineConfig, devices } from '@playwright/test';
import { resolve } from './e2e/raw-imports.mjs';
import { CHROMIUM_ARGUMENTS, findChromium } from './find-browsers.mjs';
import { sized } from './tiers.ts';

// Hook in as Playwright does, so that ours runs first.
registerHooks({ resolve });

const PORT = Number(process.env['E2E_PORT'] ?? 4273);
const executablePath = findChromium();
if (executablePath === null) throw new Error('No Chromium found: set CHROMIUM_PATH.');

/** A page lives for seconds, too short to repay V8's mid-tier compiler or its frequent early collections. */
const SHORT_LIVED = '--js-flags=--no-maglev --min-semi-space-size=32 --single-threaded-gc';

/** Runs the built app in a real browser. test/run.mjs builds it first, and chooses the tests of a tier. */
export default defineConfig({
  testDir: './e2e',
  outputDir: '../node_modules/.cache/cap-local/e2e',
  fullyParallel: true,
  workers: Number(process.env['PLAYWRIGHT_WORKERS'] ?? 2),
  forbidOnly: true,
  // Shared machines can stall. The runner reports a pass on the retry as flaky.
  retries: 1,
  timeout: 120_000,
  expect: { timeout: 20_000, toPass: { intervals: [20, 50, 100] } },
  use: {
    baseURL: `http://127.0.0.1:${PORT}/`,
    // A control that is not there fails its test well before the test's own limit.
    actionTimeout: 45_000,
    locale: 'en-IN',
    timezoneId: 'Asia/Kolkata',
    // The service worker would mask network throttling and offline tests. Its own test enables it.
    serviceWorkers: 'block',
    // Otherwise the server compresses every script again for every test.
    extraHTTPHeaders: { 'accept-encoding': 'identity' },
    // Tracing costs more than the tests themselves, so trace only retries.
    trace: 'on-first-retry',
    launchOptions: { executablePath, args: [...CHROMIUM_ARGUMENTS, SHORT_LIVED] },
  },
  projects: [
    // The touch project is listed first because it has the longest tests, which would otherwise finish last.
    {
      name: 'touch',
      // Run only the touch-only tests by default. `npm run prove` also repeats some desktop tests with touch input.
      grep: sized(/^(?!.*@prove).*@touch-only/, /@touch/),
      use: {
        ...devices['Pixel 7'],
        browserName: 'chromium',
        viewport: { width: 390, height: 844 },
        deviceScaleFactor: 2,
      },
    },
    {
      name: 'desktop',
      grepInvert: sized(/@touch-only|@prove/, /@touch-only/),
      use: { browserName: 'chromium', viewport: { width: 1280, height: 720 } },
    },
  ],
  webServer: {
    command: `npx vite preview --host 127.0.0.1 --port ${PORT} --strictPort`,
    cwd: '..',
    url: `http://127.0.0.1:${PORT}/`,
    reuseExistingServer: false,
  },
});
