/** From the navigation to the first painted lane of the recorded databases. */
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { median } from '../timing.ts';

const VISITS = 3;

/** The page's own clock starts with the navigation. A task that is queued in a frame's callback runs after its paint. */
const TIME_FIRST_LANE = `window.painted = new Promise((resolve) => {
  const look = () => document.querySelector('.time-lane > *') ? setTimeout(() => resolve(performance.now())) : requestAnimationFrame(look);
  look();
})`;

export async function measurePage({ browser, url }: BuiltPage): Promise<Figures> {
  const times: number[] = [];
  for (let visit = 0; visit < VISITS; visit++) {
    const page = await browser.newPage({ serviceWorkers: 'block' });
    await page.addInitScript(TIME_FIRST_LANE);
    await page.goto(`${url}?databases`, { waitUntil: 'commit' });
    times.push(await page.evaluate<number>('window.painted'));
    await page.close();
  }
  return { databasesMs: Math.round(median(times)) };
}
