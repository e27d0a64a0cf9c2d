/**
 * Builds the CLI into node_modules/.cache if its sources have changed. The build prints nothing.
 * The bundle is named after a hash of the sources. Concurrent launches are therefore safe: each
 * builds an identical file and renames it to the same name.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

export const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
const cache = join(root, 'node_modules', '.cache', 'cap-local');
/** A change in these folders triggers a rebuild. */
const FOLDERS = ['src', 'test/bench'];
const OTHERS = ['package-lock.json', 'test/find-browsers.mjs', 'test/limits.ts'];
/**
 * Matches files that only the web page uses. The CLI never imports them, so they are left out of
 * the hash.
 */
const FOR_THE_PAGE = /\.(tsx|md|webp|gif|woff2)$/;

function sources() {
  const files = FOLDERS.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !FOR_THE_PAGE.test(entry.name))
      .map((entry) => join(entry.parentPath ?? entry.path, entry.name)),
  );
  return [...files, ...OTHERS.map((file) => join(root, file))].sort();
}

function contentHash() {
  const hash = createHash('sha256');
  for (const file of sources())
    hash.update(relative(root, file)).update('\0').update(readFileSync(file));
  return hash.digest('hex').slice(0, 20);
}

async function build(target) {
  const { bundle } = await import('./bundle.mjs');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'build-'));
  try {
    await bundle(root, { main: 'src/cli/main.ts' }, folder);
    renameSync(join(folder, 'main.mjs'), target);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Builds the CLI bundle if necessary, imports it, and resolves to the exports of `main.ts`. */
export async function loadBundle() {
  const target = join(cache, `${contentHash()}.mjs`);
  if (!existsSync(target)) await build(target);
  return import(pathToFileURL(target).href);
}
