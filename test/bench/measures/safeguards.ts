/** From a press on the Safeguards tab until it has every row, in the slowest mode. */
import { SWITCHABLE_MODES, SECOND } from '../../../src/engine/internal.ts';
import { en as sheet } from '../../../src/playground/what-if/quorums/text/en.ts';
import { en as words } from '../../../src/ui/text/en.ts';
import { openLink, partitioned, playground, timeNextClick, waitUntilIdle } from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';
import { tenths } from '../timing.ts';

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const seconds: Record<string, number> = {};
  for (const mode of SWITCHABLE_MODES) {
    // With a fault, so that there is harm to confirm on other seeds.
    const run = partitioned(playground('mumbai', 'round', mode), 20 * SECOND, 40 * SECOND);
    const page = await openLink(built, { run, playhead: 60 * SECOND });
    await waitUntilIdle(page);
    await page.getByRole('button', { name: words.mode.settings }).click();
    await page.evaluate(timeNextClick('.safeguards[aria-busy="false"]'));
    await page.getByRole('tab', { name: sheet.whatIf.tabs.safeguards }).click();
    seconds[`${mode}Seconds`] = tenths((await page.evaluate<number>('window.opened')) / 1000);
    await page.close();
  }
  return { safeguardsSeconds: Math.max(...Object.values(seconds)) };
}
