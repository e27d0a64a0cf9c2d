/** Plans the tests that a change touches. */
import { FOLDERS as CLI_SOURCES } from '../../src/cli/cached-bundle.mjs';
import { CHECKS } from './parts.mjs';
import { git } from './process.mjs';
import { UNTAGGED, isEverydayFile } from './tiers.mjs';

/** A fault in shared code fails hundreds of tests. The first few say as much, and are quick to run again. */
const FAILURES_MAX = 5;

/** The files that differ from the commit `base`, with those not yet added. Null if Git does not know `base`. */
export function changedFiles(base) {
  const changed = git('diff', '--name-only', '--no-renames', '-z', base, '--');
  const added = git('ls-files', '--others', '--exclude-standard', '-z');
  return changed === null ? null : (changed + added).split('\0').filter(Boolean);
}

const under =
  (...prefixes) =>
  (file) =>
    prefixes.some((prefix) => file.startsWith(prefix));

/** Tests that read files or run a bundle, so that their imports do not show what they depend on. */
const READERS = [
  [under('src/', 'test/'), under('test/architecture/')],
  [(file) => file.endsWith('.md'), under('test/docs/')],
  [under(...CLI_SOURCES), under('test/cli/')],
];

const isConfiguration = (file) => /^(package|tsconfig|vite\.config)/.test(file);
const isOfPage = (file) => /^(index\.html|public\/|src\/(?!cli\/|.*\.md$)|test\/e2e\/)/.test(file);
const isCode = (file) => /\.(tsx?|m?js)$/.test(file);

/** True for a test in the folder named like a changed file's: `test/screen/` for `src/screen/bar/bar.tsx`. */
function isBeside(test, changed) {
  const folder = /^test\/((?:features\/)?[^/]+\/)/.exec(test)?.[1];
  const sources = changed.filter(under(`src/${folder}`));
  if (folder !== 'engine/') return sources.length > 0;
  // The engine has too many tests, so there a test must also be named like the file or one of its folders.
  const names = sources.flatMap((file) =>
    file
      .replace(/\.\w+$/, '')
      .split('/')
      .slice(2),
  );
  return names.some((name) => test.includes(name.replace(/s$/, '')));
}

/**
 * Runs, nearest first: the changed test files; every test beside a changed source; then, of `npm test`, the tests that
 * import or read a changed file, the static checks and the browser walks.
 */
export function planOfChanges(changed, tests, specs) {
  const bail = FAILURES_MAX;
  const own = tests.filter((file) => changed.includes(file));
  const isRead = (test) =>
    changed.some(isConfiguration) ||
    READERS.some(([reads, isReader]) => isReader(test) && changed.some(reads));
  // Data beside a test, such as a recorded trace, is read and not imported.
  const hasData = (test) =>
    changed.some((file) => !isCode(file) && file.startsWith(test.replace(/[^/]+$/, '')));
  const others = tests.filter((test) => !own.includes(test));
  const reading = others.filter(
    (test) => (isEverydayFile(test) || isBeside(test, changed)) && (isRead(test) || hasData(test)),
  );
  const importing = others.filter((test) => !reading.includes(test));
  const beside = importing.filter((test) => isBeside(test, changed));
  const further = importing.filter((test) => isEverydayFile(test) && !beside.includes(test));
  const ownSpecs = specs.filter((file) => changed.includes(file));
  const hasWalks = changed.some((file) => isOfPage(file) || isConfiguration(file));
  return {
    stopsAtFailure: true,
    checks: CHECKS,
    build: hasWalks || changed.some(under('src/')),
    vitest: [
      { files: own, bail },
      { files: beside, related: changed, bail },
      {
        files: further,
        titles: UNTAGGED,
        related: changed,
        bail,
      },
      { files: reading, titles: UNTAGGED, bail },
    ],
    browsers: hasWalks ? [{ files: specs, tier: 'everyday', wholeFiles: ownSpecs, bail }] : [],
  };
}
