/** From a pointer's move over a dial of the essay until its picture is painted. */
import type { Page } from 'playwright';
import { CAN_SLOW, withCpuThrottle } from '../cpu-throttle.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { tenths } from '../timing.ts';

const MOVES = 30;

/** A task that is queued in a frame's callback runs after that frame's paint. */
const TIME_NEXT_MOVE = `void (window.moved = new Promise((resolve, reject) => {
  let start;
  setTimeout(reject, 10_000, new Error('the dial stayed at ' + document.activeElement.ariaValueText));
  addEventListener('pointermove', (event) => (start = event.timeStamp), { once: true, capture: true });
  new MutationObserver((_, observer) => {
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - start)));
  }).observe(document.activeElement, { attributeFilter: ['aria-valuetext'] });
}))`;

/** The p95 of the slowest slider. Every move crosses the middle, so that it changes the value. */
async function slowest(page: Page): Promise<number> {
  let worst = 0;
  for (const slider of await page.getByRole('slider').all()) {
    await slider.scrollIntoViewIfNeeded();
    const { x, y, width, height } = (await slider.boundingBox())!;
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    const times: number[] = [];
    for (let move = 0; move < MOVES; move++) {
      await page.evaluate(TIME_NEXT_MOVE);
      const offset = (move % 2 ? 1 : -1) * (0.15 + (0.3 * move) / MOVES);
      await page.mouse.move(x + width * (0.5 + offset), y + height / 2);
      times.push(await page.evaluate<number>('window.moved'));
    }
    await page.mouse.up();
    worst = Math.max(worst, times.toSorted((a, b) => a - b)[Math.floor(0.95 * MOVES)]!);
  }
  return tenths(worst);
}

export async function measurePage({ browser, url }: BuiltPage): Promise<Figures> {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.goto(`${url}cap/`);
  let longestWakeMs = 0;
  for (const figure of await page.locator('.essay section > figure').all()) {
    const start = performance.now();
    await figure.hover();
    await figure.locator('.essay-still').first().waitFor({ state: 'detached' });
    longestWakeMs = Math.max(longestWakeMs, Math.round(performance.now() - start));
  }
  const moveP95Ms = await slowest(page);
  const slowedMoveP95Ms = CAN_SLOW ? await withCpuThrottle(browser, 4, () => slowest(page)) : null;
  return { moveP95Ms, slowedMoveP95Ms, longestWakeMs };
}
