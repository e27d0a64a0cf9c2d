/**
 * `--runs N`: runs seeds seed..seed+N-1 on all cores and summarises them. Results are sorted by seed before
 * aggregation, so the output does not depend on thread scheduling.
 */
import { isAsShipped, latencies, modeOf } from '../engine/index.ts';
import type { Micros, Mode, Run } from '../engine/index.ts';
import { simulationFor, valuesOf } from '../engine/internal.ts';
import type { Readings } from '../engine/internal.ts';
import { droppedRequestsIn } from './findings.ts';
import type { DroppedRequests } from './findings.ts';
import { simulateRun } from './report.ts';
import { numericLeaves, summarise } from './statistics.ts';
import type { Summary } from './statistics.ts';
import { onThreads } from './threads.ts';
import { showProgress } from './usage.ts';

export interface BatchReport {
  readonly scenario: string;
  readonly mode: Mode;
  readonly runs: number;
  readonly metrics: Readonly<Record<string, Summary>>;
  readonly pooled: Readonly<Record<'latencyMs.read' | 'latencyMs.write', Summary | null>>;
  /** Set if the runs use the real systems' default settings (`--as-shipped`). */
  readonly asShipped?: true;
}

/**
 * Warns that some runs skipped requests, hit a key's size limit or had an intervention fail. `runs` is the number of
 * such runs; the other fields describe the first one.
 */
export interface BatchWarning extends DroppedRequests {
  readonly seed: number;
  readonly runs: number;
}

interface Result {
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
  /** If true, computes only the requested metrics and skips the full report. */
  readonly readingsOnly: boolean;
}

export async function simulateBatch(
  run: Run,
  runOptions: BatchRunOptions,
  runs: number,
): Promise<{ readonly many: BatchReport; readonly remarks: readonly BatchWarning[] }> {
  let done = 0;
  const results = await simulateSeeds({ run, ...runOptions }, runs, () =>
    showProgress(`${++done} of ${runs} runs`),
  );
  showProgress();
  const remarks = (['skipped', 'fullKeys', 'interventionWarnings'] as const).flatMap(
    (what): BatchWarning[] => {
      const having = results.filter(({ undone }) => undone[what]);
      const [first] = having;
      if (!first) return [];
      return [
        {
          seed: run.seed + results.indexOf(first),
          runs: having.length,
          [what]: first.undone[what],
        },
      ];
    },
  );
  return { many: { ...summary(results), ...(isAsShipped(run) && { asShipped: true }) }, remarks };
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

function simulateSeed(share: BatchRunOptions & { readonly run: Run }, index: number): Result {
  const { simulation, report } = simulated({ ...share.run, seed: share.run.seed + index }, share);
  const { read, write } = latencies(simulation.history);
  const { skipped, fullKeys, interventionWarnings } = report;
  return {
    scenario: simulation.scenario.name,
    mode: modeOf(simulation.scenario),
    // Leave out the failure counts (`reasons`). Reports omit zero counts, so a mean over runs would be too high.
    leaves: [...numericLeaves({ ...report, reasons: {} })],
    undone: {
      ...(skipped && { skipped }),
      ...(fullKeys && { fullKeys }),
      ...(interventionWarnings && { interventionWarnings }),
    },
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

const simulateSeeds = onThreads('batch', simulateSeed);
