/**
 * `--runs N`: runs seeds seed..seed+N-1 on all cores and summarises them. Results are sorted by seed before
 * aggregation, so the output does not depend on thread scheduling.
 */
import { usesUpstreamDefaults } from '../engine/internal.ts';
import type { Mode, Run } from '../engine/internal.ts';
import type { BatchRunOptions, BatchRunResult } from './batch-run.ts';
import type { RunWarningFindings } from './findings.ts';
import { summaryStatisticsOf } from './statistics.ts';
import type { SummaryStatistics } from './statistics.ts';
import { runTasks } from './tasks.ts';

export interface BatchReport {
  readonly scenario: string;
  readonly mode: Mode;
  readonly runs: number;
  readonly metrics: Readonly<Record<string, SummaryStatistics>>;
  readonly pooled: Readonly<Record<'latencyMs.read' | 'latencyMs.write', SummaryStatistics | null>>;
  /** Set if the runs use the real systems' default settings (`--as-shipped`). */
  readonly asShipped?: true;
}

/**
 * A warning that something went wrong in some runs of a batch: requests were skipped, a key reached
 * its size limit, or an intervention such as a fault failed. `runs` is the number of affected runs.
 * The other fields describe the first of them.
 */
export interface BatchWarning extends RunWarningFindings {
  readonly seed: number;
  readonly runs: number;
}

export async function simulateBatch(
  run: Run,
  runOptions: BatchRunOptions,
  runs: number,
): Promise<{ readonly report: BatchReport; readonly warnings: readonly BatchWarning[] }> {
  const inputs = Array.from({ length: runs }, (_, index) => ({
    ...runOptions,
    run: { ...run, seed: run.seed + index },
  }));
  const results = (await runTasks('batchRun', inputs, (done) => `${done} of ${runs} runs`)).flat();
  const warnings = (['skipped', 'abandoned', 'fullKeys', 'interventionWarnings'] as const).flatMap(
    (what): BatchWarning[] => {
      const affectedRuns = results.filter(({ droppedRequests }) => droppedRequests[what]);
      const [first] = affectedRuns;
      if (!first) return [];
      return [
        {
          seed: run.seed + results.indexOf(first),
          runs: affectedRuns.length,
          [what]: first.droppedRequests[what],
        },
      ];
    },
  );
  return {
    report: { ...summary(results), ...(usesUpstreamDefaults(run) && { asShipped: true }) },
    warnings,
  };
}

function summary(results: readonly BatchRunResult[]): BatchReport {
  const values = new Map<string, number[]>();
  for (const { numbersByPath } of results) {
    for (const [name, value] of numbersByPath) {
      const known = values.get(name);
      if (known) known.push(value);
      else values.set(name, [value]);
    }
  }
  const metrics: Record<string, SummaryStatistics> = {};
  for (const [name, list] of values) metrics[name] = summaryStatisticsOf(list)!;
  return {
    scenario: results[0]!.scenario,
    mode: results[0]!.mode,
    runs: results.length,
    metrics,
    pooled: {
      'latencyMs.read': summaryStatisticsOf(results.flatMap(({ readLatencies }) => readLatencies)),
      'latencyMs.write': summaryStatisticsOf(
        results.flatMap(({ writeLatencies }) => writeLatencies),
      ),
    },
  };
}
