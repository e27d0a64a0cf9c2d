/**
 * Runs background tasks on workers. A task is a named function that takes plain data and yields
 * results.
 *
 * This file has both ends of the message protocol. `TaskRunner` runs on the calling thread and
 * assigns inputs to workers, and `serveTask` runs on a worker. The caller supplies the function
 * that starts a worker, so that both the browser and the command line can use this code.
 */
import { ProtocolError } from './protocol/custom/problem.ts';
import type { ProtocolProblem } from './protocol/custom/problem.ts';
import { loadSandboxFor } from './run/sandbox.ts';

/**
 * The task functions, by name. Inputs and results are sent between threads, so they must be plain
 * data.
 */
export type TaskTable = Readonly<Record<string, (input: never) => Iterable<unknown>>>;
export type TaskInput<Task extends TaskTable[string]> = Parameters<Task>[0];
export type TaskResult<Task extends TaskTable[string]> =
  ReturnType<Task> extends Iterable<infer Result> ? Result : never;

export interface TaskRequest {
  readonly name: string;
  readonly input: unknown;
}

export type TaskReply =
  | { readonly kind: 'result'; readonly result: unknown }
  | { readonly kind: 'finished' }
  | { readonly kind: 'failed'; readonly message: string; readonly problem?: ProtocolProblem };

const failureOf = (error: unknown): TaskReply => ({
  kind: 'failed',
  message: (error instanceof Error && error.stack) || String(error),
  ...(error instanceof ProtocolError && { problem: error.problem }),
});

/** Runs one task, and yields the messages to post back to the caller. */
export function* generateTaskReplies(
  tasks: TaskTable,
  { name, input }: TaskRequest,
): Generator<TaskReply> {
  try {
    for (const result of tasks[name]!(input as never)) yield { kind: 'result', result };
    yield { kind: 'finished' };
  } catch (error) {
    yield failureOf(error);
  }
}

/**
 * Handles a task request on a worker: runs the task and posts its replies. If the task runs a
 * user-written protocol, the sandbox for such protocols is loaded first.
 */
export async function serveTask(
  tasks: TaskTable,
  request: TaskRequest,
  post: (reply: TaskReply) => void,
): Promise<void> {
  try {
    await loadSandboxFor(request.input);
    for (const reply of generateTaskReplies(tasks, request)) post(reply);
  } catch (error) {
    post(failureOf(error));
  }
}

interface TaskWorker {
  readonly send: (request: TaskRequest) => void;
  readonly close: () => void;
}

/**
 * A function that starts a worker, and reports the worker's replies and its crash to the given
 * callbacks.
 */
export type TaskWorkerFactory = (
  onReply: (reply: TaskReply) => void,
  onCrash: (reason?: unknown) => void,
) => TaskWorker;

export interface TaskRunnerOptions {
  readonly openWorker: TaskWorkerFactory;
  readonly maxWorkers: number;
  /**
   * If true, idle workers are kept until `stop` is called. A task can then resume the simulation
   * that the previous task left on its worker.
   */
  readonly keepAlive?: boolean;
}

interface TaskListener<Result> {
  /**
   * Called with each result. The results of one input arrive in order. The results of different
   * inputs can interleave, unless there is only one worker.
   */
  readonly onResult: (result: Result, inputIndex: number, resultIndex: number) => void;
  readonly onInputDone?: (inputIndex: number) => void;
  readonly onDone?: () => void;
  /**
   * Called if a task threw, or if a worker died or could not start. The runner has already stopped
   * by then.
   */
  readonly onError: (error: Error) => void;
}

/**
 * The inputs of a job. This is an array, or an array-like object that creates each input on demand.
 * The second form suits jobs with too many inputs to store.
 */
type Inputs<Input> = Pick<readonly Input[], 'length' | 'at'>;

interface Job {
  readonly name: string;
  readonly inputs: Inputs<unknown>;
  readonly listener: TaskListener<never>;
  nextInput: number;
}

