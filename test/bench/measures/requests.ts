/** Opening Inspect's diagram, and opening and scrolling its list of requests, after five minutes of heavy traffic. */
import { SECOND } from '../../../src/engine/internal.ts';
import { openLink, playground, timeNextClick, waitUntilIdle } from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { tenths } from '../timing.ts';
import { COUNT_COMMITS, gapAt, watch } from '../watch.ts';

const SCROLL_SECONDS = 4;
const PIXELS_A_FRAME = 60;

/** Scrolls upwards for good, and counts the frames in which the list has no rows. */
const SCROLL = `{
  const table = document.querySelector('.request-table');
  window.blankFrames = 0;
  const step = () => {
    if (!table.querySelector('td')) window.blankFrames++;
    table.scrollBy(0, -${PIXELS_A_FRAME});
    requestAnimationFrame(step);
  };
  step();
}`;

export async function measurePage(built: BuiltPage): Promise<Figures> {
  // Without a fault the window is the whole run, so every request is listed.
  const link = { run: playground('mumbai', 'heavy', 'ap'), playhead: 300 * SECOND };
  const page = await openLink(built, link, COUNT_COMMITS);
  await waitUntilIdle(page);
  await page.evaluate(timeNextClick('.diagram-request'));
  await page.getByRole('button', { name: 'Inspect' }).click();
  const diagramMs = Math.round(await page.evaluate<number>('window.opened'));
  await waitUntilIdle(page);
  await page.evaluate(timeNextClick('.request-table td'));
  await page.getByRole('tab', { name: 'Requests', exact: true }).click();
  const openMs = Math.round(await page.evaluate<number>('window.opened'));
  await page.evaluate(SCROLL);
  const scrolled = await watch(page, SCROLL_SECONDS);
  return {
    diagramMs,
    openMs,
    scrollP95Ms: tenths(gapAt(scrolled, 0.95)),
    blankFrames: await page.evaluate<number>('window.blankFrames'),
  };
}
