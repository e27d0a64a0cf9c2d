/** Runs `npm test` and `npm run prove`. test/README.md explains the options. */
import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { changedFiles, planOfChanges } from './runner/changed.mjs';
import {
  MOST_FLAKY,
  countFailed,
  planOfFailures,
  readFailures,
  treeHash,
  updatedFailures,
  withFlaky,
  writeFailures,
} from './runner/failures.mjs';
import { usersByFile } from './runner/imports.mjs';
import { PARTS, WHOLE, planOfPart, summaryOf } from './runner/parts.mjs';
import { git, heading, log, readSuite, root, scratch } from './runner/process.mjs';
import { nameOf } from './runner/reports.mjs';
import * as steps from './runner/steps.mjs';
import { TIMES, readTimes, slowest } from './runner/times.mjs';

const USAGE = `Usage: npm test -- [--remaining] [--part NAME | --list]
       npm test -- --changed [COMMIT] | --failed
       npm run prove -- [--part NAME | --list]`;

function refuse(reason, more = '') {
  process.stderr.write(`${reason}\n${USAGE}\n${more && `\n${more}`}`);
  process.exit(2);
}

function parsedArguments() {
  const flag = { type: 'boolean' };
  const flags = { prove: flag, remaining: flag, list: flag, changed: flag, failed: flag };
  try {
    const options = { ...flags, part: { type: 'string', multiple: true } };
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return refuse(error.message);
  }
}

const { values, positionals } = parsedArguments();
const {
  prove = false,
  remaining,
  list,
  changed,
  failed,
  part: [partName, ...otherParts] = [],
} = values;
const tier = prove ? 'prove' : remaining ? 'remaining' : 'everyday';
const listing = Object.entries(PARTS[tier])
  .map(([name, part]) => `${name.padEnd(20)} ${summaryOf(part)}\n`)
  .join('');

if (positionals.length > (changed ? 1 : 0)) refuse(`Unexpected "${positionals.at(-1)}".`);
if ((changed || failed) && Object.keys(values).length > 1)
  refuse('--changed and --failed each stand alone, after `npm test`.');
if (remaining && prove) refuse('`npm run prove` leaves no test remaining.');
if (otherParts.length > 0) refuse('One part at a time.');
if (partName !== undefined && !Object.hasOwn(PARTS[tier], partName))
  refuse(`No part "${partName}".`, listing);
if (list) {
  process.stdout.write(listing);
  process.exit(0);
}

const exists = (file) => existsSync(join(root, file));
const suite = {
  ...readSuite(),
  // New seeds for each commit, yet reproducible.
  firstSeed: Number.parseInt(git('rev-parse', '--short=8', 'HEAD') ?? '', 16) || 1,
};

/** A plan's steps in order. One that stops at a failure runs the tests first, since they say most about a change. */
function stepsOf(plan) {
  const checks = [() => steps.staticChecks(plan.checks ?? [])];
  const tests = (plan.vitest ?? []).map((selection) => () => steps.vitest(selection));
  return [
    ...(plan.stopsAtFailure ? [...tests, ...checks] : checks),
    ...(plan.build ? [() => steps.build(treeHash())] : []),
    ...(plan.swarm ?? []).map((seeds) => () => steps.swarm(seeds)),
    ...(plan.stopsAtFailure ? [] : tests),
    ...(plan.coverage ? [steps.coverage] : []),
    ...(plan.browsers ?? []).map((selection) => () => steps.browsers(selection)),
  ];
}

mkdirSync(scratch, { recursive: true });
rmSync(TIMES, { force: true });
const tree = treeHash();
const results = [];
let skippedCount = 0;

/** `repeated` are the recorded failures that this plan runs again. Only those that fail again stay recorded. */
async function execute(plan, { isProve, seed }, repeated = []) {
  Object.assign(process.env, { PROVE: isProve ? '1' : '', TEST_SEED: String(seed) });
  const conditions = { isProve, seed, tree };
  const own = [];
  for (const step of stepsOf(plan)) {
    const all = await step();
    // A skipped test is only counted: it must not clear a recorded failure.
    const ran = all.filter(({ status }) => status !== 'skipped');
    skippedCount += all.length - ran.length;
    const found = withFlaky(ran, readFailures(), conditions);
    own.push(...found);
    // Written after each step, so that an interrupted run keeps what it found.
    writeFailures(updatedFailures(readFailures(), found, conditions));
    if (plan.stopsAtFailure && found.some(({ status }) => status === 'failed')) {
      log(
        '\nStopped at the first failures. After the mend, run --failed, and then --changed again.',
      );
      break;
    }
  }
  const gone = repeated.filter((one) => !own.some((result) => nameOf(result) === nameOf(one)));
  // A step that failed as a whole is recorded with all that it was to run.
  const isCovered = (one) => own.some(({ step, selection }) => selection && step === one.step);
  for (const one of gone.filter((each) => each.file && each.title && !isCovered(each)))
    log(`No longer there under this name: ${nameOf(one)}`);
  writeFailures(
    updatedFailures(
      readFailures(),
      gone.map((one) => ({ ...one, status: 'passed' })),
      conditions,
    ),
  );
  results.push(...own);
}

const EVERYDAY = { isProve: false, seed: 1 };

if (failed) {
  const failures = readFailures().filter(({ file }) => !file || exists(file));
  writeFailures(failures);
  if (failures.length === 0) log('No failure is recorded.');

  const keyOf = ({ isProve, seed }) => `${isProve} ${seed}`;
  for (const key of new Set(failures.map(keyOf))) {
    const alike = failures.filter((failure) => keyOf(failure) === key);
    await execute(planOfFailures(alike), alike[0], alike);
  }
} else if (changed) {
  const [base = 'HEAD'] = positionals;
  const files = changedFiles(base) ?? refuse(`Git does not know "${base}".`);
  if (files.length === 0) log(`Nothing differs from ${base}.`);
  else await execute(planOfChanges(files, suite, usersByFile(suite)), EVERYDAY);
} else {
  const seed = Number(process.env.TEST_SEED) || (prove ? randomInt(2 ** 31) : EVERYDAY.seed);
  if (seed !== EVERYDAY.seed) log(`TEST_SEED=${seed}`);
  const part = partName === undefined ? WHOLE[tier] : PARTS[tier][partName];
  await execute(planOfPart(part, tier, suite), { isProve: prove, seed });
}

if (existsSync(TIMES))
  heading(`the slowest files, of all in ${relative(root, TIMES)}\n${slowest(readTimes(), 10)}`);

const withCause = (one) => [nameOf(one), ...(one.cause?.split('\n') ?? [])].join('\n    ');
const withStatus = (wanted) => results.filter(({ status }) => status === wanted).map(withCause);
const flaky = withStatus('flaky');
const failures = withStatus('failed');
if (flaky.length > 0) heading(`flaky: more than ${MOST_FLAKY} fail the run`);
// `.ci/run` collects these lines, and reads the last one.
for (const name of flaky) log(`passed on a retry: ${name}`);
if (failures.length > 0)
  heading(`failed: \`npm test -- --failed\` runs these again\n${failures.join('\n')}`);
const failedCount = countFailed(results);
log(`\n${results.length - failedCount} passed, ${failedCount} failed, ${skippedCount} skipped`);
process.exitCode = failedCount === 0 ? 0 : 1;
