/** A fake Worker that tests control. As in browsers, the page can detect its death only by the release of its Web Lock. */
import { vi } from 'vitest';
import { holdLivenessLock } from '../../src/worker/base/lifeline.ts';

interface FakeWorkerHandle {
  readonly asked: readonly unknown[];
  readonly alive: () => boolean;
  readonly say: (message: unknown) => void;
  /** Terminates the worker, as the browser does under memory pressure. */
  readonly kill: () => void;
}

export interface Browser {
  readonly born: readonly FakeWorkerHandle[];
  /** Waits until every released lock has been granted to its next waiter. */
  readonly settle: () => Promise<void>;
}

/** Stubs Worker and navigator.locks until `vi.unstubAllGlobals` is called. */
export function openBrowser(): Browser {
  const born: FakeWorkerHandle[] = [];
  /** Lock queues by name: the holder first, then the waiters. */
  const queues = new Map<string, (() => unknown)[]>();
  const request = (name: string, hold: () => unknown): Promise<never> => {
    const queue = queues.get(name) ?? [];
    queues.set(name, queue);
    queue.push(hold);
    if (queue.length === 1) queueMicrotask(hold);
    return new Promise(() => undefined);
  };
  const free = (name: string): void => {
    const queue = queues.get(name);
    queue?.shift();
    queueMicrotask(() => queue?.[0]?.());
  };

  class BrowserWorker extends EventTarget {
    private readonly asked: unknown[] = [];
    private readonly name: string;
    private alive = true;

    constructor(_: string, { name = '' }: WorkerOptions) {
      super();
      this.name = name;
      const say = (data: unknown): void =>
        void this.dispatchEvent(new MessageEvent('message', { data }));
      holdLivenessLock({ name, postMessage: say });
      const { asked } = this;
      born.push({ asked, say, alive: () => this.alive, kill: () => this.terminate() });
    }

    postMessage(question: unknown): void {
      this.asked.push(question);
    }

    terminate(): void {
      if (this.alive) free(this.name);
      this.alive = false;
    }
  }

  vi.stubGlobal('Worker', BrowserWorker);
  vi.stubGlobal('navigator', { locks: { request } });
  vi.stubGlobal('ErrorEvent', class extends Event {});
  return { born, settle: () => new Promise((resolve) => void setTimeout(resolve)) };
}
