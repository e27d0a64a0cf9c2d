import { EXPERIMENTS, estimateRows, customExperiment, runExperiment } from '../model.ts';
import type { CustomQuorumSystem, ExperimentSample, MeasuredResult } from '../model.ts';

const REPORT_EVERY_MS = 250;
/**
 * Computing a progress report is costly. After each report, the task waits at least this multiple
 * of the time that the report took.
 */
const BACKOFF_FACTOR = 10;

/**
 * Performs all runs of an experiment. Yields the current estimates periodically, and once more
 * after the last run.
 */
export function* measureExperiment(
  idOrSystem: string | CustomQuorumSystem,
): Generator<{ readonly runs: number; readonly measured: readonly MeasuredResult[] }> {
  const experiment = experimentOf(idOrSystem);
  const samples: ExperimentSample[] = [];
  let nextMs = 0;
  for (let runs = 1; runs <= experiment.runs; runs++) {
    samples.push(runExperiment(experiment, runs));
    const beganMs = performance.now();
    if (runs < experiment.runs && beganMs < nextMs) continue;
    yield { runs, measured: estimateRows(experiment, samples) };
    const endedMs = performance.now();
    nextMs = endedMs + Math.max(REPORT_EVERY_MS, BACKOFF_FACTOR * (endedMs - beganMs));
  }
}

function experimentOf(idOrSystem: string | CustomQuorumSystem) {
  if (typeof idOrSystem !== 'string') return customExperiment(idOrSystem);
  const experiment = EXPERIMENTS.find(({ id }) => id === idOrSystem);
  if (!experiment) throw new Error(`no experiment is called ${idOrSystem}`);
  return experiment;
}
