/**
 * Runs `npm test`. `--remaining` runs the Vitest tests that it leaves out. `--prove` runs everything at full size,
 * or with `--part NAME` one part of it.
 */
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import {
  findOrInstallChromium,
  findOrInstallFirefox,
  findOrInstallWebKit,
} from './find-browsers.mjs';
import { PARTS, REMAINING, everything, filesOf, summaryOf } from './parts.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const scratch = join(root, 'node_modules', '.cache', 'cap-local', 'test');
const bin = (name) => join(root, 'node_modules', '.bin', name);

const LISTING = Object.entries(PARTS)
  .map(([name, part]) => `${name.padEnd(18)} ${summaryOf(part)}\n`)
  .join('');

function refuse(reason) {
  process.stderr.write(`${reason}\nUsage: npm run prove -- [--part NAME | --list]\n\n${LISTING}`);
  process.exit(2);
}

function parsedOptions() {
  const [flag, text] = [{ type: 'boolean' }, { type: 'string', multiple: true }];
  try {
    return parseArgs({ options: { prove: flag, remaining: flag, list: flag, part: text } }).values;
  } catch (error) {
    return refuse(error.message);
  }
}

const {
  prove = false,
  remaining = false,
  list = false,
  part: [partName, ...otherParts] = [],
} = parsedOptions();
if (list) {
  process.stdout.write(LISTING);
  process.exit(0);
}
if (otherParts.length > 0) refuse('One part at a time.');
if (partName !== undefined && !Object.hasOwn(PARTS, partName)) refuse(`No part "${partName}".`);
if (partName !== undefined && !prove) refuse('Only `npm run prove` has parts.');
if (remaining && prove) refuse('`npm run prove` leaves no test remaining.');
const whole = remaining ? REMAINING : everything(prove);
const part = partName === undefined ? whole : PARTS[partName];

let passed = 0;
let failed = 0;

function heading(text) {
  process.stdout.write(`\n== ${text}\n`);
}

function run(command, options, environment = {}) {
  const env = { ...process.env, ...(prove ? { PROVE: '1' } : {}), ...environment };
  const { status, error } = spawnSync(command, options, { cwd: root, env, stdio: 'inherit' });
  if (error) process.stdout.write(`${error.message}\n`);
  return status === 0;
}

function count(ok) {
  if (ok) passed++;
  else failed++;
}

function check(name, command, ...options) {
  heading(name);
  count(run(command, options));
}

