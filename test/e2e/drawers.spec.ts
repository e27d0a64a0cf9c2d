/** The measures beyond the dashboard's: by mouse and by keys, charts and their tables, in light and dark. */
import type { Locator, Page } from '@playwright/test';
import { en as live } from '../../src/words/dashboard/en.ts';
import { en as words } from '../../src/words/en.ts';
import { en as meters } from '../../src/words/meters/en.ts';
import type { Intervention, Run } from '../../src/engine/index.ts';
import { rows } from '../../src/ui/panels/judge/rows.ts';
import { openRun, pay, runOf } from './run-by-link.ts';
import { findings, withAxe } from './steps/axe.ts';
import { consistency } from './steps/dashboard.ts';
import { button, openMenu, rowOf } from './steps/page.ts';
import { expect, test } from './steps/test.ts';

const SETTLED = 6_000_000;

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The link's run is on screen with its answers: what loads it closes whatever is open. */
async function atMoment(page: Page, run: Run): Promise<void> {
  await openRun(page, run, SETTLED);
  await expect(page.locator('main.stage')).not.toHaveAttribute('data-blank');
  await expect(consistency({ page })).not.toHaveText(live.consistency.noAnswers);
}

const dialog = (page: Page): Locator => page.getByRole('dialog');

async function openNumbers(page: Page, mode: 'ap' | 'cp'): Promise<void> {
  await atMoment(page, runOf(mode));
  await openMenu({ page });
  await rowOf({ page }, meters.title).click();
  await expect(dialog(page)).toHaveAccessibleName(meters.title);
}

test('a formal count opens its operations, and Back returns @touch @prove', async ({ page }) => {
  await openNumbers(page, 'cp');
  await dialog(page)
    .getByRole('button', { name: meters.holds({ answered: 2, of: 2 }) })
    .click();
  await expect(dialog(page).locator('tbody tr')).toHaveCount(2);
  await dialog(page).getByRole('button', { name: words.buttons.back }).click();
  await expect(dialog(page)).toHaveAccessibleName(meters.title);
  await dialog(page)
    .getByRole('button', { name: meters.holds({ answered: 2, of: 3 }) })
    .first()
    .click();
  await expect(dialog(page).locator('tbody tr')).toHaveCount(3);
  await dialog(page).getByRole('button', { name: words.buttons.close }).click();
  await expect(dialog(page)).toHaveCount(0);
});

test('keys alone open the numbers, read a chart and its table, and come back to More @prove', async ({
  page,
}) => {
  await atMoment(page, runOf('ap'));
  const more = button({ page }, words.bar.more);
  await more.focus();
  await page.keyboard.press('Enter');
  await rowOf({ page }, meters.title).focus();
  await page.keyboard.press('Enter');
  await expect(dialog(page)).toHaveAccessibleName(meters.title);
  const moment = dialog(page).getByRole('slider', { name: meters.charts.messages });
  await moment.focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await expect(moment).toHaveAttribute('aria-valuetext', /^2–3 s, .*, partition$/);
  const chart = dialog(page).getByRole('figure', { name: meters.charts.messages });
  const twin = chart.getByRole('button', { name: meters.charts.table });
  await twin.focus();
  await page.keyboard.press('Enter');
  const rows = chart.getByRole('table').getByRole('row');
  // A head, and one row a second.
  await expect(rows).toHaveCount(7);
  await expect(rows.nth(3)).toContainText(meters.charts.bands.cut);
  await page.keyboard.press('Escape');
  await expect(dialog(page)).toHaveCount(0);
  await expect(more).toBeFocused();
});

test('a finger or a mouse on the lines reads that moment, and the map goes on beside it @touch @prove', async ({
  page,
}) => {
  await openNumbers(page, 'ap');
  const moment = dialog(page).getByRole('slider', { name: meters.charts.messages });
  const box = (await moment.boundingBox())!;
  await moment.click({ position: { x: box.width * 0.4, y: box.height / 2 } });
  await expect(moment).toHaveAttribute('aria-valuetext', /^2–3 s, /);
  await expect(dialog(page)).toContainText(meters.charts.newest);
  await page.locator('footer.bar').getByRole('button', { name: words.bar.play }).click();
  await dialog(page).getByRole('button', { name: meters.charts.newest }).first().click();
  // The newest second is read, whichever it is by now.
  await expect(moment).toHaveAttribute('aria-valuetext', /^([6-9]|\d\d)–/);
});

/** Asha's phone roams to a copy that was never told what she paid. */
const ROAMING: Intervention[] = [
  ...['nariman-point', 'worli', 'andheri', 'vashi'].map((host, i): Intervention => {
    return { kind: 'block', at: 1_600_001 + i, pairs: [[host, 'bkc']] };
  }),
  pay(2_600_001, 'asha', 100),
  { kind: 'move', at: 4_000_001, client: 'asha', host: 'bkc' },
  { kind: 'invoke', at: 4_500_001, client: 'asha', act: { kind: 'check', key: 'wallet' } },
];

test('a phone whose promise was broken is marked; the mark leads to the evidence @touch', async ({
  page,
}) => {
  await atMoment(page, runOf('ap', { interventions: ROAMING }));
  const mark = page.getByRole('button', { name: words.phone.broken });
  await expect(mark).toHaveCount(1);
  await withAxe(page);
  expect(await findings(page)).toEqual([]);
  await mark.click();
  const promises = dialog(page).getByRole('region', { name: meters.sessionsTerm });
  await expect(promises).toBeInViewport();
  await promises
    .getByRole('table', { name: words.people.asha })
    .getByRole('row', { name: meters.guarantees['read-your-writes'].says })
    .getByRole('button', { name: meters.show({ n: 2 }) })
    .click();
  await expect(dialog(page).locator('tbody tr')).toHaveCount(2);
  await dialog(page).getByRole('button', { name: words.buttons.back }).click();
  await expect(dialog(page)).toHaveAccessibleName(rows.ladder.label.en.title);
});

for (const mode of ['ap', 'cp'] as const) {
  test(`the numbers under ${mode} have no barrier, as charts and as tables, in light and dark @touch @prove`, async ({
    page,
  }) => {
    await openNumbers(page, mode);
    await withAxe(page);
    expect(await findings(page)).toEqual([]);
    const twins = dialog(page).getByRole('button', { name: meters.charts.table });
    // Each becomes the way back to its chart, so the first is always the next.
    for (let left = await twins.count(); left > 0; left--) {
      await twins.first().click();
      await expect(twins).toHaveCount(left - 1);
    }
    expect(await findings(page)).toEqual([]);
    const overflow = await dialog(page).evaluate(
      (panel) =>
        document.documentElement.scrollWidth > innerWidth || panel.scrollWidth > panel.clientWidth,
    );
    expect(overflow).toBe(false);
  });
}
