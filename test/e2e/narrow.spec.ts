import type { Locator, Page } from '@playwright/test';
import { en as hands } from '../../src/ui/live/faults/text/en.ts';
import { placeName } from '../../src/ui/text/names.ts';
import { LANGUAGE_CHOICES } from '../../src/ui/text/load.ts';
import { en as time } from '../../src/ui/live/time-line/axis/text/en.ts';
import { lerpPoint } from '../../src/ui/kit/drawing/geometry.ts';
import type { Point } from '../../src/ui/kit/drawing/geometry.ts';
import { ISLAND_CITY, expectHash, openRun, pay, replayed, runOf } from './run-by-link.ts';
import { activate, reach } from './steps/controls.ts';
import { figure } from './steps/dashboard.ts';
import { fastForwardTo } from './steps/fast-forward.ts';
import { CATALOGUES, presetLanguage } from './steps/languages.ts';
import { layoutDefects } from './steps/layout-defects.ts';
import * as on from './steps/page.ts';
import type { Visit } from './steps/page.ts';
import { smallText } from './steps/small-text.ts';
import { draw, finger } from './steps/strokes.ts';
import { expect, test } from './steps/test.ts';
import { stayWindowed } from './steps/windowed.ts';
import { boxOf, sign } from './steps/elements.ts';
import { sample } from '../tiers.ts';

const words = CATALOGUES.en;
const REFUSED = words.outcome.refusedBy({ place: placeName(words, 'nariman-point') });
const UNDONE = new RegExp(words.notices.undone({ actionName: '.*' }).split(':')[0]!);

const DELHI = ['mumbai-delhi', 'delhi-bengaluru'];
const PARTITIONS = [
  { map: 'mumbai', sides: 2, fibres: ISLAND_CITY },
  { map: 'mumbai', sides: 3, fibres: [...ISLAND_CITY, 'sion-panvel-bridge', 'airoli'] },
  { map: 'india', sides: 2, fibres: DELHI },
  { map: 'india', sides: 3, fibres: [...DELHI, 'mumbai-bengaluru'] },
] as const;

/** The hosts whose board reaches past the map's edge, or meets one of the map's buttons or a person. */
const clippedBoards = (page: Page): Promise<(string | null)[]> =>
  page.locator('.map').evaluate((map) => {
    const boxesOf = (selector: string) =>
      [...map.querySelectorAll(selector)].map((one) => one.getBoundingClientRect());
    const edge = map.getBoundingClientRect();
    const others = boxesOf('button, .map-person circle, .map-person rect');
    const boards = [...map.querySelectorAll('.map-sign .map-flap')];
    if (boards.length < 3) throw new Error('the map has no boards');
    return boards
      .filter((board) => {
        const { left, right, top, bottom } = board.getBoundingClientRect();
        const isInside =
          left >= edge.left && right <= edge.right && top >= edge.top && bottom <= edge.bottom;
        const meets = (box: DOMRect) =>
          box.left < right && box.right > left && box.top < bottom && box.bottom > top;
        return !isInside || others.some(meets);
      })
      .map((board) => board.closest('.map-sign')!.getAttribute('data-host'));
  });

/** Taps the centre of a host's value label, ignoring the line that joins the label to the host. */
async function tap(page: Page, host: string): Promise<void> {
  const { left, right, top, bottom } = await boxOf(sign(page, host).locator('.map-flap'));
  await page.touchscreen.tap((left + right) / 2, (top + bottom) / 2);
}

async function cutFree(page: Page): Promise<Visit> {
  const visit = await on.freePlay(page);
  await page.keyboard.press('1');
  await expect(on.chip(visit, 'south')).toBeVisible();
  return visit;
}

