import type { Page } from '@playwright/test';
import { mumbai, MUMBAI_CUTS } from '../../src/engine/scenario/library/mumbai.ts';
import { OPENING_LEADER } from '../../src/app/run/first-run.ts';
import { en } from '../../src/ui/text/en.ts';
import { hiLatn } from '../../src/ui/text/hi-latn.ts';
import { LANGUAGE_CHOICES } from '../../src/ui/text/load.ts';
import { dashboard } from './steps/dashboard.ts';
import { playOpening } from './steps/opening-act.ts';
import type { OpeningActions } from './steps/opening-act.ts';
import { CATALOGUES } from './steps/languages.ts';
import * as on from './steps/page.ts';
import type { Visit } from './steps/page.ts';
import { draw, expectInsideMap, finger, lineAcross, mouse } from './steps/strokes.ts';
import { expect, test } from './steps/test.ts';
import { sample } from '../tiers.ts';
import { fastForwardTo } from './steps/fast-forward.ts';

const ISLAND = MUMBAI_CUTS[0]!.fibres;

const byMouse = (visit: Visit): OpeningActions => ({
  cut: async () => draw(mouse(visit.page), await lineAcross(visit.page, ISLAND)),
  pay: () => on.payButton(visit, 'asha', 400).click(),
  rule: () => on.modeRadioLabel(visit, 'ap').click(),
  repair: () => on.button(visit, visit.words.buttons.repairCables).click(),
  end: () => on.button(visit, visit.words.buttons.next).click(),
  next: null,
});

const byTouch = (visit: Visit): OpeningActions => {
  const { page, words } = visit;
  const bar = page.locator('footer');
  const tap = (name: string) => bar.getByRole('button', { name, exact: true }).tap();
  return {
    cut: async () => {
      const line = await lineAcross(page, ISLAND);
      await expectInsideMap(page, line);
      await draw(await finger(page), line);
    },
    pay: () => tap(words.buttons.payAmount({ amount: 400 })),
    // The bar ignores the second tap of a double tap, and this one comes right after Next.
    rule: () =>
      expect(async () => {
        await tap(words.rules.ap.plainName);
        await expect(on.caption(visit)).not.toContainText(words.opening.rule, { timeout: 3000 });
      }).toPass(),
    repair: () => tap(words.buttons.repairCables),
    end: () => tap(words.buttons.next),
    next: null,
  };
};

const byKeyboard = ({ page }: Visit): OpeningActions => {
  const enter = () => page.keyboard.press('Enter');
  return { cut: enter, pay: enter, rule: enter, repair: enter, end: enter, next: null };
};

/** Replaces the non-breaking spaces before amounts, so that page text matches the message catalogue. */
const plain = (text: string): string => text.replaceAll('\u00a0', ' ');

/** Adds a `next` action, because with reduced motion the opening advances only when Next is pressed. */
const hopByHop = (visit: Visit, actions: OpeningActions): OpeningActions => ({
  ...actions,
  next: async (unless) => {
    const next = on.button(visit, visit.words.buttons.next);
    const said = await on.caption(visit).innerText();
    if (unless !== null && plain(said).includes(unless)) return;
    if (!(await next.isVisible())) return;
    // The opening may advance by itself just before the click lands. Block the click in that case, or it would skip a
    // step.
    const guard = await visit.page.evaluateHandle((sentence) => {
      const controller = new AbortController();
      const swallow = (event: Event): void => {
        const now = document.querySelector('p.caption')?.textContent?.replaceAll('\u00a0', ' ');
        if (sentence !== null && now?.includes(sentence)) event.stopPropagation();
      };
      window.addEventListener('click', swallow, { capture: true, signal: controller.signal });
      return controller;
    }, unless);
    await next.click({ timeout: 500 }).catch(() => undefined);
    await guard.evaluate((controller) => controller.abort());
  },
});

