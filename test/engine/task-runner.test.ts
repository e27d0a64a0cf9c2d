import { expect, test, vi } from 'vitest';
import { TaskRunner, generateTaskReplies } from '../../src/engine/task-runner.ts';
import type { TaskRequest, TaskRunnerOptions } from '../../src/engine/task-runner.ts';

const TASKS = {
  *letters(word: string) {
    if (word === '') throw new Error('no letters');
    yield* word;
  },
};

/** The workers reply when told to, even after they were closed. */
function setUp(options: Partial<TaskRunnerOptions> = {}) {
  const workers: { isOpen: boolean; finish: () => void; crash: () => void }[] = [];
  const runner = new TaskRunner<typeof TASKS>({
    maxWorkers: 2,
    openWorker: (onReply, crash) => {
      let request: TaskRequest;
      const finish = () => [...generateTaskReplies(TASKS, request)].forEach(onReply);
      const worker = { isOpen: true, finish, crash };
      workers.push(worker);
      return { send: (sent) => (request = sent), close: () => (worker.isOpen = false) };
    },
    ...options,
  });
  const listener = {
    onResult: vi.fn<() => void>(),
    onDone: vi.fn<() => void>(),
    onError: vi.fn<() => void>(),
  };
  return { runner, workers, listener, areOpen: () => workers.map(({ isOpen }) => isOpen) };
}

test('results are collected in the order of the inputs, whichever worker finishes first', async () => {
  const { runner, workers, areOpen } = setUp();
  const results = runner.collect('letters', ['ab', 'c', 'de']);
  for (const at of [1, 1, 0]) workers[at]!.finish();
  expect(await results).toEqual([['a', 'b'], ['c'], ['d', 'e']]);
  expect(await runner.collect('letters', [])).toEqual([]);
  expect(areOpen()).toEqual([false, false]);
});

test('a new job cancels the one before, whose late messages and exit are ignored', () => {
  const { runner, workers, listener, areOpen } = setUp();
  runner.start('letters', ['a'], listener);
  runner.start('letters', ['bc'], listener);
  expect(areOpen()).toEqual([false, true]);
  workers[0]!.finish();
  workers[0]!.crash();
  workers[1]!.finish();
  expect(listener.onResult.mock.calls).toEqual([
    ['b', 0, 0],
    ['c', 0, 1],
  ]);
  expect(listener.onDone).toHaveBeenCalledOnce();
  expect(listener.onError).not.toHaveBeenCalled();
});

test('a listener that stops the runner is not called again', () => {
  const { runner, workers, listener } = setUp();
  listener.onResult.mockImplementation(runner.stop);
  runner.start('letters', ['ab'], listener);
  workers[0]!.finish();
  expect(listener.onResult).toHaveBeenCalledOnce();
  expect(listener.onDone).not.toHaveBeenCalled();
});

test('a task that throws fails the job and closes every worker', async () => {
  const { runner, workers, areOpen } = setUp();
  const results = runner.collect('letters', ['a', '', 'b']);
  workers[1]!.finish();
  await expect(results).rejects.toThrow('no letters');
  expect(areOpen()).toEqual([false, false]);
});

test('a worker that cannot start fails the job, unless it was cancelled meanwhile', async () => {
  const { runner, listener } = setUp({
    openWorker: () => {
      throw new Error('blocked');
    },
  });
  runner.start('letters', ['a'], listener);
  await expect(runner.collect('letters', ['b'])).rejects.toThrow('blocked');
  expect(listener.onError).not.toHaveBeenCalled();
});

test('with keepAlive, the next job reuses the worker, and its death while idle is reported', () => {
  const { runner, workers, listener, areOpen } = setUp({ keepAlive: true });
  for (const word of ['a', 'b']) {
    runner.start('letters', [word], listener);
    workers[0]!.finish();
  }
  expect(listener.onDone).toHaveBeenCalledTimes(2);
  expect(areOpen()).toEqual([true]);
  workers[0]!.crash();
  expect(listener.onError).toHaveBeenCalledOnce();
  expect(areOpen()).toEqual([false]);
});
