/**
 * Configures the build, the dev server and Vitest. The project's own plugins are in `src/build/`.
 * The default build is a static site, and the mode `single` builds one self-contained HTML file.
 */

import react from '@vitejs/plugin-react';
import { defineConfig, mergeConfig } from 'vite';
import type { ViteUserConfig } from 'vitest/config';
import { CHUNK_GROUPS } from './src/build/chunks.ts';
import { assetHeadersPlugin, contentPolicyPlugin } from './src/build/content-policy.ts';
import { customMediaPlugin } from './src/build/custom-media.ts';
import { essayPlugin } from './src/build/essay/plugin.ts';
import { firstFramePlugin } from './src/build/first-frame.ts';
import { manualPlugin } from './src/build/manual/plugin.ts';
import { lanUrlsPlugin } from './src/build/network-file.ts';
import { offlinePlugin } from './src/build/offline.ts';
import { oldBrowserNoticePlugin } from './src/build/old-browser.ts';
import { plainExportsPlugin } from './src/build/plain-exports.ts';
import { preloadsPlugin } from './src/build/preloads.ts';
import { publicUrlPlugin } from './src/build/public-url.ts';
import { gzipWasmPlugin, removeWasmUrlPlugin } from './src/build/quickjs.ts';
import { recordingsPlugin } from './src/build/recordings.ts';
import { SINGLE_FILE_MODE, singleFileConfig, singleFilePlugin } from './src/build/single-file.ts';
import { workerChunksPlugin } from './src/build/worker-chunks.ts';
import { BREAKPOINTS } from './src/ui/kit/breakpoints.ts';
import { sized } from './test/tiers.ts';

/** Tests that mock modules and therefore need isolation from other test files. */
const ISOLATED_TESTS = [
  'test/course/content/systems/registration.test.ts',
  'test/formats/link/link-cost.test.ts',
  'test/tools/model/swarm/{ages,members,switches}.test.ts',
  'test/app/{routes/browser-history,journeys,board-journeys}.test.ts',
];

/** UI tests that mock modules, remove a feature, or need an untouched browser history. */
const ISOLATED_DOM_TESTS = [
  'test/**/{practice,presenter,released-views,without-a-feature}.test.tsx',
];

const config: ViteUserConfig = {
  base: './',
  plugins: [
    react(),
    firstFramePlugin(),
    oldBrowserNoticePlugin(),
    plainExportsPlugin(),
    removeWasmUrlPlugin(),
    gzipWasmPlugin(),
    publicUrlPlugin(),
    recordingsPlugin(),
  ],
  css: { postcss: { plugins: [customMediaPlugin(BREAKPOINTS)] } },
  worker: {
    format: 'es',
    plugins: () => [removeWasmUrlPlugin(), gzipWasmPlugin()],
    rolldownOptions: { checks: { pluginTimings: false } },
  },
  build: {
    target: 'es2023',
    sourcemap: true,
    // Skip the `modulepreload` polyfill. Of the supported browsers only Safari 16 lacks that hint,
    // and the app works there without it.
    modulePreload: { polyfill: false },
    // Never inline fonts, because the page's Content Security Policy does not allow `data:` fonts.
    assetsInlineLimit: (file) => (file.endsWith('.woff2') ? false : undefined),
    // Resolve imports between chunks through an import map. A change in one chunk then does not
    // change the hashed names of the chunks that import it.
    chunkImportMap: true,
    // Raise the warning limit, since the chunks are large on purpose. Browser tests check their
    // size budgets, in gzipped bytes.
    chunkSizeWarningLimit: 1000,
    rolldownOptions: {
      // Turn off two warnings. Plugin timings are noise for someone starting the app. A dynamic
      // import that is also bundled statically is intended, because a feature always imports its
      // code lazily, whichever chunk the build puts that code in.
      checks: { pluginTimings: false, ineffectiveDynamicImport: false },
      output: { codeSplitting: { groups: CHUNK_GROUPS } },
    },
  },
  test: {
    testNamePattern: sized(/^(?!.*@prove)/, /^/),
    // Timeouts are long so that tests pass on a busy machine. Performance tests count work, not elapsed time.
    testTimeout: sized(180_000, 900_000),
    hookTimeout: 180_000,
    // Use all cores: Vitest's default leaves one idle, which is half of a two-core machine.
    maxWorkers: '100%',
    // Cache transformed modules on disk: for most test files, transforming takes longer than running them.
    fsModuleCache: true,
    coverage: {
      include: ['src/engine/**/*.ts', 'src/*/model/**/*.ts'],
      reporter: ['text-summary', 'lcov'],
      reportOnFailure: true,
      reportsDirectory: 'node_modules/.cache/cap-local/coverage',
      thresholds: { branches: 95 },
    },
    projects: [
      {
        extends: true,
        test: {
          name: 'engine',
          environment: 'node',
          include: ['test/**/*.test.ts'],
          exclude: ['test/e2e/**', '**/node_modules/**', ...ISOLATED_TESTS],
          setupFiles: ['test/seeded.ts'],
          // These tests share no state except imports, so modules are loaded once rather than per file.
          isolate: false,
        },
      },
      {
        extends: true,
        test: {
          name: 'apart',
          environment: 'node',
          include: ISOLATED_TESTS,
          setupFiles: ['test/seeded.ts'],
        },
      },
      {
        extends: true,
        test: {
          name: 'dom',
          environment: 'happy-dom',
          isolate: false,
          include: ['test/**/*.test.tsx'],
          exclude: ISOLATED_DOM_TESTS,
          setupFiles: ['test/seeded.ts', 'test/ui/shell/setup.ts'],
        },
      },
      {
        extends: true,
        test: {
          name: 'dom-apart',
          environment: 'happy-dom',
          include: ISOLATED_DOM_TESTS,
          setupFiles: ['test/seeded.ts', 'test/ui/shell/setup.ts'],
        },
      },
    ],
  },
};

export default defineConfig(({ mode }) =>
  mode === SINGLE_FILE_MODE
    ? mergeConfig(config, {
        ...singleFileConfig,
        plugins: [singleFilePlugin(), contentPolicyPlugin({ isSingleFile: true })],
      })
    : mergeConfig(config, {
        plugins: [
          workerChunksPlugin(),
          preloadsPlugin(),
          manualPlugin(),
          essayPlugin(),
          offlinePlugin(),
          contentPolicyPlugin({ isSingleFile: false }),
          assetHeadersPlugin(),
          lanUrlsPlugin(),
        ],
      }),
);
