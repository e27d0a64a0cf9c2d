import type { Locator, Page } from '@playwright/test';
import { MUMBAI_CUTS } from '../../src/engine/scenario/library/mumbai.ts';
import { en as says } from '../../src/ui/live/compare/text/en.ts';
import { personName } from '../../src/ui/text/names.ts';
import { expectAccessible } from './steps/axe.ts';
import { activate, reach } from './steps/controls.ts';
import { closeBanner } from './steps/open-panel.ts';
import { ROWS } from './steps/dashboard.ts';
import { presetLanguage } from './steps/languages.ts';
import { ISLAND_CITY, followLink, fragmentOf, runOf } from './run-by-link.ts';
import { layoutDefects } from './steps/layout-defects.ts';
import * as on from './steps/page.ts';
import { smallText } from './steps/small-text.ts';
import type { Visit } from './steps/page.ts';
import { draw, finger, lineAcross, mouse } from './steps/strokes.ts';
import { expect, test } from './steps/test.ts';

const ISLAND = MUMBAI_CUTS[0]!.fibres;

const compared = async (page: Page): Promise<Visit> => beside(await on.freePlay(page));

async function beside(visit: Visit): Promise<Visit> {
  const { page } = visit;
  await activate(visit, 'compare');
  await expect(page.getByRole('region', { name: says.title })).toBeVisible();
  await expect(page.locator('.lanes[data-arriving]')).toHaveCount(0);
  return visit;
}

const system = (page: Page, systemNumber: number, systemCount: number): Locator =>
  page.getByRole('region', { name: says.system({ systemNumber, systemCount }) });

const pay = (visit: Visit, person: on.Person, amount: number): Locator =>
  on.button(
    visit,
    visit.words.phone.payLabel({ clientName: personName(visit.words, person), amount }),
  );

const row = (within: Locator, name: 'availability' | 'consistency'): Locator =>
  within.getByRole('region', { name: says.rows[name].term });

const heightsOf = (maps: Locator): Promise<number[]> =>
  maps.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().height));

test('one press shows two modes at once, with large maps and numbers, and a third on request', async ({
  page,
}) => {
  const visit = await on.freePlay(page, { traffic: true });
  await expect(await reach(visit, 'traffic')).toHaveValue('relatives');
  await page.keyboard.press('1');
  // Records each different picture of the columns that a frame shows.
  await page.evaluate(() => {
    const seen = (window.columnsSeen = new Set());
    const look = () => {
      const shown = [...document.querySelectorAll('.lane .map-place')]
        .filter((map) => map.checkVisibility({ opacityProperty: true }))
        .map((map) => `${map.clientWidth}x${map.clientHeight}`);
      if (shown.length > 0 && !document.querySelector('[data-arriving]')) seen.add(shown.join(' '));
      requestAnimationFrame(look);
    };
    look();
  });
  await beside(visit);
  await expect(
    page.getByText(/^Under CP, 9 of 15 got an answer. Under AP, 15 of 15/),
  ).toBeVisible();
  await page.keyboard.press(' ');
  expect(await page.evaluate(() => [...window.columnsSeen][0])).toMatch(/^\d+x(\d+) \d+x\1$/);
  for (const height of await heightsOf(page.locator('.lane .map-stage')))
    expect(height).toBeGreaterThanOrEqual(300);
  // The page's own font is 15.998 px here.
  expect((await smallText(page, 13.99)).filter((text) => /: .*\d/.test(text))).toEqual([]);
  await expectAccessible(page);

  await page.getByRole('button', { name: says.add }).click();
  await activate({ page }, 'writes');
  const parts = [
    ...ROWS.map((name) => (run: Locator) => row(run, name)),
    (run: Locator) => run.getByRole('grid'),
  ];
  for (const partOf of parts)
    for (const n of [1, 2, 3])
      await expect(partOf(system(page, n, 3))).toBeInViewport({ ratio: 1 });
  expect(new Set(await heightsOf(page.locator('.lane .map-stage'))).size).toBe(1);
  expect(await layoutDefects(page)).toEqual([]);

  await page.setViewportSize({ width: 360, height: 640 });
  await page.getByRole('button', { name: says.close }).click();
  await beside(visit);
  const results = page.getByRole('list', { name: says.ends });
  await expect(row(results, 'consistency')).toHaveCount(2);
  await expect(results).toBeInViewport({ ratio: 1 });
  expect(await layoutDefects(page)).toEqual([]);
  await system(page, 1, 2).getByRole('tab', { name: says.tabs.writes }).click();
  await expect(system(page, 1, 2).getByRole('grid')).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
});