test.describe('the opening with animations on', () => {
  test('plays to the closing screen by mouse', async ({ page }) => {
    const visit = await on.visit(page);
    await playOpening(visit, byMouse(visit));
  });

  test('plays to the closing screen by touch, in Hinglish @touch-only @prove', async ({ page }) => {
    const visit = await on.visit(page, 'hi-Latn');
    await playOpening(visit, byTouch(visit));
  });

  // In CI, the tests with reduced motion cover these keys.
  test('plays to the closing screen with the Enter key alone, in Hindi @prove', async ({
    page,
  }) => {
    const visit = await on.visit(page, 'hi');
    // Blur the language button, which would otherwise consume Enter.
    await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
    await playOpening(visit, byKeyboard(visit));
  });
});

for (const { id, name } of LANGUAGE_CHOICES) {
  test(`with reduced motion, the opening plays to its end by mouse: ${name} @prove`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const visit = await on.visit(page, id);
    await playOpening(visit, hopByHop(visit, byMouse(visit)));
  });
}

for (const { id, name } of LANGUAGE_CHOICES) {
  test(`with reduced motion, the opening plays to its end by keyboard: ${name} @prove`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const visit = await on.visit(page, id);
    await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
    const actions = byKeyboard(visit);
    // Check the caption and press Enter in one browser task, so that the opening cannot advance in between.
    const next = (unless: string | null) =>
      page.evaluate(
        ([label, sentence]) => {
          const buttons = [...document.querySelectorAll('footer button')];
          const said = document.querySelector('p.caption')?.textContent?.replaceAll('\u00a0', ' ');
          if (!buttons.some(({ textContent }) => textContent === label)) return;
          if (sentence !== null && said?.includes(sentence)) return;
          document.body.dispatchEvent(
            new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }),
          );
        },
        [visit.words.buttons.next, unless] as const,
      );
    await playOpening(visit, { ...actions, next });
  });
}

for (const { id, name } of sample(LANGUAGE_CHOICES, (one) => one.id === 'hi')) {
  test(`with reduced motion, the opening plays to its end by touch: ${name} @touch-only`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const visit = await on.visit(page, id);
    await playOpening(visit, hopByHop(visit, byTouch(visit)));
  });
}

// CI covers this in test/playground/opening/opening.test.ts ("every press of Next advances the opening").
test('with reduced motion, every press of Next in the opening shows a new caption @prove', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const visit = await on.visit(page);
  const said = async () => plain(await on.caption(visit).innerText());
  const all: string[] = [];
  while (!(await on.button(visit, en.buttons.cutForMe).isVisible())) {
    const before = await said();
    all.push(before);
    await on.button(visit, en.buttons.next).click();
    await expect.poll(said).not.toBe(before);
  }
  expect(all.join(' ')).toContain('BKC appends Asha’s payment of ₹100 as log entry');
});

for (const viewport of sample(
  [
    { width: 1280, height: 720 },
    { width: 390, height: 844 },
  ],
  ({ width }) => width === 1280,
)) {
  test.describe(`the page without JavaScript at ${viewport.width} x ${viewport.height}`, () => {
    test.use({ viewport, javaScriptEnabled: false });

    test('the pre-rendered HTML shows the map, balances, language choices and Skip button', async ({
      page,
    }) => {
      const visit: Visit = { page, words: en, language: 'en' };
      await page.goto('/');
      await expect(on.caption(visit)).toHaveText(en.opening.hello);
      for (const { id } of mumbai.hosts) {
        const sign = on.sign(visit, id, { rupees: 600, leads: id === OPENING_LEADER });
        await expect(sign.filter({ visible: true })).toHaveCount(1);
      }
      for (const { id } of mumbai.fibres) {
        await expect(on.cable(visit, id, false).filter({ visible: true })).toHaveCount(1);
      }
      for (const person of ['asha', 'ravi'] as const) {
        await expect(on.balance(visit, person, 600)).toBeVisible();
      }
      for (const { name } of LANGUAGE_CHOICES)
        await expect(on.earlyLanguage(visit, name)).toBeVisible();
      await expect(on.earlyLanguage(visit, 'English')).toBeChecked();
      await expect(on.earlySkip(visit)).toBeVisible();
      await expect(page.locator('.map-land').filter({ visible: true })).not.toHaveCount(0);
    });
  });
}

