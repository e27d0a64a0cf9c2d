import type { Page } from '@playwright/test';
import { openRun, runOf } from './run-by-link.ts';
import { axeViolations } from './steps/axe.ts';
import { activate } from './steps/controls.ts';
import { openCount } from './steps/dashboard.ts';
import { BEATS, fastForwardTo } from './steps/fast-forward.ts';
import { goTo, openFromMenu, openMenu } from './steps/page.ts';
import { expect, test } from './steps/test.ts';
import { openSettings } from './steps/what-if.ts';
import { sample } from '../tiers.ts';
import { LANGUAGE_CHOICES } from '../../src/ui/text/load.ts';

for (const { name: language } of sample(LANGUAGE_CHOICES, ({ id }) => id === 'en')) {
  test(`the axe accessibility check finds no violation in any step of the opening: ${language} @touch`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('./');
    await page.getByRole('button', { name: language, exact: true }).click();
    await expect(page.getByRole('button', { name: language, exact: true })).toHaveAttribute(
      'aria-pressed',
      'true',
    );
    // Blur first: a focused control would consume the Enter key.
    await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
    const found: string[] = [];
    // CI checks three steps that differ most, and `npm run prove` checks every step.
    for (const beat of sample(BEATS, (one) => ['cut', 'verdict', 'end'].includes(one))) {
      await fastForwardTo(page, beat);
      for (const finding of await axeViolations(page)) found.push(`${beat}: ${finding}`);
    }
    expect(found).toEqual([]);
  });
}

/** Returns the controls whose hit area is less than `least` px across, measured from their centre. */
const smallTargets = (page: Page, controls: string, least: number): Promise<string[]> =>
  page.evaluate(
    ([selector, size]) => {
      const reach = size / 2 - 1;
      const hit = (control: Element, x: number, y: number): boolean =>
        document.elementFromPoint(x, y)?.closest(selector) === control;
      return [...document.querySelectorAll<HTMLElement>(selector)].flatMap((control) => {
        control.scrollIntoView({ block: 'nearest' });
        const box = control.getBoundingClientRect();
        const x = box.x + box.width / 2;
        const y = box.y + box.height / 2;
        if (box.width <= 1 || !hit(control, x, y)) return [];
        const all =
          hit(control, x - reach, y) &&
          hit(control, x + reach, y) &&
          hit(control, x, y - reach) &&
          hit(control, x, y + reach);
        return all ? [] : [`${control.outerHTML.slice(0, 120)} ${box.width}x${box.height}`];
      });
    },
    [controls, least] as const,
  );

const CONTROLS = 'button, select, summary, label';

const PANELS: readonly (readonly [name: string, open: (page: Page) => Promise<unknown>])[] = [
  ['Settings', (page) => openMenu({ page })],
  [
    'the quorum settings',
    async (page) => {
      await openSettings(page, 'tunable');
      await page.getByText('Sloppy quorum, repair and clocks').click();
    },
  ],
  ['the About panel', (page) => openFromMenu({ page }, 'About this run')],
  ['the keyboard shortcuts', (page) => openFromMenu({ page }, 'Keys')],
  ['the timeline', (page) => page.keyboard.press('t')],
  ['the Share panel', (page) => page.getByRole('button', { name: 'Share' }).click()],
  [
    'the playback speed panel',
    async (page) => {
      await activate({ page }, 'speed');
    },
  ],
  ['the “See why” panel', (page) => page.getByRole('button', { name: 'See why' }).click()],
  ['the requests behind the anomalies', (page) => openCount({ page }, /^\d+ anomal/)],
  ['operations behind a balance', (page) => activate({ page }, 'balance')],
];

test('the main page and every panel pass axe, touch targets measure 24 px, and panels never hide the focus and restore it @touch', async ({
  page,
  isMobile,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openRun(page, runOf('ap'), 6_000_000);
  const found = (await axeViolations(page)).map((finding) => `free play: ${finding}`);
  found.push(...(await smallTargets(page, CONTROLS, 24)));
  for (const [name, open] of PANELS) {
    if (isMobile && name === 'the keyboard shortcuts') continue;
    await test.step(name, async () => {
      await open(page);
      const dialog = page.getByRole('dialog');
      await expect(dialog).toBeVisible();
      // Scroll to the top, or axe would flag whichever controls happen to be under the sticky header.
      await dialog.evaluate((element) => element.scrollTo(0, 0));
      for (const finding of await axeViolations(page)) found.push(`${name}: ${finding}`);
      if (name === 'Settings') found.push(...(await smallTargets(page, CONTROLS, 24)));
      // Focus may reach the site header and what a modeless panel leaves usable, but nothing behind the panel.
      for (let press = 0; press < 12; press++) {
        await page.keyboard.press('Tab');
        const behind = await dialog.evaluate((element) => {
          const focused = document.activeElement!;
          if (focused === document.body || focused.closest('dialog, .site-header')) return null;
          const { x, y, width, height } = focused.getBoundingClientRect();
          const isBehind =
            !element.hasAttribute('data-modeless') ||
            element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
          return isBehind ? focused.outerHTML.slice(0, 120) : null;
        });
        if (behind) found.push(`${name}: focus behind the panel, on ${behind}`);
      }
      // A modeless panel takes Escape only while it has the focus.
      if ((await dialog.getAttribute('data-modeless')) !== null)
        await dialog.getByRole('button', { name: 'Close', exact: true }).focus();
      await page.keyboard.press('Escape');
      await expect(dialog).toHaveCount(0);
      await expect(page.locator('button:focus')).toHaveCount(1);
    });
  }
  await expect(await goTo({ page }, 'work')).toBeFocused();
  for (const finding of await axeViolations(page)) found.push(`My work: ${finding}`);
  expect(found).toEqual([]);
});

test('Shift+Tab in a long panel never leaves the focused control under the panel’s header', async ({
  page,
}) => {
  await openRun(page, runOf('tunable'), 1_000_000);
  await openSettings(page, 'tunable');
  await page.getByText('Sloppy quorum, repair and clocks').click();
  const dialog = page.getByRole('dialog');
  const control = dialog.getByRole('combobox', { name: /Read quorum/ });
  await control.press('Tab');
  await control.evaluate((element) => {
    element.closest('dialog')!.scrollBy(0, element.getBoundingClientRect().top);
  });
  await page.keyboard.press('Shift+Tab');
  await expect(control).toBeFocused();
  const header = (await dialog.locator('header').boundingBox())!;
  await expect
    .poll(async () => (await control.boundingBox())!.y)
    .toBeGreaterThanOrEqual(header.y + header.height);
});

for (const language of sample(['Hinglish', 'हिन्दी'], (name) => name === 'हिन्दी')) {
  // CI covers this in test/e2e/access.spec.ts ("the main page and every panel pass axe").
  test(`the playground and its panels pass the axe accessibility checks in the language ${language} @prove`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openRun(page, runOf('ap'), 6_000_000);
    await openMenu({ page });
    await page.locator('.language-menu summary').click();
    await page.getByRole('button', { name: language }).click();
    await expect(page.locator('html')).not.toHaveAttribute('lang', 'en');
    const found = await axeViolations(page);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    found.push(...(await axeViolations(page)));
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toBeVisible();
    found.push(...(await axeViolations(page)));
    expect(found).toEqual([]);
  });
}
