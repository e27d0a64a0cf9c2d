import { defineConfig } from '@playwright/test';
import browserTests from '../../playwright.config.ts';

/** `npm run pictures`: the browser and the server of the tests, at the size of a slide. */
export default defineConfig({
  ...browserTests,
  testDir: '.',
  outputDir: '../../../node_modules/.cache/cap-local/pictures',
  workers: 1,
  retries: 0,
  timeout: 900_000,
  projects: [{ use: { viewport: { width: 1280, height: 720 }, actionTimeout: 30_000 } }],
  webServer: [browserTests.webServer!].flat().map((server) => ({ ...server, cwd: '../../..' })),
});
