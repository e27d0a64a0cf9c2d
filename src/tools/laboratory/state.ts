/** Reproduces published experiments in a worker, one at a time. Results last until the page closes. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { EXPERIMENTS, compareWithPublished, customExperiment } from '../model.ts';
import type { Experiment, ExperimentFit, MeasuredResult, CustomQuorumSystem } from '../model.ts';
import { perApp } from '../../app/state/per-app.ts';
import { createTaskRunner, type PageTaskRunner } from '../../worker/tasks/client.ts';

/** The id of the experiment whose parameters the user chooses. */
export const CUSTOM_EXPERIMENT = 'own';

export interface ExperimentProgress {
  readonly runs: number;
  readonly totalRuns: number;
  readonly measured: readonly MeasuredResult[];
}

interface Measuring {
  /** Id of the running experiment, or null. */
  readonly runningId: string | null;
  /** Partial or final results, by experiment id. */
  readonly progressById: Readonly<Record<string, ExperimentProgress>>;
  readonly hasFailed: boolean;
}

/** Runs the experiments from published papers, and stores their progress and results. */
export interface Laboratory {
  readonly store: StoreApi<Measuring>;
  /** Runs the experiment from the start, discarding earlier results. */
  readonly measure: (experiment: string | CustomQuorumSystem) => void;
  readonly stop: () => void;
}

export function createLaboratory(runner = createTaskRunner()): Laboratory {
  const store = createStore<Measuring>(() => ({
    runningId: null,
    progressById: {},
    hasFailed: false,
  }));
  const stop = (): void => {
    runner.stop();
    store.setState({ runningId: null });
  };
  const measure = (experiment: string | CustomQuorumSystem): void => {
    const known = EXPERIMENTS.find(({ id }) => id === experiment);
    const id = known?.id ?? CUSTOM_EXPERIMENT;
    const totalRuns =
      (typeof experiment === 'string' ? known : customExperiment(experiment))?.runs ?? 0;
    const report = (progress: Omit<ExperimentProgress, 'totalRuns'>): void =>
      store.setState(({ progressById }) => ({
        progressById: { ...progressById, [id]: { totalRuns, ...progress } },
      }));
    report({ runs: 0, measured: [] });
    store.setState({ runningId: id, hasFailed: false });
    runner.start('experiment', [experiment], {
      onResult: report,
      onDone: stop,
      onError: () => store.setState({ runningId: null, hasFailed: true }),
    });
  };
  return { store, measure, stop };
}

/**
 * Compares an experiment's results with those in its paper. Returns how many match (`n`), how many
 * need more runs to be judged (`open`), and the `total`.
 */
export function countMatchingResults(
  { published }: Experiment,
  { measured }: ExperimentProgress,
): { readonly n: number; readonly total: number; readonly open: number } {
  const found = published.map((row, i) =>
    measured[i] ? compareWithPublished(row, measured[i]) : 'open',
  );
  const count = (wanted: ExperimentFit): number => found.filter((fit) => fit === wanted).length;
  return { n: count('fits'), total: published.length, open: count('open') };
}

/** Returns the app's `Laboratory`, which is created on first use. */
export const laboratoryOf = perApp((_, runner?: PageTaskRunner) => createLaboratory(runner));
