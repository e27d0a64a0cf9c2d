/** Benchmark P28: the processor time that a page uses while nothing happens on it. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { LinkContent } from '../../src/formats/link/link.ts';
import { NO_CHROMIUM, withBuiltPage } from './page.ts';
import type { BuiltPage } from './page.ts';
import { openLink, partitioned, playground, waitUntilIdle } from './playground.ts';
import { measuredRow, notMeasured } from './rows.ts';
import type { BenchRow } from './rows.ts';

const RUN = partitioned(playground('mumbai', 'round', 'cp'), 5_000_000, 20_000_000);
/** Once a thread falls idle, V8 collects its garbage a few times within this time. That share is reported apart. */
const SETTLE_MS = 60_000;
const WATCH_MS = 20_000;

/** Percent of one core over all of Chromium's processes, in the first minute and after it. */
async function shareOf(built: BuiltPage, more: Partial<LinkContent>): Promise<[number, number]> {
  const page = await openLink(built, { run: RUN, playhead: 10_000_000, ...more });
  await waitUntilIdle(page);
  const session = await built.browser.newBrowserCDPSession();
  const seconds = async (): Promise<number> => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  };
  const shareOver = async (ms: number): Promise<number> => {
    const before = await seconds();
    await sleep(ms);
    return Number(((100_000 * ((await seconds()) - before)) / ms).toFixed(2));
  };
  const shares: [number, number] = [await shareOver(SETTLE_MS), await shareOver(WATCH_MS)];
  await page.close();
  return shares;
}

export async function restingShare(root: string): Promise<BenchRow> {
  const shares = await withBuiltPage(root, async (built) => ({
    alone: await shareOf(built, {}),
    sideBySide: await shareOf(built, { comparedRuns: [{ ...RUN, mode: 'ap' }] }),
  }));
  if (shares === null) return notMeasured('P28', NO_CHROMIUM);
  const [[firstMinute, alone], [firstMinuteSideBySide, sideBySide]] = [
    shares.alone,
    shares.sideBySide,
  ];
  return measuredRow('P28', Math.max(alone, sideBySide), {
    alone,
    sideBySide,
    firstMinute,
    firstMinuteSideBySide,
  });
}
