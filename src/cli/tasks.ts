/** Runs the engine's tasks in parallel, with one worker thread per CPU core. */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { answerTask, startPool } from '../engine/internal.ts';
import type { OpenTaskWorker, TaskInput, TaskName } from '../engine/internal.ts';
import type { TaskQuestion, TaskResult } from '../engine/internal.ts';
import { showProgress } from './usage.ts';

const ROLE = 'cap-local-tasks';

const open: OpenTaskWorker = (hear, died) => {
  const worker = new Worker(fileURLToPath(import.meta.url), { workerData: ROLE });
  worker.on('message', hear).on('error', died).on('exit', died);
  return {
    ask: (question) => worker.postMessage(question, []),
    close: () => void worker.terminate(),
  };
};

/** Returns the results in the order of `inputs`. `progress` turns the count done so far into a status line. */
export async function runTasks<Name extends TaskName>(
  name: Name,
  inputs: readonly TaskInput<Name>[],
  progress?: (results: number) => string,
): Promise<TaskResult<Name>[][]> {
  const results = inputs.map((): TaskResult<Name>[] => []);

  let done = 0;
  await startPool({ open, cores: availableParallelism() }, name, inputs, (result, task) => {
    results[task]!.push(result);
    if (progress) showProgress(progress(++done));
  }).finished;
  if (progress) showProgress();
  return results;
}

// Entry point of the worker threads, which load this same bundle.
if (!isMainThread && workerData === ROLE) {
  parentPort!.on('message', (question: TaskQuestion) =>
    answerTask(question, (answer) => parentPort!.postMessage(answer, [])),
  );
}
