/**
 * Splits the full test suite (`npm run prove`) into parts, most of which take under 15 minutes on two slow cores.
 * test/architecture/parts.test.ts checks that the parts together run every test exactly once.
 */

const SWARM_RUNS = 5000;

/** Splits a slow test file into two parallel jobs: the tests whose titles match `titles`, and the rest. */
const byTitle = (paths, titles, matching, others) => ({
  [matching]: { paths, titles },
  [others]: { paths, titles: `^(?!.*${titles})` },
});

/** The groups of Vitest tests in `npm run prove`. Files are assigned by the longest matching prefix in `paths`. */
const VITEST = {
  ...byTitle(['test/swarm/swarm.test.ts'], 'is found', 'swarm-bugs', 'swarm-promises'),
  'swarm-changes': {
    paths: ['test/swarm/touches.', 'test/swarm/switches.', 'test/swarm/members.'],
  },
  'swarm-shipping': { paths: ['test/swarm/shipping.'] },
  'swarm-protocols': { paths: ['test/swarm/'] },
  engine: { paths: ['test/engine/'] },
  'operate-and-lessons': { paths: ['test/engine/operate/', 'test/engine/lesson/'] },
  payments: { paths: ['test/engine/paytm/', 'test/engine/systems.'] },
  ...byTitle(['test/paper/'], 'pbs-', 'papers-staleness', 'papers'),
  properties: { paths: ['test/property/', 'test/formats/history/', 'test/links/'] },
  fuzz: { paths: ['test/fuzz/'] },
  cli: { paths: ['test/cli/'] },
  manual: { paths: ['test/docs/'] },
  // Catch-all part for all other tests, including folders added later.
  rest: { paths: ['test/'] },
};

/** Slow specs get their own shards, because Playwright balances shards by test count rather than duration. */
const BROWSERS = {
  'browsers-sizes': { paths: ['test/e2e/every-size.'], shards: 3 },
  'browsers-lessons': { paths: ['test/e2e/lessons.'], shards: 2 },
  'browsers-engines': {
    paths: ['test/e2e/engines.', 'test/e2e/single-file.', 'test/e2e/worker-recovery.'],
    shards: 1,
  },
  'feature-list': { paths: ['test/e2e/feature-list.'], shards: 1 },
  browsers: { paths: ['test/e2e/'], shards: 8 },
};

const numbered = (name, count, part) =>
  Array.from({ length: count }, (_, i) => [count > 1 ? `${name}-${i + 1}` : name, part(i)]);

export const PARTS = Object.fromEntries([
  ['checks', { checks: true, build: true }],
  ...numbered('random-runs', 2, (i) => ({ swarm: { skip: i * SWARM_RUNS, runs: SWARM_RUNS } })),
  ...Object.entries(VITEST).map(([name, vitest]) => [name, { vitest }]),
  ['coverage', { coverage: true }],
  ...Object.entries(BROWSERS).flatMap(([name, { paths, shards }]) =>
    numbered(name, shards, (i) => ({
      build: true,
      browsers: { paths, shard: `${i + 1}/${shards}` },
    })),
  ),
]);

export const everything = (prove) => ({
  checks: true,
  build: true,
  swarm: { skip: 0, runs: prove ? 10_000 : 100 },
  vitest: prove ? {} : { titles: '^(?!.*@ci)' },
  coverage: prove,
  browsers: {},
});

/** The Vitest tests that `npm test` leaves to `.ci/run`. */
export const REMAINING = { vitest: { titles: '@ci' } };

export function filesOf(paths, files) {
  const longestFirst = Object.values({ ...VITEST, ...BROWSERS })
    .flatMap((part) => part.paths)
    .toSorted((a, b) => b.length - a.length);
  return files.filter((file) => paths.includes(longestFirst.find((path) => file.startsWith(path))));
}

export function summaryOf({ checks, swarm, vitest, coverage, browsers }) {
  if (checks) return 'lint, format, types and the build';
  if (swarm) return `swarm, runs ${swarm.skip + 1} to ${swarm.skip + swarm.runs}`;
  if (coverage) return 'branch coverage of the engine';
  const { paths, titles, shard } = vitest ?? browsers;
  const files = paths.map((path) => (/[./]$/.test(path) ? `${path}*` : path)).join(' ');
  if (browsers) return `Playwright: ${files}, shard ${shard}`;
  return `Vitest: ${files}${titles ? `, titles matching /${titles}/` : ''}`;
}
