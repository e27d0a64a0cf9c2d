/**
 * Loads the released engine and the working tree's engine for the benchmarks that detect regressions (P1, P3, P5,
 * P14). Both are bundled the same way and loaded fresh, so that neither carries JIT state from another benchmark.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as saturated from './saturated.ts';
import type * as unwatched from './unwatched.ts';

export type Engine = typeof saturated & typeof unwatched;

const BASELINE = 'eb23c059bc21df9246a4413c5c1e1035514ea9ca';

export const needsCommit = (commit: string): string =>
  `needs git, tar and commit ${commit} in this clone`;
export const NO_BASELINE = needsCommit(BASELINE.slice(0, 8));

/** Extracts the sources of a released commit into `folder`. False on failure. */
export function checkOut(
  root: string,
  folder: string,
  more: readonly string[] = [],
  commit = BASELINE,
): boolean {
  const archive = join(folder, 'baseline.tar');
  const paths = ['package.json', 'tsconfig.json', 'src', ...more];
  return (
    spawnSync('git', ['archive', '--output', archive, commit, ...paths], { cwd: root }).status ===
      0 && spawnSync('tar', ['-xf', 'baseline.tar'], { cwd: folder }).status === 0
  );
}

async function bundleEngine(benchmarks: string, folder: string): Promise<Engine> {
  const { build } = await import('vite');
  const entry = join(folder, 'engine.ts');
  const modules = ['saturated.ts', 'unwatched.ts'].map((name) => join(benchmarks, name));
  mkdirSync(folder);
  writeFileSync(entry, modules.map((path) => `export * from ${JSON.stringify(path)};`).join('\n'));
  await build({
    configFile: false,
    root: folder,
    logLevel: 'silent',
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      target: 'node20',
      minify: false,
      rolldownOptions: { output: { entryFileNames: 'engine.mjs', codeSplitting: false } },
    },
  });
  return (await import(pathToFileURL(join(folder, 'dist', 'engine.mjs')).href)) as Engine;
}

/** Calls `work` with a folder that holds all of `commit` and today's packages. Undefined if the clone lacks the commit. */
export async function withCheckedOut<T>(
  root: string,
  commit: string,
  work: (folder: string) => Promise<T>,
): Promise<T | undefined> {
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-baseline-'));
  try {
    if (!checkOut(root, folder, ['.'], commit)) return undefined;
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export const bothEngines = (root: string): Promise<readonly [Engine, Engine] | undefined> =>
  withCheckedOut(root, BASELINE, async (folder) => [
    await bundleEngine(join(root, 'test/bench'), join(folder, 'today')),
    await bundleEngine(join(folder, 'src/cli/bench'), join(folder, 'then')),
  ]);
