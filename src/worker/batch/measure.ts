import { EXPERIMENTS, estimateRows, customExperiment, runExperiment } from '../../engine/index.ts';
import type { CustomQuorumSystem, ExperimentSample } from '../../engine/index.ts';
import type { FromTrial, MeasureQuestion } from './messages.ts';

const REPORT_EVERY_MS = 250;
/** Progress reports are costly. After each, wait at least this many times as long as it took to compute. */
const BACKOFF_FACTOR = 10;

export function measureExperiment(
  { experiment: asked }: MeasureQuestion,
  post: (message: FromTrial) => void,
  wallMs: () => number,
): void {
  const experiment = experimentOf(asked);
  const samples: ExperimentSample[] = [];
  let nextMs = 0;
  for (let runs = 1; runs <= experiment.runs; runs++) {
    samples.push(runExperiment(experiment, runs));
    const beganMs = wallMs();
    const over = runs === experiment.runs;
    if (!over && beganMs < nextMs) continue;
    post({ kind: 'measured', runs, measured: estimateRows(experiment, samples), over });
    const endedMs = wallMs();
    nextMs = endedMs + Math.max(REPORT_EVERY_MS, BACKOFF_FACTOR * (endedMs - beganMs));
  }
}

function experimentOf(asked: string | CustomQuorumSystem) {
  if (typeof asked !== 'string') return customExperiment(asked);
  const experiment = EXPERIMENTS.find(({ id }) => id === asked);
  if (!experiment) throw new Error(`no experiment is called ${asked}`);
  return experiment;
}
