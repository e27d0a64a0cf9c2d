/** Times the rows of a tab of "What if?", from the press that opens it, while the run plays. */
import { SECOND } from '../../src/engine/internal.ts';
import type { Run } from '../../src/engine/internal.ts';
import type { BuiltPage } from './page.ts';
import { openLink, partitioned, waitUntilIdle } from './playground.ts';
import { median, tenths } from './timing.ts';

/** What is painted for a measured row, how many of them come first, and how many there are. */
interface Rows {
  readonly selector: string;
  readonly firstCount: number;
  readonly count: number;
}

/** The frames also cover the time after the last row, in which the rows follow the playhead. */
const WATCHED_MS = 4000;
const TIMEOUT_MS = 60_000;

const timing = ({
  selector,
  firstCount,
  count,
}: Rows): string => `void (window.timed = new Promise((resolve, reject) => {
  addEventListener('click', ({ timeStamp }) => {
    const gaps = [];
    let first, all, last;
    const look = (frame) => {
      if (last) gaps.push(frame - last);
      last = frame;
      const since = performance.now() - timeStamp;
      const rows = document.querySelectorAll('${selector}').length;
      if (rows >= ${firstCount}) first ??= since;
      if (rows === ${count}) all ??= since;
      if (!all && since > ${TIMEOUT_MS}) return reject(new Error('${selector} did not come'));
      if (!all || since < ${WATCHED_MS}) return requestAnimationFrame(look);
      resolve({ first, all, frame: gaps.sort((a, b) => a - b)[Math.floor(0.95 * gaps.length)] });
    };
    requestAnimationFrame(look);
  }, { capture: true, once: true });
}))`;

type Timing = Record<'first' | 'all' | 'frame', number>;

export async function timeRows(built: BuiltPage, whole: Run, rows: Rows): Promise<Timing> {
  const run = partitioned(whole, 40 * SECOND, 120 * SECOND);
  const timings: Timing[] = [];
  while (timings.length < 3) {
    const page = await openLink(built, { run, playhead: 60 * SECOND });
    await waitUntilIdle(page);
    await page.locator('footer').getByRole('button', { name: 'Play', exact: true }).click();
    await page.waitForTimeout(2000);
    await page.evaluate(timing(rows));
    await page.getByRole('button', { name: 'What if?' }).click();
    timings.push(await page.evaluate<Timing>('window.timed'));
    await page.close();
  }
  const middle = (name: keyof Timing): number => tenths(median(timings.map((one) => one[name])));
  return { first: middle('first'), all: middle('all'), frame: middle('frame') };
}