/**
 * Runs one job at a time on a pool of workers. A job runs one task for each input in a list. The
 * inputs are handed out in order, each to the first free worker.
 */
export class TaskRunner<Tasks extends TaskTable> {
  private readonly options: TaskRunnerOptions;
  private readonly busyWorkers = new Map<
    TaskWorker,
    { readonly inputIndex: number; resultCount: number }
  >();
  private readonly idleWorkers: TaskWorker[] = [];
  private job: Job | null = null;

  constructor(options: TaskRunnerOptions) {
    this.options = options;
  }

  /** Cancels the job in progress, if any, and starts a new job. */
  start<Name extends keyof Tasks & string>(
    name: Name,
    inputs: Inputs<TaskInput<Tasks[Name]>>,
    listener: TaskListener<TaskResult<Tasks[Name]>>,
  ): void {
    if (this.busyWorkers.size > 0) this.stop();
    const job = (this.job = { name, inputs, listener, nextInput: 0 });
    try {
      while (job.nextInput < Math.min(this.options.maxWorkers, inputs.length))
        this.assign(job, this.idleWorkers.pop() ?? this.startWorker());
    } catch (error) {
      // Report the error asynchronously, like any other failure, so that the caller can finish
      // setting up first.
      void Promise.resolve().then(() => this.job === job && this.fail(error));
    }
    if (inputs.length === 0) listener.onDone?.();
  }

  /**
   * Runs a job, and resolves to the results of each input, in the order of `inputs`. The promise
   * never settles if the job is cancelled.
   */
  collect<Name extends keyof Tasks & string>(
    name: Name,
    inputs: readonly TaskInput<Tasks[Name]>[],
    onProgress?: (resultCount: number) => void,
  ): Promise<TaskResult<Tasks[Name]>[][]> {
    const results = inputs.map((): TaskResult<Tasks[Name]>[] => []);
    let count = 0;
    return new Promise((resolve, reject) => {
      this.start(name, inputs, {
        onResult: (result, inputIndex) => {
          results[inputIndex]!.push(result);
          onProgress?.(++count);
        },
        onDone: () => resolve(results),
        onError: reject,
      });
    });
  }

  /** Terminates the workers at once. The listener is not called again. */
  readonly stop = (): void => {
    const workers = [...this.busyWorkers.keys(), ...this.idleWorkers.splice(0)];
    this.busyWorkers.clear();
    this.job = null;
    for (const worker of workers) worker.close();
  };

  private startWorker(): TaskWorker {
    const worker = this.options.openWorker(
      (reply) => this.receive(worker, reply),
      (reason) => {
        if (this.busyWorkers.has(worker) || this.idleWorkers.includes(worker)) this.fail(reason);
      },
    );
    return worker;
  }

  private assign(job: Job, worker: TaskWorker): void {
    const inputIndex = job.nextInput++;
    this.busyWorkers.set(worker, { inputIndex, resultCount: 0 });
    worker.send({ name: job.name, input: job.inputs.at(inputIndex) });
  }

  private receive(worker: TaskWorker, reply: TaskReply): void {
    const { job } = this;
    const task = this.busyWorkers.get(worker);
    // Ignore a message from a worker that has been closed. Its last messages may still arrive.
    if (!job || !task) return;
    if (reply.kind === 'finished') job.listener.onInputDone?.(task.inputIndex);
    if (reply.kind === 'result')
      job.listener.onResult(reply.result as never, task.inputIndex, task.resultCount++);
    else if (reply.kind === 'failed')
      this.fail(reply.problem ? new ProtocolError(reply.problem) : new Error(reply.message));
    else if (job.nextInput < job.inputs.length) this.assign(job, worker);
    else {
      this.busyWorkers.delete(worker);
      if (this.options.keepAlive) this.idleWorkers.push(worker);
      else worker.close();
      if (this.busyWorkers.size === 0) job.listener.onDone?.();
    }
  }

  private fail(reason: unknown): void {
    const { job } = this;
    this.stop();
    job?.listener.onError(reason instanceof Error ? reason : new Error('a worker died'));
  }
}
