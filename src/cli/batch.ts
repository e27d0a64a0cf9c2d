/**
 * `--runs N`: runs seeds seed..seed+N-1 on all cores and summarises them. Results are sorted by seed before
 * aggregation, so the output does not depend on thread scheduling.
 */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { isAsShipped, latencies, modeOf } from '../engine/index.ts';
import type { Micros, Mode, Run } from '../engine/index.ts';
import { simulationFor, valuesOf } from '../engine/internal.ts';
import type { Readings } from '../engine/internal.ts';
import { droppedRequestsIn } from './findings.ts';
import type { DroppedRequests } from './findings.ts';
import { simulateRun } from './report.ts';
import { numericLeaves, summarise } from './statistics.ts';
import type { Summary } from './statistics.ts';

export interface BatchReport {
  readonly scenario: string;
  readonly mode: Mode;
  readonly runs: number;
  readonly metrics: Readonly<Record<string, Summary>>;
  readonly pooled: Readonly<Record<'latencyMs.read' | 'latencyMs.write', Summary | null>>;
  /** Present if the runs use the real systems' default settings instead of this project's (`--as-shipped`). */
  readonly asShipped?: true;
}

/**
 * A warning that some runs of a batch skipped requests or hit a key's size limit: details from the first affected
 * seed, and the number of affected runs.
 */
export interface BatchWarning extends DroppedRequests {
  readonly seed: number;
  readonly runs: number;
}

interface Result {
  readonly index: number;
  readonly scenario: string;
  readonly mode: Mode;
  readonly leaves: [string, number][];
  readonly read: number[];
  readonly write: number[];
  readonly undone: DroppedRequests;
}

export interface BatchRunOptions {
  readonly until: Micros;
  readonly readings: Readings;
  /** Skip the full report and collect only what the requested named metrics (`Reading`) need. */
  readonly readingsOnly: boolean;
}

interface Share extends BatchRunOptions {
  readonly kind: 'cap-local-share';
  readonly run: Run;
  readonly runs: number;
  readonly first: number;
  readonly step: number;
}

export async function simulateBatch(
  run: Run,
  runOptions: BatchRunOptions,
  runs: number,
): Promise<{ readonly many: BatchReport; readonly remarks: readonly BatchWarning[] }> {
  const step = Math.min(availableParallelism(), runs);
  const progress = new Progress(runs);
  const shares = Array.from({ length: step }, (_, first) =>
    runShare({ kind: 'cap-local-share', run, ...runOptions, runs, first, step }, progress),
  );
  const results = (await Promise.all(shares)).flat().sort((a, b) => a.index - b.index);
  progress.end();
  const remarks = (['skipped', 'fullKeys'] as const).flatMap((what): BatchWarning[] => {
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

function simulated(run: Run, { until, readings, readingsOnly }: BatchRunOptions) {
  if (!readingsOnly) return simulateRun(run, until, null, readings);
  const simulation = simulationFor(run, Object.values(readings), until);
  simulation.runUntil(until);
  return {
    simulation,
    report: { ...droppedRequestsIn(simulation), readings: valuesOf(readings, simulation) },
  };
}

function simulateSeed(share: Share, index: number): Result {
  const { simulation, report } = simulated({ ...share.run, seed: share.run.seed + index }, share);
  const { read, write } = latencies(simulation.history);
  const { skipped, fullKeys } = report;
  return {
    index,
    scenario: simulation.scenario.name,
    mode: modeOf(simulation.scenario),
    // Do not average the failure counts in `reasons`: a run without a given reason has no entry for it, so it
    // would be left out of the mean instead of counting as 0.
    leaves: [...numericLeaves({ ...report, reasons: {} })],
    undone: { ...(skipped && { skipped }), ...(fullKeys && { fullKeys }) },
    read: read.map((micros) => micros / 1000),
    write: write.map((micros) => micros / 1000),
  };
}

function summary(results: readonly Result[]): BatchReport {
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

// Worker threads load this same bundle and only simulate their share of the runs.
const share = workerData as Share | null;
if (!isMainThread && share?.kind === 'cap-local-share') {
  for (let index = share.first; index < share.runs; index += share.step) {
    parentPort?.postMessage(simulateSeed(share, index), []);
  }
}
