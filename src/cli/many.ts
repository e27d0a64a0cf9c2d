/**
 * `--runs N`: seeds seed..seed+N-1 over all cores, summarised. Results are put in the order of their
 * seeds before anything is added up, so the output does not depend on which core was faster.
 */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { isAsShipped, latencies, modeOf } from '../engine/index.ts';
import type { Micros, Mode, Run } from '../engine/index.ts';
import { simulationFor, valuesOf } from '../engine/internal.ts';
import type { Readings } from '../engine/internal.ts';
import { undoneIn } from './findings.ts';
import type { Undone } from './findings.ts';
import { simulateRun } from './report.ts';
import { numericLeaves, summarise } from './statistics.ts';
import type { Summary } from './statistics.ts';

export interface Many {
  readonly scenario: string;
  readonly mode: Mode;
  readonly runs: number;
  readonly metrics: Readonly<Record<string, Summary>>;
  readonly pooled: Readonly<Record<'latencyMs.read' | 'latencyMs.write', Summary | null>>;
  /** As in a single run's report. */
  readonly asShipped?: true;
}

/** What the first of so many runs left undone. */
export interface Remark extends Undone {
  readonly seed: number;
  readonly runs: number;
}

/** What one run leaves behind. */
interface Result {
  readonly index: number;
  readonly scenario: string;
  readonly mode: Mode;
  readonly leaves: [string, number][];
  readonly read: number[];
  readonly write: number[];
  readonly undone: Undone;
}

/** What each run of a batch is asked. */
export interface Question {
  readonly until: Micros;
  readonly readings: Readings;
  /** No report is made, and no observer runs that the readings do not need. */
  readonly readingsOnly: boolean;
}

/** A worker's share: run `first`, `first + step`, ... below `runs`. */
interface Share extends Question {
  readonly kind: 'cap-local-share';
  readonly run: Run;
  readonly runs: number;
  readonly first: number;
  readonly step: number;
}

export async function simulateMany(
  run: Run,
  question: Question,
  runs: number,
): Promise<{ readonly many: Many; readonly remarks: readonly Remark[] }> {
  const step = Math.min(availableParallelism(), runs);
  const progress = new Progress(runs);
  const shares = Array.from({ length: step }, (_, first) =>
    runShare({ kind: 'cap-local-share', run, ...question, runs, first, step }, progress),
  );
  const results = (await Promise.all(shares)).flat().sort((a, b) => a.index - b.index);
  progress.end();
  const remarks = (['skipped', 'fullKeys'] as const).flatMap((what): Remark[] => {
    const having = results.filter(({ undone }) => undone[what]);
    const [first] = having;
    if (!first) return [];
    return [{ seed: run.seed + first.index, runs: having.length, [what]: first.undone[what] }];
  });
  return { many: { ...summary(results), ...(isAsShipped(run) && { asShipped: true }) }, remarks };
}

function runShare(share: Share, progress: Progress): Promise<Result[]> {
  return new Promise((resolve, reject) => {
    const results: Result[] = [];
    const worker = new Worker(fileURLToPath(import.meta.url), { workerData: share });
    worker.on('message', (result: Result) => {
      results.push(result);
      progress.step();
    });
    worker.on('error', reject);
    worker.on('exit', (code) => {
      if (code === 0) resolve(results);
      else reject(new Error(`a worker ended with code ${code}`));
    });
  });
}

function simulated(run: Run, { until, readings, readingsOnly }: Question) {
  if (!readingsOnly) return simulateRun(run, until, null, readings);
  const simulation = simulationFor(run, Object.values(readings), until);
  simulation.runUntil(until);
  return {
    simulation,
    report: { ...undoneIn(simulation), readings: valuesOf(readings, simulation) },
  };
}

function oneOf(share: Share, index: number): Result {
  const { simulation, report } = simulated({ ...share.run, seed: share.run.seed + index }, share);
  const { read, write } = latencies(simulation.history);
  const { skipped, fullKeys } = report;
  return {
    index,
    scenario: simulation.scenario.name,
    mode: modeOf(simulation.scenario),
    // A reason that a run does not have would be missing from its mean, and not 0.
    leaves: [...numericLeaves({ ...report, reasons: {} })],
    undone: { ...(skipped && { skipped }), ...(fullKeys && { fullKeys }) },
    read: read.map((micros) => micros / 1000),
    write: write.map((micros) => micros / 1000),
  };
}

function summary(results: readonly Result[]): Many {
  const values = new Map<string, number[]>();
  for (const { leaves } of results) {
    for (const [name, value] of leaves) {
      const known = values.get(name);
      if (known) known.push(value);
      else values.set(name, [value]);
    }
  }
  const metrics: Record<string, Summary> = {};
  for (const [name, list] of values) metrics[name] = summarise(list)!;
  return {
    scenario: results[0]!.scenario,
    mode: results[0]!.mode,
    runs: results.length,
    metrics,
    pooled: {
      'latencyMs.read': summarise(results.flatMap(({ read }) => read)),
      'latencyMs.write': summarise(results.flatMap(({ write }) => write)),
    },
  };
}

/** A counter on stderr, and only where somebody may be looking. */
class Progress {
  private done = 0;
  private readonly runs: number;

  constructor(runs: number) {
    this.runs = runs;
  }

  step(): void {
    this.done++;
    if (process.stderr.isTTY) process.stderr.write(`\r${this.done} of ${this.runs} runs`);
  }

  end(): void {
    if (process.stderr.isTTY) process.stderr.write('\r\u001b[K');
  }
}

// The bundle is also the worker's file: a worker only does its share.
const share = workerData as Share | null;
if (!isMainThread && share?.kind === 'cap-local-share') {
  for (let index = share.first; index < share.runs; index += share.step) {
    parentPort?.postMessage(oneOf(share, index), []);
  }
}
