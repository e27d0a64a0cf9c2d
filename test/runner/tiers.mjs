/** Says which tests belong to `npm test` ("everyday"), which `.ci/run` adds ("remaining"), and which need `prove`. */

import { nameOf } from './reports.mjs';

/** The Vitest files of `npm test`, by the start of their path. */
export const EVERYDAY_PATHS = [
  // The protocols and checkers.
  'test/trace/',
  'test/paper/',
  'test/property/',
  // Released data.
  'test/released/',
  'test/pinned/',
  'test/links/',
  // A claim of each system, and each lesson's bets.
  'test/engine/systems.',
  'test/engine/lesson/',
  // The rules of the sources and the documents.
  'test/architecture/',
  'test/docs/pages.',
  'test/runner/',
  // The quick tests of the page and the command line.
  'test/i18n/',
  'test/kit/',
  'test/wording/',
  'test/screen/dashboard.',
  'test/cli/help.',
];

export const isEverydayFile = (file) => EVERYDAY_PATHS.some((path) => file.startsWith(path));

export const UNTAGGED = '^(?!.*@ci)';

/**
 * The runs of Vitest that make up a tier, each with its files and a pattern for the titles. `read` gives a file's
 * text, so that no file is loaded only to have all its tests skipped.
 */
export function vitestRuns(tier, files, read) {
  if (tier === 'prove') return [{ files }];
  const everyday = files.filter(isEverydayFile);
  if (tier === 'everyday') return [{ files: everyday, titles: UNTAGGED }];
  return [
    { files: files.filter((file) => !isEverydayFile(file)) },
    { files: everyday.filter((file) => /@ci|byTier/.test(read(file))), titles: '@ci' },
  ];
}

const isWalk = ({ tags }) => tags.includes('walk');

/**
 * Chooses from Playwright's tests. A `test(...)` in a loop is one behaviour at several sizes or languages: CI runs
 * those of its cases that are tagged `@walk` or `@ci`, or else the first, by mouse and by touch.
 */
export function browserTestsOf(tier, tests) {
  if (tier === 'prove') return tests;
  if (tier === 'everyday') return tests.filter(isWalk);
  const behaviours = new Map();
  for (const test of tests) {
    const key = `${test.project} ${test.file}:${test.line}`;
    behaviours.set(key, [...(behaviours.get(key) ?? []), test]);
  }
  return [...behaviours.values()].flatMap((cases) => {
    const tagged = cases.filter((test) => isWalk(test) || test.tags.includes('ci'));
    return tagged.length > 0 ? tagged.filter((test) => !isWalk(test)) : [cases[0]];
  });
}

/**
 * Applies a selection of browser tests: those of its `tier`, all that CI runs of its `wholeFiles`, and those in its
 * `names`. A selection is plain data, so that a step that fails as a whole can be recorded and repeated.
 */
export const selectedTests = ({ tier, wholeFiles = [], names = [] }, tests) => [
  ...(tier ? browserTestsOf(tier, tests) : []),
  ...browserTestsOf('remaining', tests).filter(({ file }) => wholeFiles.includes(file)),
  ...tests.filter((test) => names.includes(nameOf(test))),
];
