/** The `bench` command. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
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

/** Each measure is bundled alone, so that it starts with cold code, and another commit need have only what it imports. */
async function load(root: string, tree: string, name: string): Promise<Measure> {
  const bundler = (await import(pathToFileURL(join(root, 'src/cli/bundle.mjs')).href)) as Bundler;
  const cache = join(root, 'node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'bench-'));
  try {
    await bundler.bundle(tree, { measure: `test/bench/measures/${name}.ts` }, folder);
    return (await import(pathToFileURL(join(folder, 'measure.mjs')).href)) as Measure;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureRow(root: string, tree: string, row: RowName): Promise<Measured> {
  const figures = {};
  try {
    for (const name of ROWS[row].measures) {
      showProgress(`${row}: ${name}`);
      const one = await load(root, tree, name);
      const taken =
        'measure' in one ? one.measure(tree) : withBuiltPage(tree, (page) => one.measurePage(page));
      Object.assign(figures, await taken);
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
