/**
 * Defines the CLI's background tasks, and runs them on a pool of worker threads with one thread per
 * core.
 */
import {
  createTaskCache,
  SHARED_TASKS,
  tryWithAssertions,
  searchForProtocolBugs,
  trySeedWithAssertions,
} from '../tools/model.ts';
import type { TaskResultRequester } from '../tools/model.ts';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';
import { TaskRunner, serveTask } from '../engine/internal.ts';
import { measureClaims } from '../course/model.ts';
import type {
  TaskWorkerFactory,
  TaskInput,
  TaskRequest,
  TaskResult,
  TaskTable,
} from '../engine/internal.ts';
import { gradeBatch } from '../course/homework/formats/grade.ts';
import { measureBatchRun } from './batch-run.ts';
import { showProgress } from './usage.ts';

/**
 * Runs the search of `swarm --scenario`. If the engine breaks one of its own invariants, the search
 * yields that failure as its last result and stops.
 */
function* assertedBreak(question: TaskInput<typeof SHARED_TASKS.break>) {
  const search = SHARED_TASKS.break(question);
  for (;;) {
    const step = tryWithAssertions(() => search.next());
    if ('assertion' in step) {
      yield step;
      return;
    }
    if (step.result.done) return;
    yield step.result.value;
  }
}

const TASKS = {
  ...SHARED_TASKS,
  break: assertedBreak,
  batchRun: measureBatchRun,
  gradeBatch,
  claims: (input: Readonly<Parameters<typeof measureClaims>>) => [measureClaims(...input)],
  searchProtocol: searchForProtocolBugs,
  swarmRun: (input: Readonly<Parameters<typeof trySeedWithAssertions>>) => [
    trySeedWithAssertions(...input),
  ],
} satisfies TaskTable;

type Tasks = typeof TASKS;

const ROLE = 'cap-local-tasks';

const openWorker: TaskWorkerFactory = (onReply, onCrash) => {
  const worker = new Worker(fileURLToPath(import.meta.url), { workerData: ROLE });
  worker.on('message', onReply).on('error', onCrash).on('exit', onCrash);
  return {
    send: (request) => worker.postMessage(request, []),
    close: () => void worker.terminate(),
  };
};

/**
 * Creates a pool with up to one worker thread per core. With `keepAlive`, idle workers are kept
 * until `stop` is called.
 */
export const createTaskRunner = (keepAlive = false) =>
  new TaskRunner<Tasks>({ openWorker, maxWorkers: availableParallelism(), keepAlive });

/**
 * Runs the named task on each input in parallel, and returns the results in the order of `inputs`.
 * `progress` formats the number of results so far as a status line.
 */
export type RunTasks = <Name extends keyof Tasks>(
  name: Name,
  inputs: readonly TaskInput<Tasks[Name]>[],
  progress?: (results: number) => string,
) => Promise<TaskResult<Tasks[Name]>[][]>;

/**
 * Calls `work` with a function that runs tasks on a shared pool of workers. `work` may run several
 * batches of tasks, and reusing the workers saves JIT-compiling their code for each batch.
 */
async function withWorkers<T>(work: (run: RunTasks) => Promise<T>): Promise<T> {
  const runner = createTaskRunner(true);
  try {
    return await work(async (name, inputs, progress) => {
      const onProgress = progress && ((done: number) => showProgress(progress(done)));
      const results = await runner.collect(name, inputs, onProgress);
      if (progress) showProgress();
      return results;
    });
  } finally {
    runner.stop();
  }
}

export const runTasks: RunTasks = (name, inputs, progress) =>
  withWorkers((run) => run(name, inputs, progress));

// Entry point of the worker threads, which load this same bundle.
if (!isMainThread && workerData === ROLE) {
  parentPort!.on('message', (request: TaskRequest) => {
    void serveTask(TASKS, request, (reply) => parentPort!.postMessage(reply, []));
  });
}

/**
 * Computes a value that depends on the results of background tasks. `measure` asks for those
 * results by calling `need`. This function runs the tasks whose results are missing and calls
 * `measure` again, until no result is missing. It returns the value of the last call.
 */
export const computeWithTasks = <Value>(
  measure: (need: TaskResultRequester) => Value,
  progress: (done: number, total: number) => string,
): Promise<Value> =>
  withWorkers(async (run) => {
    for (const evaluate = createTaskCache(); ;) {
      const { value, next, doneCount, totalCount } = evaluate(measure);
      if (!next) return value;
      const all = await run(next.name, next.inputs, (n) => progress(doneCount + n, totalCount));
      all.forEach((results, nth) => next.record(results, nth));
    }
  });
