/** Benchmark P22: from a press on a system's card until its question, map and mechanism view are painted. */
import { BUILT_IN_SYSTEMS } from '../../src/content/systems/index.ts';
import { NO_CHROMIUM, withBuiltPage } from './page.ts';
import type { BuiltPage } from './page.ts';
import { timeNextClick } from './playground.ts';
import { measuredRow, notMeasured } from './rows.ts';
import type { BenchRow } from './rows.ts';

const OPENED = '.stage:not([data-blank]):has(.story-next):has(.map-sign) .mechanism > *';

/** Each system gets a page with an empty cache, so that none gains from the one before. */
async function timeOpening({ browser, url }: BuiltPage, name: string): Promise<number> {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.goto(new URL('?systems', url).href, { waitUntil: 'networkidle' });
  await page.evaluate(timeNextClick(OPENED));
  await page.locator(`[data-system="${name}"]`).first().click();
  const ms = await page.evaluate<number>('window.opened');
  await page.close();
  return Math.round(ms);
}

async function measure(built: BuiltPage): Promise<BenchRow> {
  const times: Record<string, number> = {};
  for (const { scenario } of BUILT_IN_SYSTEMS)
    times[scenario.name] = await timeOpening(built, scenario.name);
  return measuredRow('P22', Math.max(...Object.values(times)), times);
}

export async function systemOpeningTime(root: string): Promise<BenchRow> {
  return (await withBuiltPage(root, measure)) ?? notMeasured('P22', NO_CHROMIUM);
}
