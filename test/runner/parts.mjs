/**
 * Splits each tier into parts that can run alone and side by side. Most parts of `npm run prove` take under 25 minutes
 * on two slow cores. test/runner/parts.test.ts checks that a tier's parts together run each of its tests exactly once.
 */
import { TITLES, vitestRuns } from './tiers.mjs';

/** Splits a slow test file into two parallel jobs: the tests whose titles match `titles`, and the rest. */
const byTitle = (paths, titles, matching, others) => ({
  [matching]: { paths, titles },
  [others]: { paths, titles: `^(?!.*${titles})` },
});

/** The simulator, and what the products build on it without a page. */
const MODELS = [
  'test/engine/',
  'test/course/content/',
  'test/course/model/',
  'test/tools/model/',
  'test/whiteboard/model/',
];

/** The groups of Vitest tests in `npm run prove`. `paths` has prefixes and kinds; see `owning`. */
const PROVE_VITEST = {
  ...byTitle(
    ['test/tools/model/swarm/swarm.test.ts'],
    'random runs find',
    'swarm-bugs',
    'swarm-promises',
  ),
  'swarm-changes': {
    paths: [
      'test/tools/model/swarm/touches.',
      'test/tools/model/swarm/switches.',
      'test/tools/model/swarm/members.',
    ],
  },
  'swarm-shipping': { paths: ['test/tools/model/swarm/shipping.'] },
  'swarm-protocols': { paths: ['test/tools/model/swarm/'] },
  engine: { paths: MODELS },
  'search-bugs': { paths: ['test/tools/model/challenge/search-rate.'] },
  'search-alarms': { paths: ['test/tools/model/challenge/false-alarms.'] },
  'operate-and-lessons': {
    paths: [
      'test/tools/model/operate/',
      'test/course/model/lesson/',
      'test/course/content/lessons/',
      'test/course/content/classics/',
    ],
  },
  payments: {
    paths: ['test/course/content/systems/paytm/', 'test/course/content/systems/systems.'],
  },
  ...byTitle(['*.paper.test.ts'], 'pbs-', 'papers-staleness', 'papers'),
  properties: {
    paths: [
      '*.property.test.ts',
      'test/tools/histories/formats/',
      ...['damaged-files', 'migrated', 'traffic'].map((name) => `test/formats/link/${name}.`),
    ],
  },
  fuzz: { paths: ['test/fuzz/'] },
  cli: { paths: ['test/cli/'] },
  etcd: { paths: ['test/etcd/'] },
  manual: { paths: ['test/docs/', 'test/build/manual/', 'test/cli/reference/'] },
  // Catch-all part for all other tests, including folders added later.
  rest: { paths: ['test/', '*.pinned.test.ts'] },
};

/** Slow specs get their own shards, because Playwright balances shards by test count rather than duration. */
const PROVE_BROWSERS = {
  'browsers-sizes': { paths: ['test/e2e/every-size.'], shards: 3 },
  'browsers-lessons': { paths: ['test/e2e/lessons.'], shards: 2 },
  'browsers-engines': {
    paths: ['test/e2e/engines.', 'test/e2e/single-file.', 'test/e2e/worker-recovery.'],
    shards: 1,
  },
  'feature-list': { paths: ['test/e2e/feature-list.'], shards: 1 },
  browsers: { paths: ['test/e2e/'], shards: 8 },
};

/** The parts of `npm test`, with or without `--remaining`. */
const VITEST = {
  engine: { paths: MODELS },
  papers: {
    paths: ['*.paper.test.ts', '*.pinned.test.ts', 'test/trace/'],
  },
  properties: {
    paths: ['*.property.test.ts', 'test/tools/model/swarm/', 'test/fuzz/'],
  },
  formats: { paths: ['test/formats/', 'test/released/'] },
  cli: { paths: ['test/cli/', 'test/docs/', 'test/build/manual/'] },
  products: { paths: ['test/playground/', 'test/whiteboard/', 'test/course/', 'test/tools/'] },
  rest: { paths: ['test/'] },
};

const BROWSERS = { browsers: { paths: ['test/e2e/'], shards: 3 } };

const numbered = (name, count, part) =>
  Array.from({ length: count }, (_, i) => [count > 1 ? `${name}-${i + 1}` : name, part(i)]);

const longestPrefix = (prefixes, file) =>
  prefixes.filter((prefix) => file.startsWith(prefix)).toSorted((a, b) => b.length - a.length)[0];

const kindOf = (paths, file) =>
  paths.find((path) => path.startsWith('*') && file.endsWith(path.slice(1)));

