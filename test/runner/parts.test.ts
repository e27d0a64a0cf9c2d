import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { shell, shellOrThrow } from '../cli/shell.ts';
import { PARTS, WHOLE, planOfPart } from './parts.mjs';
import { readSuite, root } from './process.mjs';
import { isEverydayFile } from './tiers.mjs';

const suite = { ...readSuite(), firstSeed: 0 };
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
  'the page’s search finds no-dedupe',
  'pbs-ssd fits',
  ...(suite.read(file).includes('@everyday') ? ['a group @everyday any title'] : []),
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

test.each(Object.entries(PARTS.prove).filter(([, { vitest }]) => /^\w/.test(vitest?.titles ?? '')))(
  'the titles that select the part %s occur in its files',
  (_, part) => {
    const [{ files, titles }] = planOfPart(part, 'prove', suite).vitest;
    expect(files.some((file) => suite.read(file).includes(titles))).toBe(true);
  },
);

test('only `npm run prove` runs a test with its tag, whatever the file’s tier', () => {
  const runs = (plans) => suite.tests.filter((file) => times(plans, file, 'long @prove'));
  expect(TIERS.map((tier) => runs(whole(tier)).length)).toEqual([0, 0, suite.tests.length]);
});

test('each browser test belongs to `npm test`, to the rest of CI, or to `npm run prove` alone', () => {
  const tiersOf = (title: string) =>
    TIERS.filter((tier) => new RegExp(whole(tier)[0].browsers[0].titles ?? '').test(title));
  expect(['a @everyday', 'a @touch', 'a @prove'].map(tiersOf)).toEqual([
    ['everyday', 'prove'],
    ['remaining', 'prove'],
    ['prove'],
  ]);
});

test('no tag is without effect, and only `sized` reads the size', () => {
  const isWrong = (file: string): boolean => {
    const text = suite.read(file);
    const isWhole = isEverydayFile(text);
    const tags = text.slice(isWhole ? text.indexOf('\n') : 0).match(/(?<= )@[a-z-]+(?=[ '`])/g);
    const known = suite.specs.includes(file)
      ? ['@everyday', '@prove', '@touch', '@touch-only']
      : ['@prove', ...(isWhole ? [] : ['@everyday'])];
    return (
      /env\W+PROVE/.test(text) ||
      (isWhole && !suite.tests.includes(file)) ||
      (tags ?? []).some(
        (tag) => /^@(ci|walk|everyday|prove|touch.*)$/.test(tag) && !known.includes(tag),
      )
    );
  };
  const files = [...suite.tests, ...suite.specs].filter((file) => !file.startsWith('test/runner/'));
  expect(files.filter(isWrong)).toEqual([]);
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
    for (const file of suite.specs.filter(
      (spec) => tier !== 'everyday' || suite.read(spec).includes('@everyday'),
    )) {
      const own = plans
        .map(({ browsers }) => browsers[0])
        .filter(({ files }) => files.includes(file));
      expect(own.length, file).toBeGreaterThan(0);
      expect(own.map(({ shard }) => shard)).toEqual(own.map((_, i) => `${i + 1}/${own.length}`));
    }
  });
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

test.each([whole, inParts])('`.ci/run` makes each static check once (%#)', (plansOf) => {
  const checksOf = (...tiers) =>
    tiers.flatMap((tier) => plansOf(tier)).flatMap(({ checks = [] }) => checks);
  expect(checksOf('remaining', 'everyday')).toEqual(checksOf('prove'));
});
