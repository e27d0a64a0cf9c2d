import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright';
import { CHROMIUM_ARGUMENTS, findChromium } from '../find-browsers.mjs';

export interface BuiltPage {
  readonly root: string;
  readonly browser: Browser;
  readonly url: string;
  readonly folder: string;
}

/** The folder of each root's build, which all rows share. */
const builds = new Map<string, string>();

export async function withBuiltPage<T>(
  root: string,
  measure: (page: BuiltPage) => Promise<T>,
): Promise<T> {
  const chromium = findChromium();
  if (chromium === null) throw new Error('no Chromium found: install one or set CHROMIUM_PATH');
  const vite = await import('vite');
  const playwright = await import('playwright');
  const base = { root, configFile: join(root, 'vite.config.ts'), logLevel: 'silent' } as const;
  const outDir = builds.get(root) ?? mkdtempSync(join(tmpdir(), 'cap-local-bench-'));
  if (!builds.has(root)) {
    process.once('exit', () => rmSync(outDir, { recursive: true, force: true }));
    await vite.build({ ...base, build: { outDir, emptyOutDir: true } });
    builds.set(root, outDir);
  }
  const server = await vite.preview({
    ...base,
    build: { outDir },
    preview: { port: 0, host: '127.0.0.1' },
  });
  const browser = await playwright.chromium.launch({
    executablePath: chromium,
    args: CHROMIUM_ARGUMENTS,
  });
  try {
    const url = server.resolvedUrls?.local[0] ?? '';
    return await measure({ root, browser, url, folder: outDir });
  } finally {
    await browser.close();
    await server.close();
  }
}