test.describe('the prerendered page, before the app’s script has loaded', () => {
  async function beforeScript(page: Page): Promise<{ visit: Visit; letScriptCome: () => void }> {
    let letScriptCome = (): void => undefined;
    const gate = new Promise<void>((resolve) => (letScriptCome = resolve));
    await page.route(/assets\/index-.*\.js$/, async (route) => {
      await gate;
      await route.continue();
    });
    await page.goto('/', { waitUntil: 'commit' });
    return { visit: { page, words: en, language: 'en' }, letScriptCome };
  }

  test('a language that is selected before the script loads is applied once it has loaded @touch', async ({
    page,
  }) => {
    const { visit, letScriptCome } = await beforeScript(page);
    await on.earlyLanguage(visit, 'Hinglish').check({ force: true });
    letScriptCome();
    await expect(on.caption(visit)).toHaveText(hiLatn.opening.hello);
    await expect(on.button(visit, 'Hinglish')).toHaveAttribute('aria-pressed', 'true');
  });

  test('the English caption stays hidden for a user whose saved language is Hindi', async ({
    page,
  }) => {
    await page.addInitScript(() =>
      localStorage.setItem('cap-local', JSON.stringify({ language: 'hi', openingSeen: false })),
    );
    const { visit, letScriptCome } = await beforeScript(page);
    await expect(on.caption(visit)).toBeAttached();
    await expect(on.caption(visit)).toBeHidden();
    letScriptCome();
    await expect(on.caption(visit)).toHaveText(CATALOGUES.hi.opening.hello);
  });

  test('pressing Skip before the script loads opens the playground once it has loaded @touch', async ({
    page,
  }) => {
    const { visit, letScriptCome } = await beforeScript(page);
    await on.earlySkip(visit).check({ force: true });
    letScriptCome();
    await expect(on.caption(visit)).toContainText(en.free.cutOne);
  });
});

test.describe('the language menu on a phone', () => {
  const open = (page: Page) => page.locator('details[open]');

  test('closes on a selection, on Escape and on a drag across the map @touch-only', async ({
    page,
  }) => {
    const visit = await on.visit(page);
    await fastForwardTo(page, 'cut');
    const menu = page.locator('summary');
    await menu.click();
    await on.button(visit, 'Hinglish').click();
    await expect(page.locator('html')).toHaveAttribute('lang', 'hi-Latn');
    await expect(open(page)).toHaveCount(0);
    await menu.click();
    await expect(open(page)).toHaveCount(1);
    await page.keyboard.press('Escape');
    await expect(open(page)).toHaveCount(0);
    await menu.click();
    await expect(open(page)).toHaveCount(1);
    await draw(await finger(page), await lineAcross(page, ISLAND));
    await expect(open(page)).toHaveCount(0);
    await expect(page.locator('.stage')).not.toHaveAttribute('data-step', 'cut');
  });
});

test.describe('the page on a phone in landscape orientation', () => {
  test.use({ viewport: { width: 640, height: 360 } });

  test('keeps the map over 250 px tall while the controls and the dashboard stay in view @touch-only', async ({
    page,
  }) => {
    const visit = await on.visit(page);
    const tall = async (part: string): Promise<number> =>
      (await page.locator(part).boundingBox())?.height ?? 0;
    await expect.poll(() => tall('.map')).toBeGreaterThan(250);
    await on.skip(visit);
    await expect.poll(() => tall('.map')).toBeGreaterThan(250);
    await expect(on.button(visit, en.bar.settings)).toBeInViewport({ ratio: 1 });
    await expect(on.payButton(visit, 'asha', 100)).toBeInViewport({ ratio: 1 });
    await expect(on.modeRadioLabel(visit, 'ap')).toBeInViewport({ ratio: 1 });
    await expect(dashboard(visit)).toBeInViewport({ ratio: 0.98 });
  });
});
