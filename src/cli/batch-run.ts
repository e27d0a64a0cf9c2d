/**
 * Simulates a single run of `simulate --runs N`, and reduces it to the numbers that the summary
 * needs.
 */
import {
  latencies,
  modeOf,
  createSimulationForReadings,
  evaluateReadings,
} from '../engine/internal.ts';
import type { Micros, Mode, Run, Readings } from '../engine/internal.ts';
import { warningFindingsOf } from './findings.ts';
import type { RunWarningFindings } from './findings.ts';
import { simulateRun } from './report.ts';
import { numericLeaves } from './statistics.ts';

export interface BatchRunResult {
  readonly scenario: string;
  readonly mode: Mode;
  readonly numbersByPath: [string, number][];
  readonly readLatencies: number[];
  readonly writeLatencies: number[];
  readonly droppedRequests: RunWarningFindings;
}

export interface BatchRunOptions {
  readonly until: Micros;
  readonly readings: Readings;
  /**
   * If true, computes only `readings` (named numbers measured from the run) and skips the full
   * report.
   */
  readonly readingsOnly: boolean;
}

function simulateAndReport(run: Run, { until, readings, readingsOnly }: BatchRunOptions) {
  if (!readingsOnly) return simulateRun(run, until, null, readings);
  const simulation = createSimulationForReadings(run, Object.values(readings), until);
  simulation.runUntil(until);
  return {
    simulation,
    report: { ...warningFindingsOf(simulation), readings: evaluateReadings(readings, simulation) },
  };
}

export function* measureBatchRun({
  run,
  ...options
}: BatchRunOptions & { readonly run: Run }): Generator<BatchRunResult> {
  const { simulation, report } = simulateAndReport(run, options);
  const { read, write } = latencies(simulation.history);
  const { skipped, abandoned, fullKeys, interventionWarnings } = report;
  yield {
    scenario: simulation.scenario.name,
    mode: modeOf(simulation.scenario),
    // Leave out the counts of failed requests (`reasons` and `abandoned`). The batch averages each
    // number over the reports that contain it. A report omits these counts when they are zero, so
    // their means would be too high.
    numbersByPath: [...numericLeaves({ ...report, reasons: {}, abandoned: {} })],
    droppedRequests: {
      ...(abandoned && { abandoned }),
      ...(skipped && { skipped }),
      ...(fullKeys && { fullKeys }),
      ...(interventionWarnings && { interventionWarnings }),
    },
    readLatencies: read.map((micros) => micros / 1000),
    writeLatencies: write.map((micros) => micros / 1000),
  };
}