/** Runs checks in parallel, one per core, printing each one's output in a single block. */
async function checkAll(checks) {
  const ahead = [...checks];
  const work = async () => {
    for (let next = ahead.shift(); next !== undefined; next = ahead.shift()) {
      const [name, command, ...options] = next;
      const { message, stdout, stderr } = await promisify(execFile)(command, options, {
        cwd: root,
        maxBuffer: Infinity,
      }).catch((error) => error);
      heading(name);
      process.stdout.write(stdout + stderr || (message ?? ''));
      count(message === undefined);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
}

/** Runs a test runner and tallies its results. A missing or empty report, or a bad exit code, is a failure. */
function counted(name, command, options, report, environment, read) {
  heading(name);
  const file = join(scratch, report);
  rmSync(file, { force: true });
  const ok = run(command, options(file), environment(file));
  let counts = { passed: 0, failed: 0 };
  try {
    counts = read(JSON.parse(readFileSync(file, 'utf8')));
  } catch (error) {
    process.stdout.write(`${name}: no report (${error.message})\n`);
  }
  passed += counts.passed;
  failed += counts.failed;
  if (counts.failed === 0 && (!ok || counts.passed === 0)) failed++;
}

function staticChecks() {
  const sources = ['src', 'test', 'vite.config.ts'];
  return checkAll([
    ['lint', bin('oxlint'), '--type-aware', '--deny-warnings', ...sources],
    ['lint: dead code', bin('knip'), '--no-progress'],
    ['format', bin('oxfmt'), '--check', ...sources],
    ...['.', 'src/engine', 'src/worker', 'src/cli', 'src/build'].map((project) => [
      `types: ${project}`,
      bin('tsc'),
      '-p',
      project,
    ]),
  ]);
}

function randomRuns({ skip, runs }) {
  // Derive the seeds from the commit hash: new for each commit, yet reproducible.
  const commit = spawnSync('git', ['rev-parse', '--short=8', 'HEAD'], {
    cwd: root,
    encoding: 'utf8',
  });
  const from = (Number.parseInt(commit.stdout ?? '', 16) || 1) + skip;
  check(
    `swarm: ${runs} random runs from seed ${from}`,
    process.execPath,
    'src/cli/launch.mjs',
    'swarm',
    '--runs',
    String(runs),
    '--from',
    String(from),
  );
}

/** Lists the test files under `paths` whose names match `ending`. Returns [] (run everything) if no paths are given. */
function filesAt(paths, ending) {
  if (!paths) return [];
  const files = readdirSync(join(root, 'test'), { recursive: true })
    .map((file) => `test/${file.replaceAll('\\', '/')}`)
    .filter((file) => ending.test(file));
  return filesOf(paths, files);
}

function unitTests({ paths, titles }) {
  const chosen = [...filesAt(paths, /\.test\.tsx?$/), ...(titles ? ['-t', titles] : [])];
  counted(
    'unit, property, paper and component tests',
    bin('vitest'),
    (file) => [
      'run',
      ...chosen,
      '--reporter=default',
      '--reporter=json',
      `--outputFile.json=${file}`,
    ],
    'vitest.json',
    () => ({}),
    (report) => ({ passed: report.numPassedTests, failed: report.numFailedTests }),
  );
}

function coverage() {
  heading('branch coverage of the engine');
  // Run the random tests at their normal size (no PROVE), so code that only long runs reach counts as uncovered.
  count(run('npm', ['run', '--silent', 'coverage'], { PROVE: '' }));
}

function browserTests({ paths, shard }) {
  const log = (line) => process.stdout.write(`${line}\n`);
  const chromium = findOrInstallChromium(log);
  if (chromium === null) {
    heading('browser tests');
    log(
      'No Chromium found. Install one (on Debian: apt-get install chromium), or set CHROMIUM_PATH.',
    );
    failed++;
    return;
  }
  // A failure to install Firefox or WebKit is not fatal here. The tests that need the browser will report it.
  if (prove) {
    findOrInstallFirefox(log);
    findOrInstallWebKit(log);
  }
  const chosen = [...filesAt(paths, /\.spec\.ts$/), ...(shard ? [`--shard=${shard}`] : [])];
  counted(
    'browser tests',
    bin('playwright'),
    () => ['test', '-c', 'test/playwright.config.ts', '--reporter=line,json', ...chosen],
    'playwright.json',
    (file) => ({
      CHROMIUM_PATH: chromium,
      PLAYWRIGHT_JSON_OUTPUT_NAME: file,
      PLAYWRIGHT_WORKERS: String(Math.min(2, availableParallelism())),
    }),
    ({ stats }) => {
      // Failed tests are retried because shared machines can stall. Always report those that passed only on a retry.
      if (stats.flaky > 0) log(`${stats.flaky} passed only when tried again`);
      return { passed: stats.expected + stats.flaky, failed: stats.unexpected };
    },
  );
}

mkdirSync(scratch, { recursive: true });
if (part.checks) await staticChecks();
if (part.build) check('build', bin('vite'), 'build', '--logLevel', 'warn');
if (part.swarm) randomRuns(part.swarm);
if (part.vitest) unitTests(part.vitest);
if (part.coverage) coverage();
if (part.browsers) browserTests(part.browsers);

process.stdout.write(`\n${passed} passed, ${failed} failed\n`);
process.exitCode = failed === 0 ? 0 : 1;
