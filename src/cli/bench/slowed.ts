/**
 * A slower processor for the pages of a browser that the benchmark has started. Chromium's own throttling
 * slows a page's main thread and not its workers; so here the pages' processes are stopped and continued
 * every few milliseconds, all their threads alike.
 */
import type { Browser } from 'playwright';

const RUN_MS = 2;

const pass = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Windows has no signals to stop a process with. */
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
      // That of a page closed a moment ago.
    }
  }
}

/** What `work` gives while pages run for one part of the time in `factor`. */
export async function slowed<T>(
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
      await pass(RUN_MS);
      signal(renderers, 'SIGSTOP');
      ranMs += performance.now() - from;
      // Timers are late: each stop makes up for all that went before.
      await pass(Math.max(0, begun + factor * ranMs - performance.now()));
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
