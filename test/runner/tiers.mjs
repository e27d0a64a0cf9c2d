/**
 * Reads a test's tier from its tag. `@everyday` tests are `npm test`, `@prove` tests run only in `npm run prove`, and
 * the "remaining" ones are what `.ci/run` adds. A tag ends a title, or is the first line of a Vitest file.
 */

/** For each tier, the pattern of its titles. The configurations of both runners leave `@prove` out in the same way. */
export const TITLES = {
  everyday: '^(?!.*@prove).*@everyday',
  remaining: '^(?!.*@(everyday|prove))',
  ci: '^(?!.*@prove)',
  prove: undefined,
};

export const isEverydayFile = (text) => /^\/\/ @everyday\r?\n/.test(text);

/**
 * The runs of Vitest that make up a tier, each with its files and a pattern for the titles. `read` gives a file's
 * text, so that `npm test` loads no file only to skip all its tests.
 */
export function vitestRuns(tier, files, read) {
  if (tier === 'prove') return [{ files }];
  const others = files.filter((file) => !isEverydayFile(read(file)));
  if (tier === 'remaining') return [{ files: others, titles: TITLES.remaining }];
  return [
    { files: files.filter((file) => !others.includes(file)), titles: TITLES.ci },
    { files: others.filter((file) => read(file).includes('@everyday')), titles: TITLES.everyday },
  ];
}
