/**
 * Prerenders the essay to HTML, by bundling the rendering code for Node and running it. That code
 * runs in a separate thread, because it has to define DOM globals such as `document`.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import react from '@vitejs/plugin-react';
import { build } from 'vite';
import type { ResolvedConfig, Rolldown } from 'vite';
import { removeWasmUrlPlugin } from '../quickjs.ts';

export interface RenderedEssayPage {
  readonly language: string;
  /** The page's URL, relative to cap/. */
  readonly address: string;
  readonly title: string;
  readonly description: string;
  /** The alt text of the link preview image. */
  readonly preview: string;
  readonly body: string;
}

export interface RenderedEssay {
  readonly pages: readonly RenderedEssayPage[];
  /** The CSS for the essay's text and all of its figures. */
  readonly styles: string;
  readonly fonts: readonly Rolldown.OutputAsset[];
}

const RUN = `
const { parentPort, workerData } = require('node:worker_threads');
import(workerData).then((module) => module.renderEssayPages()).then((pages) => parentPort.postMessage(pages));`;

async function run(root: string, code: string): Promise<RenderedEssayPage[]> {
  // Write the bundle inside node_modules, so that it can resolve the packages that were not
  // bundled.
  const cache = join(root, 'node_modules/.cache/cap-local');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'essay-'));
  const file = join(folder, 'prerender.mjs');
  writeFileSync(file, code);
  const worker = new Worker(RUN, {
    eval: true,
    execArgv: [],
    workerData: pathToFileURL(file).href,
  });
  try {
    const [pages] = await once(worker, 'message');
    return pages as RenderedEssayPage[];
  } finally {
    await worker.terminate();
    rmSync(folder, { recursive: true, force: true });
  }
}

export async function renderEssay({ root, css }: ResolvedConfig): Promise<RenderedEssay> {
  const { output } = (await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    css: { postcss: css.postcss! },
    plugins: [react(), removeWasmUrlPlugin()],
    ssr: { noExternal: true, external: ['happy-dom'] },
    define: { 'process.env.NODE_ENV': '"production"' },
    build: {
      ssr: 'src/course/essay/page/prerender.tsx',
      write: false,
      ssrEmitAssets: true,
      cssCodeSplit: false,
      cssMinify: true,
      cssTarget: 'es2023',
      assetsDir: '',
      assetsInlineLimit: 0,
      rolldownOptions: { checks: { pluginTimings: false }, output: { codeSplitting: false } },
    },
  })) as Rolldown.RolldownOutput;
  const assets = output.filter((file) => file.type === 'asset');
  return {
    pages: await run(root, output[0].code),
    styles: String(assets.find(({ fileName }) => fileName.endsWith('.css'))!.source).replaceAll(
      'url(/',
      'url(./',
    ),
    fonts: assets.filter(({ fileName }) => fileName.endsWith('.woff2')),
  };
}
