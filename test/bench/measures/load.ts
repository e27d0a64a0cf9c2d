/**
 * Bytes loaded before the first interaction. Builds and serves the app, opens it in Chromium and sums the
 * gzip -9 size of every requested file.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser } from 'playwright';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { tenths } from '../timing.ts';
import { pollPage } from '../watch.ts';

const TIMEOUT_MS = 20_000;

interface Loaded {
  readonly files: readonly string[];
  /** Time from navigation to the first pixel on the message canvas; null on timeout. */
  readonly firstMessagePaintMs: number | null;
}

export async function measurePage({ browser, url, folder }: BuiltPage): Promise<Figures> {
  const { files, firstMessagePaintMs } = await measureLoad(browser, url);
  const kb = (names: readonly string[]): number =>
    tenths(names.reduce((sum, name) => sum + wireBytes(join(folder, name)), 0) / 1000);
  return {
    scriptKB: kb(files.filter((name) => name.endsWith('.js'))),
    allKB: kb(files),
    firstMessageMs: firstMessagePaintMs && Math.round(firstMessagePaintMs),
  };
}

/** Transfer size of a file: gzip -9, except for fonts, which are already compressed. */
function wireBytes(file: string): number {
  const bytes = readFileSync(file);
  return file.endsWith('.woff2') ? bytes.length : gzipSync(bytes, { level: 9 }).length;
}

async function measureLoad(browser: Browser, address: string): Promise<Loaded> {
  const requested = new Set<string>();
  const context = await browser.newContext();
  context.on('response', (response) => {
    const { pathname } = new URL(response.url());
    if (response.ok()) requested.add(pathname === '/' ? 'index.html' : pathname.slice(1));
  });
  const page = await context.newPage();
  await page.goto(address);
  const firstMessagePaintMs = (await pollPage(page, FIRST_PIXEL, TIMEOUT_MS)) as number | null;
  await page.waitForLoadState('networkidle');
  await context.close();
  return { files: [...requested].sort(), firstMessagePaintMs };
}

/** Page script, polled every frame: the current time once a canvas has a pixel, otherwise false. */
const FIRST_PIXEL = `(() => {
  for (const canvas of document.querySelectorAll('canvas')) {
    const { width, height } = canvas;
    if (width === 0 || height === 0) continue;
    const pixels = new Uint32Array(canvas.getContext('2d').getImageData(0, 0, width, height).data.buffer);
    if (pixels.some((pixel) => pixel !== 0)) return performance.now();
  }
  return false;
})()`;
