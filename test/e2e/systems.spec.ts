/** Plays every demo of every system to its end, at laptop and phone size. */
import type { Page } from '@playwright/test';
import { BUILT_IN_SYSTEMS } from '../../src/engine/internal.ts';
import type { SystemText } from '../../src/engine/internal.ts';
import { en as says } from '../../src/i18n/gallery/en.ts';
import { expectAccessible } from './steps/axe.ts';
import { ROWS, dashboard, row } from './steps/dashboard.ts';
import * as on from './steps/page.ts';
import { expect, test } from './steps/test.ts';

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 360, height: 640 };

/** Selects the layout regions: the map's overlays, the side column's sections and the bottom bar. */
const PARTS = '.system-story, .map [data-map-overlay], .side > *, .bar';
/** The layout regions of the side-by-side view. Excludes the maps, which scroll out of view on a phone. */
const COMPARED_PARTS = '.lanes-head > *:not(h1), .lanes-track, .lanes-ends, .bar';

/** Lists the elements that overlap another, extend beyond the window, or have overflowing text. */
const overlaps = (page: Page, selector: string): Promise<string[]> =>
  page.locator(selector).evaluateAll((all) => {
    const parts = all
      .filter((part) => part.checkVisibility({ visibilityProperty: true }))
      .map((part) => ({
        part,
        name: part.getAttribute('class'),
        box: part.getBoundingClientRect(),
      }))
      .filter(({ box }) => box.width > 1 && box.height > 1);
    return parts.flatMap(({ part, name, box }, i) => [
      ...(box.left < -1 ||
      box.right > innerWidth + 1 ||
      box.top < -1 ||
      box.bottom > innerHeight + 1
        ? [`${name} leaves the window`]
        : []),
      ...(part.matches('.caption, .system-story') &&
      (part.scrollHeight > box.height + 3 || part.scrollWidth > box.width + 1)
        ? [`${name} overflows`]
        : []),
      ...parts
        .slice(i + 1)
        .filter((other) => !part.contains(other.part))
        .filter(
          (other) =>
            Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left) > 1 &&
            Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top) > 1,
        )
        .map((other) => `${name} overlaps ${other.name}`),
    ]);
  });

/** Checks the layout at phone and then laptop size, and leaves the viewport at laptop size. */
async function expectWholePage(page: Page, when: string, isCompared = false): Promise<void> {
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size);
    const where = `${when}, ${size.width} px wide`;
    await expect(page.getByRole('dialog'), where).toHaveCount(0);
    if (!isCompared) {
      await expect(dashboard({ page }), where).toBeInViewport({ ratio: 0.99 });
      for (const name of ROWS) await expect(row({ page }, name), where).toBeVisible();
    }
    const parts = isCompared ? COMPARED_PARTS : PARTS;
    await expect.poll(() => overlaps(page, parts), { message: where, timeout: 5000 }).toEqual([]);
  }
}

/** Builds a pattern that matches the template with any values in its placeholders. */
const pattern = (template: string): string =>
  template
    .split(/\{[^}]*\}/)
    .map((part) => part.replaceAll(/[$()*+.?[\\\]^|]/g, '\\$&').replaceAll(/\s/g, '\\s'))
    .join('[^{}—]+');

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const { scenario, tries = [], endings = [] } of BUILT_IN_SYSTEMS) {
  // All systems share one UI, so `npm test` checks just one.
  const tag = scenario.name === 'trains' ? '' : ' @prove';
  test(`system ${scenario.name}: each demo plays to its end without anything covering the dashboard${tag}`, async ({
    page,
  }) => {
    test.slow();
    const { text } = (await import(`../../src/engine/systems/${scenario.name}/text/en.ts`)) as {
      text: SystemText;
    };
    const story = page.getByRole('region', { name: says.tries });
    const skip = page.getByRole('button', { name: says.skip });
    const next = page.getByRole('button', { name: /^Next: / });

    await page.goto('./?systems');
    await page.getByRole('main').getByRole('button', { name: text['name']! }).click();
    await expect(
      story.getByRole('button', { name: says.ofSystem({ name: text['name']! }) }),
    ).toBeVisible();
    await expectWholePage(page, 'at the start');

    for (const [index, one] of tries.entries()) {
      const title = text[`try.${one.id}`]!;
      const start =
        index === 0 ? story.getByRole('button', { name: says.showThis({ title }) }) : next;
      await expect(start).toHaveAccessibleName(new RegExp(`: ${pattern(title)}$`));
      await start.click();
      await expect(skip).toBeVisible();
      await expect(async () => {
        // The Skip button may already be gone: it disappears when the demo ends.
        await skip.evaluateAll((buttons) =>
          buttons.forEach((button) => (button as HTMLElement).click()),
        );
        await expect(next).toBeVisible({ timeout: 250 });
      }).toPass({ intervals: [50] });
      const possible = [...(one.endings ?? []), ...endings].map(({ say }) => pattern(text[say]!));
      const isCompared = one.steps.some(({ action }) => action?.kind === 'compare');
      const caption = isCompared ? page.locator('.lanes-lead') : on.caption({ page });
      await expect(caption).toHaveText(new RegExp(`^(${possible.join('|')})`));
      await expectWholePage(page, `after ${one.id}`, isCompared);
    }

    await expectAccessible(page);
  });
}

test('on a phone, one button opens a system’s list of demos, and the browser’s Back button closes it @touch @prove', async ({
  page,
}) => {
  const { text } = await import('../../src/engine/systems/trains/text/en.ts');
  await page.setViewportSize(PHONE);
  const fetched = page.waitForResponse(/\/system-panel-[^/]*\.js/);
  await page.goto('./?systems');
  // A system's code is prefetched while the gallery is open.
  await fetched;
  await on.rowOf({ page }, text.name).click();
  const opener = on.button({ page }, says.ofSystem(text));
  const panel = page.getByRole('dialog', { name: text.name });
  await opener.click();
  await on.button({ page }, says.showThis({ title: text['try.wait'] })).click();
  await expect(panel).toHaveCount(0);
  await expect(page.locator('.look-here')).toBeVisible();
  await expect(page.locator('.phone-row[data-client=kabir]')).toBeInViewport({ ratio: 0.9 });
  await expect(on.caption({ page })).toHaveText(/^The minority side was unavailable: [1-9]/, {
    timeout: 60_000,
  });
  await opener.click();
  await expect(panel.locator('.system-end')).toHaveText(/^The minority side was unavailable/);
  await expectAccessible(page);
  await page.goBack();
  await expect(panel).toHaveCount(0);
  await expect(opener).toBeVisible();
});
