/** Benchmark P30: how soon Decide shows what 3 + 3 + 3 survives, and its final advice against the release without a table. */
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DEFAULT_DECISION, FAILURE_FAMILIES } from '../../src/engine/internal.ts';
import { decisionText } from '../../src/formats/scenario/decision-file.ts';
import { checkOut } from './baseline.ts';
import { timed } from './decide.ts';
import { NO_CHROMIUM, withBuiltPage } from './page.ts';
import { measuredRow, notMeasured, tenths } from './rows.ts';
import type { BenchRow } from './rows.ts';

const WITHOUT_TABLE = '3ac960a0f';

function finalAdvice(root: string) {
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-survival-'));
  try {
    if (!checkOut(root, folder, ['package-lock.json', 'test'], WITHOUT_TABLE)) return null;
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
    const file = join(folder, 'decision.json');
    writeFileSync(file, decisionText(DEFAULT_DECISION));
    const decideIn = (tree: string) => {
      // The CLI builds itself on first launch.
      timed(tree, [['simulate', '--help']]);
      return timed(tree, [['decide', file]]);
    };
    return { baseline: decideIn(folder), today: decideIn(root) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export async function survivalTime(root: string): Promise<BenchRow> {
  const first = await withBuiltPage(root, async ({ browser, url }) => {
    const page = await browser.newPage({ serviceWorkers: 'block' });
    const began = performance.now();
    await page.goto(`${url}?decide`, { waitUntil: 'commit' });
    const lastRow = page.locator('.survival tbody button').nth(FAILURE_FAMILIES.length - 1);
    await lastRow.waitFor({ timeout: 120_000 });
    return (performance.now() - began) / 1000;
  });
  if (first === null) return notMeasured('P30', NO_CHROMIUM);
  const final = finalAdvice(root);
  if (!final) return notMeasured('P30', `needs git, tar and commit ${WITHOUT_TABLE} in this clone`);
  const { today, baseline } = final;
  const details = {
    finalSeconds: tenths(today.wall),
    baselineSeconds: tenths(baseline.wall),
    cpuSeconds: tenths(today.cpu),
    baselineCpuSeconds: tenths(baseline.cpu),
  };
  return measuredRow('P30', first, details, {
    met: today.wall <= baseline.wall,
    reason: 'the final advice comes later than without the table',
  });
}
