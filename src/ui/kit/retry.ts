const FIRST_WAIT_MS = 500;
const LONGEST_WAIT_MS = 30_000;

/**
 * Calls `attempt` until it succeeds. After a failure, it retries after a delay that doubles each
 * time, or as soon as the device comes back online. Returns a function that cancels the retries.
 */
export function retryWithBackoff(attempt: () => Promise<unknown>): () => void {
  let wait = FIRST_WAIT_MS;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isStopped = false;
  function cancelWait(): void {
    clearTimeout(timer);
    removeEventListener('online', run);
  }
  function run(): void {
    cancelWait();
    attempt().catch(() => {
      if (isStopped) return;
      timer = setTimeout(run, wait);
      wait = Math.min(2 * wait, LONGEST_WAIT_MS);
      addEventListener('online', run);
    });
  }
  run();
  return () => {
    isStopped = true;
    cancelWait();
  };
}
