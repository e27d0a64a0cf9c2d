/**
 * CPU throttling for the benchmark's browser. Chromium's own throttling does not slow workers, so the renderer
 * processes are stopped and resumed every few milliseconds instead.
 */
import type { Browser } from 'playwright';

const RUN_MS = 2;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** False on Windows: CPU throttling pauses the browser's processes with SIGSTOP, which Windows lacks. */
export const CAN_SLOW = process.platform !== 'win32';

async function renderersOf(browser: Browser): Promise<number[]> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
}

function signal(processes: readonly number[], name: 'SIGSTOP' | 'SIGCONT'): void {
  for (const id of processes) {
    try {
      process.kill(id, name);
    } catch {
      // Ignore the error: the renderer process has exited because its page just closed.
    }
  }
}

export async function withCpuThrottle<T>(
  browser: Browser,
  factor: number,
  work: () => Promise<T>,
): Promise<T> {
  if (factor === 1) return work();
  const renderers = await renderersOf(browser);
  const done = new AbortController();
  const cycle = async (): Promise<void> => {
    const begun = performance.now();
    let ranMs = 0;
    while (!done.signal.aborted) {
      const from = performance.now();
      await sleep(RUN_MS);
      signal(renderers, 'SIGSTOP');
      ranMs += performance.now() - from;
      // Pause until the elapsed time is `factor` times the running time. Using cumulative times compensates for timers
      // that fire late.
      await sleep(Math.max(0, begun + factor * ranMs - performance.now()));
      signal(renderers, 'SIGCONT');
    }
  };
  const cycling = cycle();
  try {
    return await work();
  } finally {
    done.abort();
    await cycling;
  }
}