test.describe('on a 360x640 touch screen', () => {
  test.use({
    viewport: { width: 360, height: 640 },
    hasTouch: true,
    contextOptions: { reducedMotion: 'reduce' },
  });

  test('the result of a rejected payment names the replica that refused it @prove', async ({
    page,
  }) => {
    const visit = await cutFree(page);
    await expect(async () => {
      await on.payButton(visit, 'asha', 100).click();
      await expect(on.ticket(visit, 'asha')).toContainText(words.outcome.failed, { timeout: 4000 });
    }).toPass();
    await expect(figure(visit, 'availability')).toHaveText(/^0 of \d/);
    await activate({ ...visit, person: 'ravi' }, 'check');
    await expect(figure(visit, 'availability')).toHaveText(/^1 of \d/);
    await on.button(visit, 'Asha').tap();
    await on.phone(visit, 'asha').getByRole('button', { name: REFUSED }).tap();
    await expect(
      on.panel(visit).getByText(placeName(words, 'nariman-point')).first(),
    ).toBeVisible();
    await page.keyboard.press('Escape');
    expect((await boxOf(page.locator('.bar'))).bottom).toBeLessThanOrEqual(640);
  });

  for (const { map, sides, fibres, language } of sample(
    PARTITIONS.flatMap((partition) =>
      LANGUAGE_CHOICES.map(({ id }) => ({ ...partition, language: id })),
    ),
    (one) => one.map === 'mumbai' && one.sides === 3 && one.language === 'hi',
  )) {
    // CI covers this in test/e2e/every-size.spec.ts ("the playground, the side-by-side view and every panel fit").
    // CI covers this in test/e2e/dashboard.spec.ts ("the dashboard shows what each mode gives up").
    test(`in every mode the time line fits, and the map keeps its place and its boards: ${map}, ${sides} sides, ${language} @prove`, async ({
      page,
    }) => {
      const visit = { page, language, words: CATALOGUES[language] };
      await presetLanguage(page, language, true);
      const [first, second] = map === 'india' ? ['kabir', 'meera'] : ['asha', 'ravi'];
      const run = runOf('cp', {
        scenario: map,
        settings: [{ path: 'traffic', value: 'light' }],
        interventions: [
          { kind: 'cut', at: 2_000_000, fibres: [...fibres] },
          pay(7_000_000, first, 400),
          pay(7_500_000, second, 300),
        ],
      });
      await openRun(page, run, 10_000_000);
      const heights = new Set<number>();
      for (const mode of ['cp', 'ap', 'tunable'] as const) {
        await on.modeRadio(visit, mode).check();
        await expectHash(page, replayed({ ...run, mode }, 10_000_000).traceHash());
        await expect(figure(visit, 'availability')).toContainText(/\d/);
        await expect(async () => {
          // The one lane is high enough to read.
          const lanes = await page.locator('.run-lane').all();
          expect(lanes, mode).toHaveLength(1);
          for (const { top, bottom } of await Promise.all(lanes.map(boxOf)))
            expect(bottom - top, mode).toBeGreaterThanOrEqual(8);
          const stage = await boxOf(page.locator('.map-stage'));
          expect(stage.bottom - stage.top).toBeGreaterThanOrEqual(230);
          expect(await clippedBoards(page), mode).toEqual([]);
          expect(await layoutDefects(page), mode).toEqual([]);
        }).toPass({ timeout: 20_000 });
        heights.add((await boxOf(page.locator('.map-stage'))).bottom);
        for (const part of [page.locator('.phone-rows'), page.locator('.bar-menu')])
          await expect(part).toBeInViewport({ ratio: 1 });
        expect(
          await page.locator('.stage').evaluate((all) => all.scrollHeight - all.clientHeight),
        ).toBe(0);
      }
      expect(heights.size).toBe(1);
    });
  }

  test('a sideways drag on the time line seeks, an upward one does not, and the keys do', async ({
    page,
  }) => {
    await openRun(page, runOf('ap'), 10_000_000);
    const slider = page.getByRole('slider', { name: time.slider });
    const now = async () => Number(await slider.getAttribute('aria-valuenow'));
    const drag = async (from: Point, to: Point) => {
      const { left, right, top, bottom } = await boxOf(slider);
      const at = ({ x, y }: Point) => ({
        x: left + x * (right - left),
        y: top + y * (bottom - top),
      });
      const line = [0, 0.25, 0.5, 0.75, 1].map((share) => at(lerpPoint(from, to, share)));
      await draw(await finger(page), line);
    };
    await expect(slider).toBeVisible();
    await drag({ x: 0.1, y: 0.9 }, { x: 0.15, y: 0 });
    await slider.press('PageDown');
    await expect.poll(now).toBe(9);
    await drag({ x: 0.9, y: 0.5 }, { x: -0.1, y: 0.5 });
    await expect.poll(now).toBeLessThanOrEqual(1);
    await drag({ x: 0.1, y: 0.5 }, { x: 1.2, y: 0.5 });
    await expect.poll(now).toBe(10);
    // The time line stays in view under What if?.
    await (await reach({ page }, 'settings')).press('Enter');
    await expect(page.locator('footer.bar').getByRole('slider')).toBeVisible();
    await expect(on.panel({ page })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.locator('.bar-menu > button')).toBeFocused();
  });

  // CI covers this in test/e2e/every-size.spec.ts ("the playground, the side-by-side view and every panel fit").
  test('the toolbar’s buttons show their labels and fit, and so does the client dropdown @prove', async ({
    page,
  }) => {
    const visit = await on.freePlay(page);
    const { bar } = words;
    for (const name of [bar.pause, bar.share, bar.settings]) {
      await expect(on.button(visit, name)).toBeInViewport({ ratio: 1 });
    }
    await page.keyboard.press('1');
    await expect(on.chip(visit, 'south')).toBeVisible();
    for (const name of ['repair', 'undo', 'compare'] as const) {
      const word = await boxOf((await reach(visit, name)).locator('.tool-label'));
      expect(word.right - word.left).toBeGreaterThan(20);
      expect(word.right).toBeLessThanOrEqual(360);
    }
    await page.keyboard.press('Escape');

    await test.step('the client dropdown is large enough to tap and does not overlap the balance', async () => {
      await activate(visit, 'india');
      await expect(page.locator('.map-sign[data-host=delhi]')).toBeVisible();
      await page.locator('.wallet-menu > button').first().tap();
      const choice = page.getByRole('combobox', { name: words.phone.whose });
      const chosen = await boxOf(choice);
      const balance = await boxOf(page.locator('.wallet-balance'));
      expect(chosen.bottom - chosen.top).toBeGreaterThanOrEqual(24);
      expect(chosen.top).toBeGreaterThanOrEqual(balance.bottom);
      await choice.selectOption('divya');
      await expect(page.getByRole('region', { name: /^Divya/ })).toBeVisible();
    });
  });

  for (const { id, name } of sample(LANGUAGE_CHOICES, (one) => one.id === 'en')) {
    test(`${name}: the opening shows its verdict, and touch targets are at least 44 px there and 24 px in the client list`, async ({
      page,
    }) => {
      const visit = await on.visit(page, id);
      /**
       * Asserts that each matching control is at least `least` px wide and high. The measurement is retried,
       * because at startup the app replaces the pre-rendered controls with new elements.
       */
      const expectRoom = (pressed: Locator, least: number): Promise<void> =>
        expect(async () => {
          await expect(pressed.first()).toBeVisible();
          const sides = await pressed.evaluateAll((all) =>
            all.flatMap((one) => {
              const { width, height } = one.getBoundingClientRect();
              return [width, height];
            }),
          );
          expect(sides.length).toBeGreaterThan(0);
          expect(Math.min(...sides)).toBeGreaterThanOrEqual(least - 0.1);
        }).toPass({ timeout: 20_000 });
      await expectRoom(page.locator('.corner .chip'), 44);
      // A focused language button would take the Enter key.
      await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
      await fastForwardTo(page, 'ask');
      await page.keyboard.press('Enter');
      await expect(page.locator('main.stage')).toHaveAttribute('data-step', 'refused');
      await expect(on.verdict(visit)).toBeVisible();
      await expect(on.verdict(visit)).toContainText(
        visit.words.verdict.checked({ answerCount: 2 }),
      );

      await on.skip(visit);
      await expect(page.locator('.pay')).toHaveCount(2);
      await expectRoom(page.locator('.wallet-phone :is(button, select):visible'), 24);
      for (const card of await page.locator('.wallet-phone').all()) {
        const { right } = await boxOf(card);
        expect((await boxOf(card.locator('.pay'))).right).toBeLessThan(right);
      }
      await (await reach(visit, 'amount')).selectOption('50');
      await expect(on.payButton(visit, 'asha', 50)).toBeVisible();
    });
  }

  // CI covers this in test/ui/kit/popup/placement.test.ts ("a popup stays within the viewport").
  // CI covers this in test/ui/shell/toast/position-toast.test.ts ("a toast covers text rather than a control").
  test('the fault menu fits on the screen, and a long toast takes its row from the map alone @prove', async ({
    page,
  }) => {
    const visit = await cutFree(page);
    await test.step('the fault menu fits on the screen, and Escape or a tap outside closes it', async () => {
      const menu = page.getByRole('group', {
        name: hands.menu({ targetName: placeName(words, 'worli') }),
      });
      await tap(page, 'worli');
      await expect(menu.getByRole('button', { name: hands.copy.crash })).toBeVisible();
      await expect(async () => {
        await expect(menu).toBeInViewport({ ratio: 1 });
        // The menu reaches past the map, and nothing there may lie over its buttons.
        for (const item of await menu.getByRole('button').all()) await item.tap({ trial: true });
        expect(await menu.evaluate((all) => all.scrollHeight - all.clientHeight)).toBeLessThan(2);
      }).toPass();
      await page.keyboard.press('Escape');
      await expect(menu).toHaveCount(0);
      await tap(page, 'worli');
      await expect(menu).toBeVisible();
      const { left, top } = await boxOf(page.locator('.sum'));
      await page.touchscreen.tap(left + 20, top + 10);
      await expect(menu).toHaveCount(0);
    });

    const map = await boxOf(page.locator('.map-stage'));
    const phones = await boxOf(page.locator('.phone-rows'));
    const modes = await boxOf(page.locator('.mode-toggle'));
    await activate(visit, 'undo');
    const toast = page.locator('.toast').filter({ hasText: UNDONE });
    await expect(toast).toBeVisible();
    const { top, bottom } = await boxOf(toast);
    // A folded caption's second sentence is clipped away, but its buttons keep their boxes.
    const folded = '.caption:has([aria-expanded=false]) .caption-second *';
    const boxes = await page
      .locator(`:is(a, button, input):not(.toast *, ${folded}):visible`)
      .evaluateAll((all) =>
        all.map((one) => ({ name: one.textContent, box: one.getBoundingClientRect() })),
      );
    expect(boxes.length).toBeGreaterThan(10);
    expect(boxes.filter(({ box }) => box.bottom > top && box.top < bottom)).toEqual([]);
    expect(await boxOf(page.locator('.map-stage'))).toEqual({ ...map, bottom: top });
    expect(await boxOf(page.locator('.phone-rows'))).toEqual(phones);
    expect(await boxOf(page.locator('.mode-toggle'))).toEqual(modes);
    await on.button(visit, words.buttons.dismiss).click();
    await expect(toast).toHaveCount(0);
    expect(await boxOf(page.locator('.map-stage'))).toEqual(map);
    // Move the pointer away: hovering keeps a toast open.
    await page.mouse.move(0, 0);
    // The toast comes before the replay that undoes the cut.
    await expect(on.cable(visit, 'harbour', false)).toBeAttached();
    await on.cable(visit, 'airoli', false).press('Enter');
    await page.keyboard.press('Enter');
    const rerouted = page.locator('.toast').filter({ hasText: 'Rerouted via' });
    await expect(rerouted).toBeVisible();
    await expect(rerouted).toHaveCount(0);
  });
});

