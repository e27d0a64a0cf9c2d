/**
 * Detects that a worker was killed, for which browsers fire no event. The worker holds a Web Lock
 * for its whole life, and the page requests the same lock. The page gets the lock only when the
 * worker has died. Without Web Locks, only a timeout detects a dead worker.
 */

/** A worker posts this message once it holds its Web Lock. The page's other listeners never receive it. */
const HELD = 'held';

/** Returns a random lock name, because lock names are shared by all tabs. */
export const newLivenessLockName = (): string => `cap-local ${Math.random()}`;

/** Holds a Web Lock until the worker dies, so that the page can detect its death. Call in the worker at startup. */
export function holdLivenessLock(
  worker: Pick<Worker, 'postMessage'> & { readonly name: string },
): void {
  const held = navigator.locks?.request(worker.name, () => {
    worker.postMessage(HELD, []);
    return new Promise<never>(() => undefined);
  });
  held?.catch(() => undefined);
}

const closed = new WeakSet<Worker>();

/** Terminates a worker from the page, and suppresses any further events from it. */
export function closeWorker(worker: Worker): void {
  closed.add(worker);
  worker.terminate();
}

/**
 * Dispatches an `error` event on `worker` when the worker dies. Call in the page, with the name of
 * the worker's lock.
 */
export function watchLivenessLock(worker: Worker, name: string): void {
  // Ignore events from a worker that was closed on purpose, or its exit would look like a crash.
  const suppressIfClosed = (event: Event): void => {
    if (closed.has(worker)) event.stopImmediatePropagation();
  };
  worker.addEventListener('message', suppressIfClosed);
  worker.addEventListener('error', suppressIfClosed);
  worker.addEventListener('message', (event) => {
    if (event.data !== HELD) return;
    event.stopImmediatePropagation();
    const released = navigator.locks.request(name, () => {
      worker.dispatchEvent(new ErrorEvent('error', { message: 'the worker is gone' }));
    });
    released.catch(() => undefined);
  });
}
