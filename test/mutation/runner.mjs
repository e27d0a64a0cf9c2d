/**
 * Test runner for `npm run mutation`. Runs each test once to time it and find the mutants that it reaches. Then reruns
 * the test with each such mutant enabled; a failure kills the mutant.
 */
import { setMaxListeners } from 'node:events';
import { appendFileSync, readFileSync } from 'node:fs';
import { configureGlobal } from 'fast-check';
import { TestRunner } from 'vitest';

const { FOUND, TIMES, QUICKER, SLOWER } = process.env;
/** A test that does this many times its normal work is assumed to be in an infinite loop. */
const LONGER = 20;

// Stop at the first counterexample, and fix the seed so that results are reproducible.
configureGlobal({ endOnFailure: true, seed: 1 });

// Each rerun of a test adds another listener to its abort signal, so lift Node's limit on listeners.
setMaxListeners(0);

/** Id of the enabled mutant, or NaN for none. */
let on = NaN;
let reached = new Set();
let asked = 0;
let askedMax = Infinity;

/** Returns true if mutant `id` is enabled. Also counts its calls, to abort infinite loops. */
globalThis.mutant = (id) => {
  if (++asked > askedMax) throw new Error('This has no end.');
  if (id < 0) return false;
  reached.add(id);
  return id === on;
};

export default class MutationRunner extends TestRunner {
  found = new Set(linesOf(FOUND));
  times = new Map(linesOf(TIMES));
  isSpoilt = false;

  async runTask(test) {
    const name = `${test.file.name} ${test.fullTestName}`;
    const known = this.times.get(name);
    if (this.isSpoilt || known <= QUICKER || known > SLOWER) return;
    const before = process.cpuUsage().user;
    const seconds = () => (process.cpuUsage().user - before) / 1e6;
    reached = new Set();
    asked = 0;
    await TestRunner.getTestFn(test)();
    if (known === undefined) appendFileSync(TIMES, `${JSON.stringify([name, seconds()])}\n`);
    if (seconds() <= QUICKER || seconds() > SLOWER) return;
    await this.withMutants(
      test,
      [...reached].filter((id) => !this.found.has(id)),
    );
  }

  async withMutants(test, mutants) {
    askedMax = 100_000 + LONGER * asked;
    const found = [];
    for (on of mutants) if (!(await this.passes(test))) found.push(on);
    on = NaN;
    // Rerun with no mutant enabled: an earlier mutant may have corrupted module state and caused false kills.
    this.isSpoilt = !(await this.passes(test));
    askedMax = Infinity;
    if (this.isSpoilt) return;
    for (const id of found) {
      this.found.add(id);
      appendFileSync(FOUND, `${id}\n`);
    }
  }

  async passes(test) {
    asked = 0;
    this.onBeforeTryTask(test);
    try {
      await TestRunner.getTestFn(test)();
      this.onAfterTryTask(test);
      return true;
    } catch {
      return false;
    }
  }
}

function linesOf(file) {
  return readFileSync(file, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}
