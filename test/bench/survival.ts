/** Benchmark P30: how soon the page shows a table and advice for 3 + 3 + 3, and the final advice against a baseline. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEFAULT_DECISION, FAILURE_FAMILIES } from '../../src/engine/internal.ts';
import { needsCommit, withCheckedOut } from './baseline.ts';
import { timed } from './decide.ts';
import { NO_CHROMIUM, withBuiltPage } from './page.ts';
import type { BuiltPage } from './page.ts';
import { atMost, measuredRow, notMeasured, tenths } from './rows.ts';
import type { BenchRow } from './rows.ts';

const BASELINE = '268cdc7ab';
const FIRST_ADVICE_SECONDS = 20;
const WAIT_MAX_MS = 600_000;

const TABLE = `document.querySelectorAll('.survival tr:has(button)').length === ${FAILURE_FAMILIES.length}`;
const ADVICE = `document.querySelector('.survival h3')?.textContent.startsWith('Choose')`;
const FINAL = `document.querySelector('.grid-progress [aria-disabled=true]') !== null`;

/** The seconds from opening the page until each expression holds, in turn. */
async function secondsUntil({ browser, url }: BuiltPage, expressions: readonly string[]) {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  const began = performance.now();
  await page.goto(`${url}?decide`, { waitUntil: 'commit' });
  const seconds: number[] = [];
  for (const expression of expressions) {
    // A locator looks only twice a second.
    while (!(await page.evaluate(expression))) {
      if (performance.now() - began > WAIT_MAX_MS) throw new Error(`never true: ${expression}`);
      await page.waitForTimeout(100);
    }
    seconds.push(tenths((performance.now() - began) / 1000));
  }
  return seconds;
}

const finalAdvice = (root: string) =>
  withCheckedOut(root, BASELINE, async (folder) => {
    const file = join(folder, 'decision.json');
    writeFileSync(file, JSON.stringify({ ...DEFAULT_DECISION, prices: {} }));
    const decideIn = (tree: string) => {
      // The CLI builds itself on first launch.
      timed(tree, [['simulate', '--help']]);
      return timed(tree, [['decide', file]]);
    };
    const page = await withBuiltPage(folder, (built) => secondsUntil(built, [FINAL]));
    return { baselinePage: page![0]!, baseline: decideIn(folder), today: decideIn(root) };
  });

export async function survivalTime(root: string): Promise<BenchRow> {
  const shown = await withBuiltPage(root, (page) => secondsUntil(page, [TABLE, ADVICE, FINAL]));
  if (shown === null) return notMeasured('P30', NO_CHROMIUM);
  const final = await finalAdvice(root);
  if (!final) return notMeasured('P30', needsCommit(BASELINE));
  const { today, baseline, baselinePage } = final;
  const details = {
    firstAdviceSeconds: shown[1]!,
    pageFinalSeconds: shown[2]!,
    baselinePageSeconds: baselinePage,
    finalSeconds: tenths(today.wall),
    baselineSeconds: tenths(baseline.wall),
    cpuSeconds: tenths(today.cpu),
    baselineCpuSeconds: tenths(baseline.cpu),
  };
  return measuredRow(
    'P30',
    shown[0]!,
    details,
    atMost(details, {
      firstAdviceSeconds: FIRST_ADVICE_SECONDS,
      pageFinalSeconds: baselinePage,
      finalSeconds: details.baselineSeconds,
    }),
  );
}
