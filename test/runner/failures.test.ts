// @everyday
import { expect, test } from 'vitest';
import { countFailed, planOfFailures, updatedFailures, withFlaky } from './failures.mjs';
import { playwrightResults, playwrightTimes, vitestResults } from './reports.mjs';
import { TITLES } from './tiers.mjs';
import { slowest, withTimes } from './times.mjs';

const EVERYDAY = { isProve: false, seed: 1, tree: 'before' };
const unit = (title: string | undefined, status: string, file = 'test/a.test.ts') => ({
  step: 'vitest',
  file,
  title,
  status,
});

test('a failure stays recorded until that test passes, at the same size and seed', () => {
  const drawn = { isProve: true, seed: 77, tree: 'before' };
  const recorded = updatedFailures([], [unit('a', 'failed'), unit('b', 'passed')], drawn);
  expect(recorded).toEqual([{ ...unit('a', 'failed'), ...drawn }]);
  expect(updatedFailures(recorded, [unit('b', 'passed')], drawn)).toEqual(recorded);
  expect(updatedFailures(recorded, [unit('a', 'passed')], EVERYDAY)).toEqual(recorded);
  expect(updatedFailures(recorded, [unit('a', 'passed')], { ...drawn, seed: 78 })).toEqual(
    recorded,
  );
  expect(updatedFailures(recorded, [unit('a', 'passed')], drawn)).toEqual([]);
});

test('a pass without a change since the failure is flaky, and a pass after a change is not', () => {
  const recorded = updatedFailures([], [unit('a', 'failed')], EVERYDAY);
  const statuses = (tree: string) =>
    withFlaky([unit('a', 'passed'), unit('b', 'passed')], recorded, { ...EVERYDAY, tree }).map(
      ({ status }) => status,
    );
  expect(statuses('before')).toEqual(['flaky', 'passed']);
  expect(statuses('after')).toEqual(['passed', 'passed']);
});

test('the rerun has only the failed tests, checks and seeds', () => {
  const page = {
    step: 'browsers',
    project: 'touch',
    file: 'test/e2e/a.spec.ts',
    title: 'cuts',
  };
  const plan = planOfFailures([
    unit('R + W > N (strict)', 'failed'),
    unit(undefined, 'failed', 'test/unloadable.test.ts'),
    { step: 'checks', title: 'format' },
    { step: 'swarm', seeds: { from: 4711, runs: 1 } },
    page,
  ]);
  expect(plan).toMatchObject({ checks: ['format'], build: true, swarm: [{ from: 4711, runs: 1 }] });
  const [unloadable, { files, titles }] = plan.vitest;
  expect(unloadable).toEqual({ files: ['test/unloadable.test.ts'] });
  expect(files).toEqual(['test/a.test.ts']);
  expect('R + W > N (strict)').toMatch(new RegExp(titles));
  expect('R + W > N (strict) on India').not.toMatch(new RegExp(titles));
  expect(plan.browsers).toEqual([{ tests: [page] }]);
});

test('a step that failed as a whole is repeated with the same selection', () => {
  const selection = { files: ['test/e2e/a.spec.ts'], titles: '@touch', shard: '2/3' };
  const plan = planOfFailures([{ step: 'browsers', title: 'as a whole', selection }]);
  expect(plan).toMatchObject({ build: true, browsers: [selection] });
});

test('a file that fails without a failed test counts as a failure, and the tests that it never reached as nothing', () => {
  const assertionResults = [{ fullName: 'a', status: 'skipped' }];
  const testResults = [{ name: '/root/test/a.test.ts', status: 'failed', assertionResults }];
  expect(vitestResults({ testResults }, '/root')).toEqual([unit(undefined, 'failed')]);
});

test('a test counts as skipped only in the tier that it belongs to', () => {
  const assertionResults = ['a', 'b @prove'].map((fullName) => ({ fullName, status: 'skipped' }));
  const testResults = [{ name: '/root/test/a.test.ts', status: 'passed', assertionResults }];
  expect(vitestResults({ testResults }, '/root', TITLES.ci)).toEqual([unit('a', 'skipped')]);
});

test('a browser test that passes on its retry is flaky', () => {
  const spec = {
    file: 'a.spec.ts',
    title: 'cuts',
    tests: [{ projectName: 'touch', status: 'flaky' }],
  };
  const suites = [{ title: 'a.spec.ts', specs: [], suites: [{ title: 'a phone', specs: [spec] }] }];
  expect(playwrightResults({ suites })).toMatchObject([
    { file: 'test/e2e/a.spec.ts', title: 'a phone › cuts', status: 'flaky' },
  ]);
});

test('a file’s time is the sum of its tests and their retries, and the slowest files come first', () => {
  const spec = (file: string, ...durations: number[]) => ({
    file,
    tests: [{ results: durations.map((duration) => ({ duration })) }],
  });
  const specs = [spec('a.spec.ts', 1000), spec('b.spec.ts', 2000, 1500), spec('b.spec.ts', 500)];
  const seconds = withTimes({ 'test/c.test.ts': 3 }, playwrightTimes({ suites: [{ specs }] }));
  expect(slowest(seconds, 2)).toMatch(
    /^ +4\.0 s +test\/e2e\/b\.spec\.ts\n +3\.0 s +test\/c\.test\.ts$/,
  );
});

test('two flaky tests count as passed, and three as failed', () => {
  const flaky = { status: 'flaky' };
  const broken = { status: 'failed' };
  expect(countFailed([flaky, flaky, { status: 'passed' }])).toBe(0);
  expect(countFailed([flaky, flaky, broken])).toBe(1);
  expect(countFailed([flaky, flaky, flaky, broken])).toBe(4);
});
