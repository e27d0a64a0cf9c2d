/** Defers work through a `MessageChannel`, so that it runs after pending messages and is never throttled. */
export function createLater(): (work: () => void) => void {
  const { port1, port2 } = new MessageChannel();
  let pending: (() => void) | null = null;
  port1.addEventListener('message', () => pending?.());
  port1.start();
  return (work) => {
    pending = work;
    port2.postMessage(null);
  };
}
