import type { Page } from '@playwright/test';
import { ISLAND_CITY, fragmentOf, runOf } from './run-by-link.ts';
import { expectAccessible } from './steps/axe.ts';
import { activate, reach } from './steps/controls.ts';
import * as on from './steps/page.ts';
import { draw, finger, lineAcross, loopAround, mouse } from './steps/strokes.ts';
import { expect, test } from './steps/test.ts';
import { sample, sized } from '../tiers.ts';

const attributes = (page: Page, selector: string, name: string) =>
  page
    .locator(selector)
    .evaluateAll((all, of) => all.map((one) => one.getAttribute(of) ?? '').toSorted(), name);

const expectCut = (page: Page, fibres: readonly string[]) =>
  expect
    .poll(() =>
      attributes(page, '[data-fibre].map-cable-cut, [data-fibre]:has(.map-cut)', 'data-fibre'),
    )
    .toEqual(fibres.toSorted());

const refusing = (page: Page) => attributes(page, '.map-sign[data-lamp="refusing"]', 'data-host');

const overlapping = (page: Page) =>
  page.locator('.map').evaluate((map) => {
    const parts = [
      ...map.querySelectorAll(
        '.map-flap, .map-board, .map-chip, .map-flag rect, .map-node, [data-map-overlay]',
      ),
    ];
    return parts.flatMap((a, i) =>
      parts.slice(i + 1).flatMap((b) => {
        const [p, q] = [a.getBoundingClientRect(), b.getBoundingClientRect()];
        const shared = Math.min(
          Math.min(p.right, q.right) - Math.max(p.left, q.left),
          Math.min(p.bottom, q.bottom) - Math.max(p.top, q.top),
        );
        return shared > 1.5 ? [`${a.getAttribute('class')} on ${b.getAttribute('class')}`] : [];
      }),
    );
  });

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 360, height: 640 },
]) {
  test.describe(`map at ${viewport.width} x ${viewport.height}`, () => {
    test.use({ viewport, hasTouch: true });

    for (const pointer of sample(
      ['mouse', 'finger'] as const,
      (one) => (one === 'mouse') === (viewport.width === 1280),
    )) {
      test(`with traffic running, dragging across links partitions the network: ${pointer}`, async ({
        page,
      }) => {
        await on.freePlay(page, { traffic: true });
        const pen = pointer === 'mouse' ? mouse(page) : await finger(page);
        await expect(page.locator('.map-clients')).toHaveCount(5);
        await draw(pen, await lineAcross(page, ISLAND_CITY));
        await expectCut(page, ISLAND_CITY);
        await expect.poll(() => refusing(page)).toEqual(['nariman-point', 'worli']);
        await expect(page.locator('.map-chip')).toHaveCount(2);
        await expect.poll(() => overlapping(page)).toEqual([]);

        await activate({ page }, 'india');
        await expect(page.locator('.map-clients')).toHaveCount(3);
        await draw(pen, await loopAround(page, 'delhi', 26));
        await expectCut(page, ['mumbai-delhi', 'delhi-bengaluru']);
        await expect.poll(() => refusing(page)).toEqual(['delhi']);
        await expect(page.locator('.map-chip')).toHaveCount(2);
        await expect.poll(() => overlapping(page)).toEqual([]);
      });
    }

    if (sized(viewport.width === 1280, true))
      test('the static placeholder map lines up with the live map that replaces it', async ({
        page,
      }) => {
        let release = (): void => undefined;
        const released = new Promise<void>((resolve) => (release = resolve));
        await page.route('**/assets/*.js', async (route) => {
          await released;
          await route.continue();
        });
        await page.goto('./', { waitUntil: 'commit' });
        const node = page.locator('[data-host="vashi"] .map-sign-hit:visible');
        const still = await node.boundingBox();
        release();
        await expect(page.locator('[data-still]')).toHaveCount(0);
        const live = await node.boundingBox();
        expect(Math.hypot(live!.x - still!.x, live!.y - still!.y)).toBeLessThan(3);
      });
  });
}

test('a URL for the India scenario never shows the Mumbai map while loading', async ({ page }) => {
  await page.addInitScript(() => {
    const look = (): void => {
      const cables = [...document.querySelectorAll('[data-fibre="harbour"]')];
      if (
        cables.some(
          (cable) =>
            cable.checkVisibility({ visibilityProperty: true }) &&
            cable.getBoundingClientRect().width > 0,
        )
      )
        document.documentElement.dataset['sawMumbai'] = '';
      requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
  await page.goto(`./#${fragmentOf(runOf('cp', { scenario: 'india', interventions: [] }), 2e6)}`);
  await expect(page.locator('[data-host="delhi"]')).toBeVisible();
  await expect(page.locator('html')).not.toHaveAttribute('data-saw-mumbai');
});

test('the map legend opens by keyboard, and both it and the partitioned map pass the axe accessibility checks', async ({
  page,
}) => {
  const visit = await on.freePlay(page, { traffic: true });
  await draw(mouse(page), await lineAcross(page, ISLAND_CITY));
  await expect.poll(() => refusing(page)).toHaveLength(2);
  await (await reach(visit, 'legend')).press('Enter');
  await expect(page.getByRole('dialog', { name: visit.words.map.legend })).toBeFocused();
  await expectAccessible(page);
});
