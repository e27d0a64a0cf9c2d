/** A worker pool: assigns tasks in order, each to the first free worker. */
import type { TaskAnswer, TaskInput, TaskListener, TaskName, TaskQuestion } from './tasks.ts';

export type OpenTaskWorker = (
  hear: (answer: TaskAnswer) => void,
  died: (reason?: unknown) => void,
) => { readonly ask: (question: TaskQuestion) => void; readonly close: () => void };

export interface TaskPool {
  /** True once every task has finished, false after `stop`. Rejects if a task throws or a worker dies. */
  readonly finished: Promise<boolean>;
  /** Terminates the workers at once. No further results are delivered. */
  readonly stop: () => void;
}

export function startPool<Name extends TaskName>(
  { open, cores }: { readonly open: OpenTaskWorker; readonly cores: number },
  name: Name,
  inputs: readonly TaskInput<Name>[],
  hear: TaskListener<Name>,
): TaskPool {
  const workers = new Set<ReturnType<OpenTaskWorker>>();
  let stop!: () => void;
  const finished = new Promise<boolean>((resolve, reject) => {
    let next = 0;
    const closeAll = (): void => {
      for (const worker of workers) worker.close();
      workers.clear();
    };
    stop = () => {
      closeAll();
      resolve(false);
    };
    const fail = (reason: unknown): void => {
      closeAll();
      reject(reason instanceof Error ? reason : new Error('a worker died'));
    };
    const employ = (): void => {
      let task = 0;
      const worker = open(
        (answer) => {
          // A closed worker's last message may still arrive.
          if (!workers.has(worker)) return;
          if (answer.kind === 'result') hear(answer.result as never, task, answer.nth);
          else if (answer.kind === 'failed') fail(new Error(answer.message));
          else assign();
        },
        (reason) => workers.has(worker) && fail(reason),
      );
      const assign = (): void => {
        task = next++;
        if (task < inputs.length) return worker.ask({ kind: 'task', name, input: inputs[task] });
        worker.close();
        workers.delete(worker);
        if (workers.size === 0) resolve(true);
      };
      workers.add(worker);
      assign();
    };
    try {
      for (let i = 0; i < Math.min(cores, inputs.length); i++) employ();
    } catch (error) {
      fail(error);
    }
    if (inputs.length === 0) resolve(true);
  });
  return { finished, stop };
}
