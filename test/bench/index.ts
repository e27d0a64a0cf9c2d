/** The `bench` command. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { Worker } from 'node:worker_threads';
import { defineCommand } from '../../src/cli/define-command.ts';
import { JSON_OPTION } from '../../src/cli/definitions/shared.ts';
import { UsageError, showProgress } from '../../src/cli/usage.ts';
import { checkOutWithTests } from './check-out.ts';
import { withBuiltPage } from './page.ts';
import type { BuiltPage } from './page.ts';
import { ROWS, describe, judge } from './rows.ts';
import type { Figures, Measured, Result, RowName } from './rows.ts';

const NAMES = Object.keys(ROWS) as RowName[];

const BENCH = {
  name: 'bench',
  options: {
    only: {
      value: 'A,B',
      description: 'The rows to measure',
      choices: NAMES,
      list: true,
      default: 'all',
    },
    against: { value: 'REF', description: 'Also measure this commit, and compare' },
    json: JSON_OPTION,
  },
  examples: [['See what a change costs', '--only first-load,mode --against HEAD']],
} as const;

type Measure =
  | { measure(root: string): Figures | Promise<Figures> }
  | { measurePage(built: BuiltPage): Promise<Figures> };

interface Bundler {
  bundle(root: string, entries: Record<string, string>, folder: string): Promise<void>;
}

const IN_THREAD = `const { parentPort, workerData } = require('node:worker_threads');
  import(workerData.url).then(async ({ measure }) => parentPort.postMessage(await measure(workerData.tree)));`;

/** A thread has a heap of its own, without what the build and the earlier rows have left. */
async function inThread(url: string, tree: string): Promise<Figures> {
  const thread = new Worker(IN_THREAD, { eval: true, workerData: { url, tree } });
  const [figures] = (await once(thread, 'message')) as [Figures];
  await thread.terminate();
  return figures;
}

/** Each measure is bundled alone, so that it starts with cold code, and another commit need have only what it imports. */
async function take(root: string, tree: string, name: string): Promise<Figures> {
  const bundler = (await import(pathToFileURL(join(root, 'src/cli/bundle.mjs')).href)) as Bundler;
  const cache = join(root, 'node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'bench-'));
  try {
    await bundler.bundle(tree, { measure: `test/bench/measures/${name}.ts` }, folder);
    const url = pathToFileURL(join(folder, 'measure.mjs')).href;
    const one = (await import(url)) as Measure;
    return await ('measure' in one
      ? inThread(url, tree)
      : withBuiltPage(tree, (page) => one.measurePage(page)));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureRow(root: string, tree: string, row: RowName): Promise<Measured> {
  const figures = {};
  try {
    for (const name of ROWS[row].measures) {
      showProgress(`${row}: ${name}`);
      Object.assign(figures, await take(root, tree, name));
    }
    return { figures };
  } catch (error) {
    const lines = stripVTControlCharacters(String(error)).split('\n');
    return { figures, error: lines.filter(Boolean).slice(0, 2).join(' ') };
  } finally {
    showProgress();
  }
}

export const benchCommand = (root: string) =>
  defineCommand(BENCH, async ({ values: { only = NAMES, against, json } }) => {
    const other = against === undefined ? undefined : checkOutWithTests(root, against);
    if (other === null) throw new UsageError(`--against: this clone has no commit ${against}`);
    const results: Partial<Record<RowName, Result>> = {};
    for (const row of only) {
      results[row] = {
        ...judge(row, await measureRow(root, root, row)),
        ...(other && { against: await measureRow(root, other, row) }),
      };
      // With --json, standard output holds the one object and nothing else.
      (json ? process.stderr : process.stdout).write(describe(row, results[row]));
    }
    return json ? `${JSON.stringify(results)}\n` : '';
  });