test('presenter view enlarges the text without causing overflow @prove', async ({ page }) => {
  await stayWindowed(page);
  const visit = await on.visit(page);
  await fastForwardTo(page, 'end');
  const sizeOf = (part: Locator): Promise<number> =>
    part.evaluate((one) => Number.parseFloat(getComputedStyle(one).fontSize));
  const board = page.locator('.map-board-name').first();
  const before = [await sizeOf(on.caption({ page })), await sizeOf(board)];
  await on.present({ page });
  await expect(page.locator('html[data-room]')).toHaveCount(1);
  await fastForwardTo(page, 'refused');
  await expect(page.locator('.map-counter')).toBeVisible();
  await expect.poll(() => sizeOf(on.caption({ page }))).toBeGreaterThan(before[0]! * 1.15);
  expect(await smallText(page)).toEqual([]);
  await on.skip(visit);
  await page.keyboard.press('1');
  await expect(on.chip({ page }, 'south')).toBeVisible();
  // The map shrinks in presenter view, but its value labels must not.
  expect(await sizeOf(board)).toBeGreaterThanOrEqual(before[1]!);
  expect(await smallText(page)).toEqual([]);
  const side = page.locator('.side');
  const over = () => side.evaluate((all) => all.scrollHeight - all.clientHeight);
  expect(await over()).toBeLessThan(2);
  await page.locator('.bar-menu > button').click();
  await on.button({ page }, words.bar.settings).click();
  const settings = on.panel({ page });
  const row = settings.locator('.panel-row').first();
  const title = await sizeOf(settings.getByRole('heading', { level: 2 }));
  const text = await sizeOf(row);
  const print = await sizeOf(settings.locator('small'));
  expect(title).toBeGreaterThan(text);
  expect(text).toBeGreaterThan(print);
  await page.keyboard.press('Escape');
  await page.setViewportSize({ width: 1440, height: 900 });
  const map = await boxOf(page.locator('.map-stage'));
  expect(map.right - map.left).toBeGreaterThan(720);
  await expect.poll(over).toBeLessThan(2);
  // The most common projector resolution.
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect.poll(over).toBeLessThan(2);
  expect(await smallText(page)).toEqual([]);
});
