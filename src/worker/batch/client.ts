import { startPool } from '../../engine/internal.ts';
import type {
  Incident,
  TaskInput,
  TaskListener,
  TaskName,
  TaskPool,
  TaskQuestion,
} from '../../engine/internal.ts';
import type { FromExaminer, ToExaminer } from './examine.ts';
import type { FromTrial, ToTrial } from './messages.ts';
import type { WatchQuestion } from './watch.ts';
import { Worker } from '../base/trusted.ts';
import { connect } from '../base/connect.ts';
import type { OpenConnection } from '../base/connect.ts';

/** Starts a batch worker for one request. Returns a function that stops the worker without calling `died`. */
export type OpenTrial = (
  question: ToTrial,
  hear: (message: FromTrial) => void,
  died: () => void,
) => () => void;

/** Starts a batch worker for lessons. The worker accepts many requests and answers them in order. */
export type OpenExaminer = OpenConnection<ToExaminer, FromExaminer>;

/** Starts a batch worker. Its URL is relative to this file, so the app works under any base path. */
function open(hear: (message: never) => void, died: (detail: string) => void) {
  const worker = new Worker(new URL('./batch.worker.ts', import.meta.url), { type: 'module' });
  return connect<ToTrial | ToExaminer | TaskQuestion | WatchQuestion>(worker, hear, died);
}

export const openExaminer: OpenExaminer = open;

/** Starts a worker that follows a run and returns its incident report on request. */
export const openWatcher: OpenConnection<WatchQuestion, Incident> = open;

export const openTrial: OpenTrial = (question, hear, died) => {
  const { ask, close } = open(hear, died);
  ask(question);
  return close;
};

/** Maximum worker count: more would cost more in memory and start-up time than they save. */
const WORKERS_MAX = 8;

/** Runs the engine's tasks in parallel, with one batch worker per CPU core. */
export function startTasks<Name extends TaskName>(
  name: Name,
  inputs: readonly TaskInput<Name>[],
  hear: TaskListener<Name>,
): TaskPool {
  const cores = Math.min(navigator.hardwareConcurrency || 2, WORKERS_MAX);
  return startPool({ open, cores }, name, inputs, hear);
}
