/** A shared link's story, from the press to its first step and to its last. */
import type { Page } from 'playwright';
import { SECOND } from '../../../src/engine/internal.ts';
import { en as text } from '../../../src/playground/share/story/text/en.ts';
import {
  PAGE_TIMEOUT_MS,
  openLink,
  partitioned,
  playground,
  timeNextClick,
  waitUntilIdle,
} from '../playground.ts';
import type { MapName } from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { tenths } from '../timing.ts';

const RESULT = '.told-headline';

/** Lets each step play out, and goes on as soon as it has ended. */
async function watch(page: Page): Promise<void> {
  for (let step = 1; ; step++) {
    const heading = page.locator('.link-story .story-heading', { hasText: `Step ${step} of` });
    await heading.waitFor({ timeout: PAGE_TIMEOUT_MS });
    await page.locator(RESULT).waitFor({ timeout: PAGE_TIMEOUT_MS });
    if ((await heading.textContent())!.includes(`of ${step}`)) return;
    await page.locator('.story-next', { hasNotText: text.skip }).click();
  }
}

/** A partition, its repair and another partition make the most steps that a story has. */
async function timeStory(built: BuiltPage, map: MapName, seconds: number) {
  const once = partitioned(playground(map, 'round', 'ap'), 10 * SECOND, 30 * SECOND);
  const again = { ...once.interventions[0]!, at: 45 * SECOND };
  const run = { ...once, interventions: [...once.interventions, again] };
  const page = await openLink(built, { run, playhead: seconds * SECOND });
  await waitUntilIdle(page);
  const button = page.locator('.lent-play');
  await button.hover();
  await page.evaluate(
    timeNextClick(
      `.stage:has(${RESULT}) .run-hash:not([value="${await page.locator('.run-hash').getAttribute('value')}"], [value=""])`,
    ),
  );
  const start = performance.now();
  await button.click();
  const firstMs = await page.evaluate<number>('window.opened');
  await watch(page);
  const wholeMs = performance.now() - start;
  await page.close();
  return { firstMs, wholeMs };
}

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const minutes = [await timeStory(built, 'mumbai', 60), await timeStory(built, 'india', 60)];
  const long = await timeStory(built, 'mumbai', 600);
  return {
    firstStepMs: tenths(Math.max(...minutes.map((minute) => minute.firstMs))),
    allStepsSeconds: tenths(Math.max(...[...minutes, long].map((one) => one.wholeMs)) / 1000),
  };
}
