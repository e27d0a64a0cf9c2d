/** Remembers failures until they pass, and plans their rerun. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { changedFiles } from './changed.mjs';
import { git, root, scratch } from './process.mjs';
import { nameOf } from './reports.mjs';

const RECORD = join(scratch, 'failures.json');

export const readFailures = () =>
  existsSync(RECORD) ? JSON.parse(readFileSync(RECORD, 'utf8')) : [];

export const writeFailures = (failures) => writeFileSync(RECORD, JSON.stringify(failures, null, 1));

/** A hash of the working tree, which tells a mend from a retry. Null outside a clone. */
export function treeHash() {
  const commit = git('rev-parse', 'HEAD^{tree}');
  if (commit === null) return null;
  const hash = createHash('sha256').update(commit);
  for (const file of changedFiles('HEAD')) {
    hash.update(`\0${file}\0`);
    if (existsSync(join(root, file))) hash.update(readFileSync(join(root, file)));
  }
  return hash.digest('hex');
}

/** `conditions` are a run's size (`isProve`), `seed` and `tree`. A pass at another size or seed mends nothing. */
const isSameTest = (failure, result, conditions) =>
  nameOf(failure) === nameOf(result) &&
  failure.isProve === conditions.isProve &&
  failure.seed === conditions.seed;

/** Marks as flaky the tests that pass although nothing has changed since they failed. */
export const withFlaky = (results, failures, conditions) =>
  results.map((result) =>
    result.status === 'passed' &&
    conditions.tree !== null &&
    failures.some(
      (failure) => failure.tree === conditions.tree && isSameTest(failure, result, conditions),
    )
      ? { ...result, status: 'flaky' }
      : result,
  );

export const updatedFailures = (failures, results, conditions) => [
  ...failures.filter(
    (failure) => !results.some((result) => isSameTest(failure, result, conditions)),
  ),
  ...results
    .filter(({ status }) => status === 'failed')
    .map((result) => ({ ...result, ...conditions })),
];

const escaped = (text) => text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, '\\$&');

const filesOf = (failures) => [...new Set(failures.map(({ file }) => file))];

/** The plan that repeats these failures. One with a `selection` is a step that failed as a whole. */
export function planOfFailures(failures) {
  const of = (step) => failures.filter((failure) => failure.step === step);
  const tests = of('vitest').filter(({ file, title }) => file && title);
  const pages = of('browsers').filter(({ file }) => file);
  const browsers = [
    ...of('browsers').flatMap(({ selection }) => selection ?? []),
    ...(pages.length > 0 ? [{ tests: pages }] : []),
  ];
  return {
    checks: of('checks').map(({ title }) => title),
    build: of('build').length + browsers.length > 0,
    swarm: of('swarm').map(({ seeds }) => seeds),
    vitest: [
      ...of('vitest').flatMap(({ selection }) => selection ?? []),
      { files: filesOf(of('vitest').filter(({ title }) => !title)) },
      {
        files: filesOf(tests),
        titles: `^(${tests.map(({ title }) => escaped(title)).join('|')})$`,
      },
    ],
    coverage: of('coverage').length > 0,
    browsers,
  };
}

/** A stall of the machine explains a flaky test or two. More of them point to a race. */
export const MOST_FLAKY = 2;

export function countFailed(results) {
  const count = (wanted) => results.filter(({ status }) => status === wanted).length;
  return count('failed') + (count('flaky') > MOST_FLAKY ? count('flaky') : 0);
}
