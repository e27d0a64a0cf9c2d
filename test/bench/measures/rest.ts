/** The processor time that a page uses while nothing happens on it. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { LinkContent } from '../../../src/formats/link/link.ts';
import { openLink, partitioned, playground, waitUntilIdle } from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { rounded } from '../timing.ts';

const RUN = partitioned(playground('mumbai', 'round', 'cp'), 5_000_000, 20_000_000);
/** Once a thread falls idle, V8 collects its garbage a few times within this time. */
const SETTLE_MS = 60_000;
const WATCH_MS = 20_000;

/** Percent of one core over all of Chromium's processes. */
async function shareOf(built: BuiltPage, more: Partial<LinkContent>): Promise<number> {
  const page = await openLink(built, { run: RUN, playhead: 10_000_000, ...more });
  await waitUntilIdle(page);
  const session = await built.browser.newBrowserCDPSession();
  const seconds = async (): Promise<number> => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  };
  await sleep(SETTLE_MS);
  const before = await seconds();
  await sleep(WATCH_MS);
  const share = (100_000 * ((await seconds()) - before)) / WATCH_MS;
  await page.close();
  return rounded(share);
}

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const alone = await shareOf(built, {});
  const sideBySide = await shareOf(built, { comparedRuns: [{ ...RUN, mode: 'ap' }] });
  return { pausedPercent: Math.max(alone, sideBySide) };
}
