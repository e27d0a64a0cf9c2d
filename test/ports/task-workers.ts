import { beforeAll, vi } from 'vitest';
import { generateTaskReplies } from '../../src/engine/task-runner.ts';
import type {
  TaskWorkerFactory,
  TaskReply,
  TaskRequest,
  TaskTable,
} from '../../src/engine/task-runner.ts';
import { TASK_LOADERS } from '../../src/entries/tasks.ts';
import type { TaskLoader } from '../../src/worker/tasks/task-loaders.ts';

const loaders = new Set<TaskLoader>(Object.values(TASK_LOADERS));
const tableCreators = await Promise.all([...loaders].map((load) => load()));
const createTasks = (): TaskTable => Object.assign({}, ...tableCreators.map((create) => create()));

/** Runs the page's tasks on this thread, and only when the test asks. Tasks named in `ignored` get no reply. */
export function fakeTaskWorkers(ignored: readonly string[] = []) {
  const requests: TaskRequest[] = [];
  const replies: TaskReply[] = [];
  const pending = new Map<(reply: TaskReply) => void, Iterator<TaskReply>>();
  let closed = 0;
  const open: TaskWorkerFactory = (onReply) => {
    const tasks = createTasks();
    return {
      send: (request) => {
        requests.push(request);
        if (!ignored.includes(request.name))
          pending.set(onReply, generateTaskReplies(tasks, structuredClone(request)));
      },
      close: () => {
        closed++;
        pending.delete(onReply);
      },
    };
  };
  /** Delivers the oldest request's next message. */
  const step = (): void => {
    const [onReply, messages] = [...pending][0]!;
    const reply: TaskReply = structuredClone(messages.next().value);
    if (reply.kind !== 'result') pending.delete(onReply);
    replies.push(reply);
    onReply(reply);
  };
  const work = (): void => {
    while (pending.size > 0) step();
  };
  return { open, step, work, requests, replies, closed: () => closed, pending: () => pending.size };
}

/** Rechecking an answer with other seeds costs twenty runs, so it is left out unless `withSeeds` is set. */
export const fakeLessonWorkers = (withSeeds = false) =>
  fakeTaskWorkers(withSeeds ? [] : ['lessonSeeds']);

/** A worker that answers by itself, once the caller has returned. */
export const openEagerWorker: TaskWorkerFactory = (...listeners) => {
  const workers = fakeTaskWorkers();
  const { send, close } = workers.open(...listeners);
  return {
    send(request) {
      send(request);
      queueMicrotask(workers.work);
    },
    close,
  };
};

/** Makes `open` the task workers that the page starts, in the tests of this file. Other workers never answer. */
export function stubTaskWorkers(open: TaskWorkerFactory = openEagerWorker): void {
  class FakeWorker extends EventTarget {
    private readonly worker: ReturnType<TaskWorkerFactory> | undefined;

    constructor(_: string, { name = '' }: WorkerOptions) {
      super();
      const reply = (data: TaskReply) => this.dispatchEvent(new MessageEvent('message', { data }));
      if (name.startsWith('tasks')) this.worker = open(reply, () => undefined);
    }

    postMessage(request: TaskRequest): void {
      this.worker?.send(request);
    }

    terminate(): void {
      this.worker?.close();
    }
  }
  beforeAll(() => {
    vi.stubGlobal('Worker', FakeWorker);
    return () => void vi.unstubAllGlobals();
  });
}
