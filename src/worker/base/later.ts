/**
 * Returns a function that schedules `work` as a new task, replacing any work that is still
 * scheduled. It uses a `MessageChannel`, so the work runs after pending messages and, unlike a
 * timer, is never throttled.
 */
export function createMacrotaskScheduler(): (work: () => void) => void {
  const { port1, port2 } = new MessageChannel();
  let pending: (() => void) | null = null;
  port1.addEventListener('message', () => pending?.());
  port1.start();
  return (work) => {
    pending = work;
    port2.postMessage(null);
  };
}
