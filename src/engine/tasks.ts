/** Tasks that the app and CLI spread across CPU cores. Each streams its results and should take about 1 s. */
import { measureLoad } from './decision/load.ts';
import { measureFailures } from './decision/measure.ts';
import type { Micros } from './model.ts';
import { planBattery } from './operate/battery.ts';
import { searchForBreak } from './operate/break.ts';
import { incidentIn } from './operate/incident.ts';
import type { TimedRun } from './operate/incident.ts';
import { simulationFor, valuesOf } from './reading/evaluate.ts';
import type { Readings } from './reading/types.ts';
import type { Run } from './scenario/types.ts';

/** A run, and the metrics to measure in it at each of `times`, which must be ascending. */
export interface Sample {
  readonly run: Run;
  readonly readings: Readings;
  readonly times: readonly Micros[];
}

/** For each of `Sample.times`, the metrics' values by name. Null if the run could not be simulated. */
export type Sampled = readonly Readonly<Record<string, number | null>>[] | null;

export function sampled({ run, readings, times }: Sample): Sampled {
  try {
    const simulation = simulationFor(run, Object.values(readings));
    return times.map((time) => {
      simulation.runUntil(time);
      return valuesOf(readings, simulation);
    });
  } catch {
    // Invalid settings fail only this sample, not the batch.
    return null;
  }
}

const TASKS = {
  grid: measureFailures,
  load: measureLoad,
  sample: (sample: Sample) => [sampled(sample)],
  incident: (run: TimedRun) => [incidentIn(run)],
  planBattery: (run: Run) => [planBattery(run)],
  break: searchForBreak,
} satisfies Record<string, (input: never) => Iterable<unknown>>;

export type TaskName = keyof typeof TASKS;
export type TaskInput<Name extends TaskName> = Parameters<(typeof TASKS)[Name]>[0];
export type TaskResult<Name extends TaskName> =
  ReturnType<(typeof TASKS)[Name]> extends Iterable<infer Result> ? Result : never;

/**
 * Receives one result of a task. `task` is the task's index, and `nth` counts its results from 0. Tasks finish in any
 * order.
 */
export type TaskListener<Name extends TaskName> = (
  result: TaskResult<Name>,
  task: number,
  nth: number,
) => void;

export interface TaskQuestion {
  readonly kind: 'task';
  readonly name: TaskName;
  readonly input: unknown;
}

export type TaskAnswer =
  | { readonly kind: 'result'; readonly result: unknown; readonly nth: number }
  | { readonly kind: 'finished' }
  | { readonly kind: 'failed'; readonly message: string };

export function answerTask({ name, input }: TaskQuestion, post: (answer: TaskAnswer) => void) {
  try {
    let nth = 0;
    for (const result of TASKS[name](input as never)) post({ kind: 'result', result, nth: nth++ });
    post({ kind: 'finished' });
  } catch (error) {
    post({ kind: 'failed', message: String(error) });
  }
}