// CI covers this in test/playground/compare/comparison.test.tsx ("a partition or payment that the user triggers applies to all compared runs").
test('in the side-by-side view, a partition and a payment apply to all compared runs @prove', async ({
  page,
}) => {
  const visit = await compared(page);
  const { words } = visit;
  // Select a fixed speed to turn off slow motion: only the outcomes matter here.
  await activate(visit, 'speed');
  await page.getByRole('radio', { name: '1x' }).check();
  await page.keyboard.press('Escape');
  await draw(mouse(page), await lineAcross(page, ISLAND, '.lane:nth-child(2) .map-stage'));
  for (const n of [1, 2]) {
    await expect(
      system(page, n, 2).getByRole('button', { name: /, cut\. Show actions$/ }),
    ).toHaveCount(ISLAND.length);
  }
  await pay(visit, 'asha', 100).click();
  await expect(system(page, 2, 2).getByText(words.outcome.paid)).toBeVisible();
  // The payment may fail or stay pending; it just must not be acknowledged.
  const refused = new RegExp(`${words.outcome.failed}|${words.phone.receipt.noAnswer}`);
  await expect(system(page, 1, 2).getByRole('status').getByText(refused)).toBeVisible();
  await pay(visit, 'ravi', 300).click();
  await expect(system(page, 1, 2).getByText(words.outcome.paid)).toBeVisible();
  await page.keyboard.press('0');
  await activate(visit, 'writes');
  const expectFigures = async (): Promise<void> => {
    const cp = system(page, 1, 2);
    const ap = system(page, 2, 2);
    await expect(ap.getByRole('figure')).toContainText('Asha pays ₹100: confirmed, then lost');
    await expect(ap.getByText('Paid ₹100, lost')).toBeVisible();
    // Nobody has asked since the repair, so both failures are told as past.
    await expect(row(ap, 'consistency')).toContainText(/The last wrong answer was at \d+\ss/);
    await expect(row(cp, 'availability')).toContainText(/A working replica last failed at \d+\ss/);
    await expect(row(cp, 'consistency')).toContainText(words.outcomes.verdict.linearizable);
  };
  await expectFigures();
  await page.keyboard.press(' ');
  await expectAccessible(page);

  await page.reload();
  await expectFigures();
  await page.goBack();
  await expect(page.locator('.lane')).toHaveCount(0);
  await expect(on.phone(visit, 'asha')).toBeVisible();
});

// CI covers this in test/e2e/compare.spec.ts ("one press shows two modes at once").
// CI covers this in test/e2e/dashboard.spec.ts ("in presenter view, a run with a partition is legible").
test('in presenter view, the side-by-side comparison has large type for its headline and sites, no small text, and nothing overflows its column @prove', async ({
  page,
}) => {
  const visit = await compared(page);
  await on.present(visit);
  await expect(page.locator('html[data-room]')).toHaveCount(1);
  await pay(visit, 'asha', 100).click();

  const headline = page.getByText(/^Under CP and AP, everyone was answered/);
  await expect(headline).toBeVisible();
  const sizeOf = (one: Locator) =>
    one.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
  expect(await sizeOf(headline)).toBeGreaterThanOrEqual(26);
  for (const place of ['Worli', 'BKC', 'Andheri', 'Vashi']) {
    expect(
      await sizeOf(system(page, 2, 2).locator('svg text', { hasText: place })),
    ).toBeGreaterThan(23);
  }

  await page.keyboard.press('1');
  await page.getByRole('button', { name: /^Ravi: pay/ }).click();
  await expect(system(page, 2, 2).getByText(visit.words.outcome.paid)).toHaveCount(2);
  const faults = async () => [
    ...(await smallText(page)),
    ...(await page.evaluate(() =>
      [...document.querySelectorAll<HTMLElement>('.lanes :is(h1 ~ p, b, output, button, span)')]
        .filter((one) => one.offsetWidth > 2 && one.closest('.map, .time-line') === null)
        .filter(
          (one) =>
            one.getBoundingClientRect().right >
            one.closest('section')!.getBoundingClientRect().right,
        )
        .map((one) => one.textContent),
    )),
  ];
  expect(await faults()).toEqual([]);
  await page.getByRole('button', { name: says.add }).click();
  await expect(page.locator('.lane .map-stage')).toHaveCount(3);
  expect(await faults()).toEqual([]);
});

