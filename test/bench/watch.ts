import type { Page } from 'playwright';

export interface PageProfile {
  readonly frameIntervalsMs: readonly number[];
  /** Durations of the main-thread tasks that took over 50 ms. */
  readonly longTasksMs: readonly number[];
  readonly mainThreadMsPerFrame: number;
  readonly reactCommits: number;
}

/** Init script that counts React commits through the DevTools hook. Must run before the page loads. */
export const COUNT_COMMITS = `window.commits = 0;
    window.__REACT_DEVTOOLS_GLOBAL_HOOK__ = {
      supportsFiber: true,
      inject: () => 1,
      onCommitFiberRoot: () => void window.commits++,
      onCommitFiberUnmount: () => undefined,
      onPostCommitFiberRoot: () => undefined,
    };`;

/** Polls `expression` until it is truthy, or gives null after `timeoutMs`. The page's CSP forbids `waitForFunction`. */
export function pollPage(page: Page, expression: string, timeoutMs: number): Promise<unknown> {
  return page.evaluate(`new Promise((resolve) => {
    const end = performance.now() + ${timeoutMs};
    const look = () => {
      const found = ${expression};
      if (found || performance.now() > end) resolve(found || null);
      else requestAnimationFrame(look);
    };
    look();
  })`);
}

const WATCH_MAX_MS = 300_000;

/**
 * Profiles the page for `seconds`, and then until the expression `until` holds. The page must have been opened with
 * `COUNT_COMMITS`.
 */
export async function watch(page: Page, seconds: number, until = 'true'): Promise<PageProfile> {
  await page.evaluate(watchFor(1));
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const busy = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0);
  };
  const before = await busy();
  const seen = await page.evaluate<Omit<PageProfile, 'mainThreadMsPerFrame'>>(
    watchFor(seconds, until),
  );
  const mainThreadMsPerFrame =
    ((await busy()) - before) / Math.max(1, seen.frameIntervalsMs.length);
  await session.detach();
  return { ...seen, mainThreadMsPerFrame };
}

const watchFor = (seconds: number, until = 'true'): string => `new Promise((resolve, reject) => {
  const gaps = [];
  const tasks = [];
  const observer = new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) tasks.push(duration);
  });
  observer.observe({ entryTypes: ['longtask'] });
  const before = window.commits;
  const begin = performance.now();
  let last = begin;
  const frame = (now) => {
    gaps.push(now - last);
    last = now;
    const ms = now - begin;
    if (ms > ${WATCH_MAX_MS}) return reject(new Error('the page did not keep showing the run'));
    if (ms < ${seconds * 1000} || !(${until})) return requestAnimationFrame(frame);
    observer.disconnect();
    const reactCommits = (1000 * (window.commits - before)) / ms;
    resolve({ frameIntervalsMs: gaps.slice(1), longTasksMs: tasks, reactCommits });
  };
  requestAnimationFrame(frame);
})`;

/** The frame interval at quantile `share` (0 to 1), in ms. */
export function gapAt({ frameIntervalsMs }: PageProfile, share: number): number {
  return (
    frameIntervalsMs.toSorted((a, b) => a - b)[Math.ceil(share * frameIntervalsMs.length) - 1] ?? 0
  );
}
