import type { Page } from '@playwright/test';
import { reach } from './steps/controls.ts';
import { CATALOGUES, sampleLanguage } from './steps/languages.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';
import { sample } from '../tiers.ts';

/** Returns the bottom bar's controls that overlap the timeline slider's touch area or extend off screen. */
const misplaced = (page: Page): Promise<string[]> =>
  page.locator('footer.bar').evaluate((bar) => {
    const edge = document.querySelector('[role=slider]')!.getBoundingClientRect();
    return [...bar.querySelectorAll(':is(button, select):not(.dropdown-list *, .run-line *)')]
      .filter((control) => {
        const box = control.getBoundingClientRect();
        const overlaps = box.left < edge.right && box.right > edge.left && box.top < edge.bottom;
        return overlaps || box.right > innerWidth || box.bottom > innerHeight;
      })
      .map((control) => control.outerHTML.slice(0, 100));
  });

for (const [width, height, tallest] of sample(
  [
    [1280, 720, 84],
    [360, 640, 58],
  ] as const,
  ([width]) => width === 1280,
)) {
  for (const language of sampleLanguage('en')) {
    const size = `${width}x${height}, ${language}`;
    // CI covers this in test/e2e/every-size.spec.ts ("the playground, the side-by-side view and every panel fit").
    test(`the bottom bar’s controls fit on screen, clear of the timeline slider: ${size} @prove`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      const visit = await on.freePlay(page, { traffic: true, language });
      await expect(await reach(visit, 'traffic')).toHaveValue('relatives');
      await expect(page.getByRole('slider')).toBeVisible();
      expect(await misplaced(page)).toEqual([]);
      await (await reach(visit, 'traffic')).selectOption('off');
      await expect(await reach(visit, 'traffic')).toHaveValue('off');
      await page.keyboard.press('q');
      await expect(await reach(visit, 'speed')).toContainText(
        CATALOGUES[language].speed.slowMotion,
      );
      expect((await page.locator('footer.bar').boundingBox())?.height).toBeLessThanOrEqual(tallest);
      const line = page.locator('.time-line[tabindex]').first();
      const before = await line.boundingBox();
      await on.openMenu(visit, language);
      await expect(on.panel(visit)).toBeVisible();
      expect(await line.boundingBox(), 'Settings leaves the timeline in place').toEqual(before);
      expect(await misplaced(page)).toEqual([]);
    });
  }
}
