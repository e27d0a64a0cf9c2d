import { SECOND, partition, pay } from '../engine/runs.ts';
import { ISLAND_CITY, openRun, runOf } from './run-by-link.ts';
import { wordsAndControls } from './steps/budget.ts';
import { expect, test } from './steps/test.ts';
import { PLAYGROUND } from '../limits.ts';

const [CUT, REPAIR] = partition(ISLAND_CITY, 4 * SECOND, 14 * SECOND);
const CUT_OFF = [CUT!, pay(8 * SECOND, 'asha', 100), pay(9 * SECOND, 'ravi', 300)];
const MOMENTS = [
  ['cut off', CUT_OFF, 13 * SECOND],
  ['repaired', [...CUT_OFF, REPAIR!], 18 * SECOND],
] as const;

for (const { width, height, words: mostWords, controls: mostControls } of PLAYGROUND) {
  test(`the playground shows at most ${mostWords} words and ${mostControls} controls at ${width}x${height}`, async ({
    page,
  }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    for (const mode of ['cp', 'ap'] as const)
      for (const [name, interventions, time] of MOMENTS) {
        const settings = [{ path: 'traffic', value: 'relatives' }];
        await page.goto('about:blank');
        await openRun(page, runOf(mode, { settings, interventions: [...interventions] }), time);
        // The sum is the last thing to appear.
        await expect(page.getByText(/true balance/).first()).toBeAttached();
        await expect(page.getByRole('slider')).toBeVisible();
        const { words, controls } = await wordsAndControls(page);
        console.log(
          `${width}x${height}, ${mode}, ${name}: ${words.length} words, ${controls.length} controls`,
        );
        expect(words).toEqual(expect.arrayContaining(['Availability', 'Consistency', 'Worli']));
        expect.soft(words.length, words.join(' ')).toBeLessThanOrEqual(mostWords);
        expect.soft(controls.length, controls.join(' | ')).toBeLessThanOrEqual(mostControls);
      }
  });
}
