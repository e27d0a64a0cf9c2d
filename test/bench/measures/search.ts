/** From a key in the search until its results are painted, with all three languages indexed. */
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { tenths } from '../timing.ts';

const QUESTIONS = [
  'is a failed quorum write rolled back',
  'what happens to a commited entry if the leader crashes before it tells its folowers',
  'network kat jaye toh payment ka kya hoga',
];

/** React renders within the input event, and a task that is queued in a frame's callback runs after its paint. */
const TIME_NEXT_KEY = `void (window.painted = new Promise((resolve) => {
  let start;
  addEventListener('keydown', (event) => (start = event.timeStamp), { once: true, capture: true });
  addEventListener('input', () => requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - start))), { once: true });
}))`;

/**
 * Times the first result's paint from the start of the navigation. This runs in the page, because
 * Playwright's own waiting looks only every 100 to 500 ms.
 */
const TIME_FIRST_RESULTS = `window.firstResults = new Promise((resolve) => {
  const look = () => {
    if (document.querySelector('.ask-result')) setTimeout(() => resolve(performance.now()));
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
})`;

export async function measurePage({ browser, url }: BuiltPage): Promise<Figures> {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.addInitScript(TIME_FIRST_RESULTS);
  await page.goto(`${url}?ask=quorum`);
  await page.locator('.ask-result').first().waitFor();
  const firstResultsMs = Math.round(await page.evaluate<number>('window.firstResults'));
  await page.locator('.ask-field[data-languages="3"]').waitFor();
  const times: number[] = [];
  for (const question of QUESTIONS) {
    await page.getByRole('searchbox').selectText();
    for (const key of question) {
      await page.evaluate(TIME_NEXT_KEY);
      await page.keyboard.press(key);
      times.push(await page.evaluate<number>('window.painted'));
    }
  }
  times.sort((a, b) => a - b);
  const p95 = times[Math.floor(0.95 * times.length)]!;
  return { keyP95Ms: tenths(p95), firstResultsMs };
}
