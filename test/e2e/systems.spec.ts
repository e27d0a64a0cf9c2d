/** From the end card to another system, and what there is to try with it. */
import { en as says } from '../../src/words/gallery/en.ts';
import { says as trains } from '../../src/words/systems/trains.ts';
import { hurryTo } from './steps/hurry.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';

test('a phone is led from the end card to the station boards, and shown a board that waits @touch @prove', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  const visit = await on.visit(page);
  await hurryTo(page, 'end');
  const fetched = page.waitForResponse(/\/system-panel-[^/]*\.js/);
  await on.button(visit, visit.words.doors.systems).click();
  const gallery = page.getByRole('dialog', { name: says.title });
  // What a system needs comes while the gallery is read.
  await fetched;
  await gallery.getByRole('button', { name: new RegExp(trains.en.name) }).click();
  await expect(gallery).toHaveCount(0);
  await expect(on.cable(visit, 'harbour', false)).toHaveCount(0);
  // One tap from the map.
  await on.button(visit, says.ofSystem(trains.en)).click();
  const panel = page.getByRole('dialog', { name: trains.en.name });
  const { title } = trains.en.gallery!.tries['wait']!;
  await panel.getByRole('button', { name: says.showThis({ title }) }).click();
  await expect(on.chip(visit, 'north')).toBeVisible();
  // The map points at the sign that tells what comes of it, and nothing covers who looks up.
  await expect(page.locator('.look-here')).toBeVisible();
  await expect(panel).toHaveCount(0);
  await expect(page.locator('.phone-row[data-client=kabir]')).toBeInViewport({ ratio: 0.9 });
  await expect(panel.locator('.system-end')).toHaveText(
    /^The minority side was unavailable: [1-9]\d* reads? /,
    {
      timeout: 60_000,
    },
  );
  await page.goBack();
  await expect(panel).toHaveCount(0);
  await expect(on.button(visit, says.ofSystem(trains.en))).toBeVisible();
});
