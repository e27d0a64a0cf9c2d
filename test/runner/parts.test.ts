import { readFileSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { shell, shellOrThrow } from '../cli/shell.ts';
import { PARTS, WHOLE, planOfPart } from './parts.mjs';
import { browserFiles, root, vitestFiles } from './process.mjs';
import { EVERYDAY_PATHS, browserTestsOf, isEverydayFile } from './tiers.mjs';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const suite = { tests: vitestFiles(), specs: browserFiles(), read, firstSeed: 0 };
const TIERS = ['everyday', 'remaining', 'prove'] as const;

const whole = (tier) => [planOfPart(WHOLE[tier], tier, suite)];
const inParts = (tier) => Object.values(PARTS[tier]).map((part) => planOfPart(part, tier, suite));

/** How often the plans run a test. Files match by substring, as they do in Vitest. */
const times = (plans, file: string, title: string): number =>
  plans
    .flatMap(({ vitest }) => vitest)
    .filter(({ titles = '' }) => new RegExp(titles).test(title))
    .filter(({ files }) => files.some((name) => file.includes(name))).length;

const titlesIn = (file: string): string[] => [
  'any title',
  'no-dedupe is found',
  'pbs-ssd fits',
  ...(/@ci|byTier/.test(read(file)) ? ['any title @ci', 'a group @ci any title'] : []),
];

test('the runner knows every file that Vitest and Playwright would run', async () => {
  const listed: { file: string }[] = JSON.parse(
    await shellOrThrow('node_modules/.bin/vitest list --filesOnly --json', root),
  );
  expect(listed.map(({ file }) => relative(root, file)).toSorted()).toEqual(suite.tests);
  const specs = readdirSync(join(root, 'test/e2e'), { recursive: true, encoding: 'utf8' });
  expect(specs.filter((name) => /\.(spec|test)\./.test(name))).toHaveLength(suite.specs.length);
});

test.each([
  ['`.ci/run`', () => [...whole('everyday'), ...whole('remaining')]],
  ['`.ci/run` in parts', () => [...inParts('everyday'), ...inParts('remaining')]],
  ['`npm run prove`', () => whole('prove')],
  ['`npm run prove` in parts', () => inParts('prove')],
])('%s runs every Vitest test exactly once', (_, plansOf) => {
  const plans = plansOf();
  const wrong = suite.tests.filter((file) =>
    titlesIn(file).some((title) => times(plans, file, title) !== 1),
  );
  expect(wrong).toEqual([]);
});

test('`--remaining` loads no file in which it would run nothing', () => {
  const loaded = whole('remaining')[0].vitest.flatMap(({ files }) => files);
  expect(loaded.filter((file) => isEverydayFile(file) && !/@ci|byTier/.test(read(file)))).toEqual(
    [],
  );
});

test('only test files tag tests, since `--remaining` looks for the tag there', () => {
  const helpers = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .map((file) => `test/${file.replaceAll('\\', '/')}`)
    .filter((file) => /\.tsx?$/.test(file) && !/\.(test|spec)\./.test(file));
  expect(helpers.filter((file) => /@ci|byTier/.test(read(file)))).toEqual(['test/tiers.ts']);
});

test('each path in the table of tiers names a test file', () => {
  expect(
    EVERYDAY_PATHS.filter((path) => !suite.tests.some((file) => file.startsWith(path))),
  ).toEqual([]);
});

describe.each(TIERS)('the parts of the tier "%s"', (tier) => {
  test('have every step of the whole', () => {
    const steps = Object.values(PARTS[tier]).flatMap(Object.keys);
    expect(new Set(steps)).toEqual(new Set(Object.keys(WHOLE[tier])));
  });

  test('run each random seed once', () => {
    let next = 0;
    for (const { from, runs } of inParts(tier).flatMap(({ swarm }) => swarm)) {
      expect(from).toBe(next);
      next += runs;
    }
    expect(next).toBe(WHOLE[tier].swarm?.runs ?? 0);
  });

  test('build the page, and run every shard of each browser test file once', () => {
    const plans = inParts(tier).filter(({ browsers }) => browsers.length > 0);
    expect(plans.filter(({ build, browsers }) => !build || browsers[0].files.length === 0)).toEqual(
      [],
    );
    for (const file of suite.specs) {
      const own = plans
        .map(({ browsers }) => browsers[0])
        .filter(({ files }) => files.includes(file));
      expect(own.length, file).toBeGreaterThan(0);
      expect(own.map(({ shard }) => shard)).toEqual(own.map((_, i) => `${i + 1}/${own.length}`));
    }
  });
});

test('CI runs each browser behaviour once: its tagged cases, or else its first', () => {
  const tests = [
    ['alone', 1, []],
    ['first size', 2, []],
    ['second size', 2, []],
    ['by touch', 2, ['touch-only'], 'touch'],
    ['English', 3, []],
    ['Hindi', 3, ['ci']],
    ['another system', 4, []],
    ['trains', 4, ['walk']],
  ].map(([title, line, tags, project = 'desktop']) => ({ file: 'a', title, line, tags, project }));
  const titles = (tier) => browserTestsOf(tier, tests).map(({ title }) => title);
  expect(titles('everyday')).toEqual(['trains']);
  expect(titles('remaining')).toEqual(['alone', 'first size', 'by touch', 'Hindi']);
  expect(titles('prove')).toHaveLength(tests.length);
});

test.each([
  ['--list', 'everyday'],
  ['--prove --list', 'prove'],
])('`%s` names the parts, and so does the refusal of an unknown one', async (options, tier) => {
  const listing = await shellOrThrow(`node test/run.mjs ${options}`, root);
  expect(listing.match(/^\S+/gm)).toEqual(Object.keys(PARTS[tier]));
  expect(await shell(`node test/run.mjs ${options} --part swam`, root)).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining(listing),
  });
});