// CI covers this in test/e2e/compare.spec.ts ("one press shows two modes at once").
test('the side-by-side comparison fits at 640 x 360 (a landscape phone, or 200% zoom) @prove', async ({
  page,
}) => {
  await page.setViewportSize({ width: 640, height: 360 });
  const visit = await compared(page);
  await pay(visit, 'asha', 100).click();
  const ends = page.getByRole('list', { name: says.ends }).getByRole('listitem');
  await expect(ends.filter({ hasText: '1 of 1' })).toHaveCount(2);
  const parts = [
    system(page, 1, 2).locator('.map-stage'),
    system(page, 1, 2).getByRole('list'),
    ends.nth(0),
    ends.nth(1),
    on.button(visit, says.close),
    page.getByRole('button', { name: /^Ravi: pay/ }),
  ];
  for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.98 });
  const box = await parts[0]!.boundingBox();
  expect(box?.height).toBeGreaterThan(200);
  expect(await layoutDefects(page)).toEqual([]);
});

// CI covers this in test/e2e/compare.spec.ts ("one press shows two modes at once").
test('on a phone, the metrics of three compared runs stay aligned although their verdicts differ in length, and all stay in view with three sides @prove', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await presetLanguage(page, 'hi', true);
  const comparedRuns = [runOf('ap'), runOf('tunable')];
  await page.goto(`./#${fragmentOf(runOf('cp'), 3_900_000, { comparedRuns })}`);
  for (const grade of ['good', 'bad', 'none'])
    await expect(
      page.locator(`.lanes-ends [data-meter=consistency] [data-grade=${grade}]`),
    ).toHaveCount(1);
  const lefts = await page
    .locator('.lanes-ends > li')
    .evaluateAll((runs) =>
      runs.map((run) =>
        [...run.querySelectorAll('.meter')].map((one) => one.getBoundingClientRect().left),
      ),
    );
  expect(lefts).toEqual([lefts[0], lefts[0], lefts[0]]);
  expect(await layoutDefects(page)).toEqual([]);

  const fibres = [...ISLAND_CITY, 'sion-panvel-bridge', 'airoli'];
  const [run, ...others] = (['tunable', 'cp', 'ap'] as const).map((mode) =>
    runOf(mode, {
      settings: [{ path: 'traffic', value: 'light' }],
      interventions: [{ kind: 'cut', at: 2_000_000, fibres }],
    }),
  );
  for (const count of [2, 3]) {
    await followLink(page, run!, 8_000_000, { comparedRuns: others.slice(0, count - 1) });
    await closeBanner(page);
    await expect(page.locator('.lanes-ends [data-meter=availability] .meter-figure')).toHaveCount(
      count,
    );
    for (const meter of await page.locator('.lanes-ends .meter').all())
      await expect(meter).toBeInViewport({ ratio: 0.99 });
  }
});

test('on a small screen, a swipe or a button switches between two compared runs @touch-only', async ({
  page,
}) => {
  const visit = await compared(page);
  const first = system(page, 1, 2);
  const second = system(page, 2, 2);
  await expect(first.locator('.map-stage')).toBeInViewport({ ratio: 0.9 });
  await expect(second.locator('.map-stage')).not.toBeInViewport();
  const phones = await first.getByRole('list').boundingBox();
  if (!phones) throw new Error('the client list to swipe on is not visible');
  const { x, width, height } = phones;
  const y = phones.y + height / 2;
  const swipe = Array.from({ length: 14 }, (_, i) => ({ x: x + width * (0.9 - i * 0.06), y }));
  await draw(await finger(page), swipe);
  await expect(second.locator('.map-stage')).toBeInViewport({ ratio: 0.9 });
  await page.getByRole('button', { name: /^CP Raft\s*, System 1 of 2$/ }).click();
  await expect(first.locator('.map-stage')).toBeInViewport({ ratio: 0.9 });
  await pay(visit, 'asha', 100).click();
  await expect(
    row(page.getByRole('list', { name: says.ends }), 'availability').filter({
      hasText: /1\s*of 1/,
    }),
  ).toHaveCount(2);
  await page.getByRole('button', { name: 'What if?' }).click();
  await expect(page.getByRole('tab', { name: 'Replicas' })).toBeVisible();
});
