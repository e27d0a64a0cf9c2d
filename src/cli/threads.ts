/** Spreads numbered runs over one thread per core. Results do not depend on thread scheduling. */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';

/** One thread's work: the run indices `first`, `first + step`, ... up to but excluding `count`. */
interface Share<Input> {
  readonly role: string;
  readonly input: Input;
  readonly count: number;
  readonly first: number;
  readonly step: number;
}

/**
 * Returns a function that runs `work` on worker threads and collects the results in order. Call `onThreads` at the end
 * of your module: a worker loads the same module, and this call then runs `work` at once.
 */
export function onThreads<Input, Result>(
  role: string,
  work: (input: Input, index: number) => Result,
) {
  const own = workerData as Share<Input> | null;
  if (!isMainThread && own?.role === role) {
    for (let index = own.first; index < own.count; index += own.step) {
      parentPort!.postMessage([index, work(own.input, index)], []);
    }
  }

  return async (
    input: Input,
    count: number,
    hear?: (result: Result, index: number) => boolean | void,
  ): Promise<Result[]> => {
    const results: Result[] = [];
    const step = Math.min(availableParallelism(), count);
    const runShare = (first: number) =>
      new Promise<void>((resolve, reject) => {
        const share: Share<Input> = { role, input, count, first, step };
        const worker = new Worker(fileURLToPath(import.meta.url), { workerData: share });
        let stopped = false;
        worker.on('message', ([index, result]: [number, Result]) => {
          if (stopped) return;
          results[index] = result;
          stopped = hear?.(result, index) === true;
          if (stopped) void worker.terminate();
        });
        worker.on('error', reject).on('exit', (code) => {
          if (code === 0 || stopped) resolve();
          else reject(new Error(`a worker ended with code ${code}`));
        });
      });
    await Promise.all(Array.from({ length: step }, (_, first) => runShare(first)));
    return results;
  };
}