/**
 * Lets a part tell its own files. A file of a kind, such as `*.paper.test.ts`, belongs to the group that names the kind.
 * Any other belongs to the group with the longest matching prefix.
 */
function owning(groups, group) {
  const all = Object.values(groups).flatMap(({ paths }) => paths);
  const pathOf = (file) => kindOf(all, file) ?? longestPrefix(all, file);
  return { ...group, owns: (file) => group.paths.includes(pathOf(file)) };
}

const vitestParts = (groups) =>
  Object.entries(groups).map(([name, group]) => [name, { vitest: owning(groups, group) }]);

const browserParts = (groups) =>
  Object.entries(groups).flatMap(([name, group]) =>
    numbered(name, group.shards, (i) => ({
      build: true,
      browsers: { ...owning(groups, group), shard: `${i + 1}/${group.shards}` },
    })),
  );

/** These take twice as long as the types. */
const LINTS = ['lint', 'lint: dead code'];
const QUICK_CHECKS = [
  'format',
  ...['.', 'src/engine', 'src/worker', 'src/cli', 'src/build'].map((name) => `types: ${name}`),
];

export const CHECKS = [...LINTS, ...QUICK_CHECKS];

const TESTS = { build: true, vitest: {}, browsers: {} };

/** What each tier runs. `skip` seeds are left out after the commit's first. */
export const WHOLE = {
  everyday: { ...TESTS, checks: QUICK_CHECKS },
  remaining: { ...TESTS, checks: LINTS, swarm: { skip: 0, runs: 100 } },
  prove: { ...TESTS, checks: CHECKS, swarm: { skip: 0, runs: 10_000 }, coverage: true },
};

const DAILY_PARTS = Object.fromEntries([
  ['checks', { checks: CHECKS, build: true }],
  ['random-runs', { swarm: WHOLE.remaining.swarm }],
  ...vitestParts(VITEST),
  ...browserParts(BROWSERS),
]);

/** Both steps of `.ci/run` know the same names, and each does its own share of a part. */
const shareOf = (tier) =>
  Object.fromEntries(
    Object.entries(DAILY_PARTS).map(([name, part]) => [
      name,
      Object.keys(part).every((step) => step in WHOLE[tier])
        ? { ...part, ...(part.checks && { checks: WHOLE[tier].checks }) }
        : {},
    ]),
  );

const HALF = WHOLE.prove.swarm.runs / 2;

export const PARTS = {
  everyday: shareOf('everyday'),
  remaining: shareOf('remaining'),
  prove: Object.fromEntries([
    ['checks', { checks: CHECKS, build: true }],
    ...numbered('random-runs', 2, (i) => ({ swarm: { skip: i * HALF, runs: HALF } })),
    ...vitestParts(PROVE_VITEST),
    ['coverage', { coverage: true }],
    ...browserParts(PROVE_BROWSERS),
  ]),
};

export function summaryOf({ checks, swarm, vitest, coverage, browsers }) {
  if (checks)
    return `${[...new Set(checks.map((check) => check.split(':')[0]))].join(', ')} and the build`;
  if (swarm) return `swarm, runs ${swarm.skip + 1} to ${swarm.skip + swarm.runs}`;
  if (coverage) return 'branch coverage of the engine';
  if (!vitest && !browsers) return 'nothing in this tier';
  const { paths, titles, shard } = vitest ?? browsers;
  const files = paths.map((path) => (/[./]$/.test(path) ? `${path}*` : path)).join(' ');
  if (browsers) return `Playwright: ${files}, shard ${shard}`;
  return `Vitest: ${files}${titles ? `, titles matching /${titles}/` : ''}`;
}

/** Turns a part into the plan that run.mjs follows. `suite` has the test files, their text and the first seed. */
export function planOfPart({ swarm, vitest, browsers, ...others }, tier, suite) {
  const owned = (files, { owns = () => true }) => files.filter(owns);
  return {
    ...others,
    swarm: swarm ? [{ from: suite.firstSeed + swarm.skip, runs: swarm.runs }] : [],
    vitest: vitest
      ? vitestRuns(tier, owned(suite.tests, vitest), suite.read).map((run) => ({
          titles: vitest.titles,
          ...run,
        }))
      : [],
    browsers: browsers
      ? [
          {
            // Loading a spec only to skip it takes half a second.
            files: owned(suite.specs, browsers).filter(
              (file) => tier !== 'everyday' || suite.read(file).includes('@everyday'),
            ),
            shard: browsers.shard,
            titles: TITLES[tier],
          },
        ]
      : [],
  };
}
