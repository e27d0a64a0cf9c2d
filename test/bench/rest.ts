/** Benchmark P28: the processor time that a page uses while nothing happens on it. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { LinkContent } from '../../src/formats/link/link.ts';
import { NO_CHROMIUM, withBuiltPage } from './page.ts';
import type { BuiltPage } from './page.ts';
import { openLink, partitioned, playground, waitUntilIdle } from './playground.ts';
import { measuredRow, notMeasured } from './rows.ts';
import type { BenchRow } from './rows.ts';

const RUN = partitioned(playground('mumbai', 'round', 'cp'), 5_000_000, 20_000_000);
/** Long enough for the last crosses on the map to fade, and for V8 to collect the garbage of loading. */
const SETTLE_MS = 15_000;
const WATCH_MS = 20_000;

/** Percent of one core, over all of Chromium's processes, and so with the workers and the compositor. */
async function shareOf(built: BuiltPage, more: Partial<LinkContent>): Promise<number> {
  const page = await openLink(built, { run: RUN, playhead: 10_000_000, ...more });
  await waitUntilIdle(page);
  await sleep(SETTLE_MS);
  const session = await built.browser.newBrowserCDPSession();
  const seconds = async (): Promise<number> => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  };
  const before = await seconds();
  await sleep(WATCH_MS);
  const used = (await seconds()) - before;
  await page.close();
  return Number(((100_000 * used) / WATCH_MS).toFixed(2));
}

export async function restingShare(root: string): Promise<BenchRow> {
  const shares = await withBuiltPage(root, async (built) => ({
    alone: await shareOf(built, {}),
    sideBySide: await shareOf(built, { comparedRuns: [{ ...RUN, mode: 'ap' }] }),
  }));
  if (shares === null) return notMeasured('P28', NO_CHROMIUM);
  return measuredRow('P28', Math.max(shares.alone, shares.sideBySide), shares);
}
